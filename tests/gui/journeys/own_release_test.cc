// Walks from an empty window and a release number to one of that release's bugs, without naming the bug, and
// shrinks it.
#include <initializer_list>
#include <string>
#include <utility>

#include <QTemporaryDir>

#include "gui/qt/pages/violation_banner.h"
#include "gui/session/scenario_panels.h"
#include "tests/gui/journeys/journey.h"

namespace orrery::gui {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

class ReleaseJourney : public Journey {
 protected:
  using Fields = std::initializer_list<std::pair<const char*, const char*>>;

  void wait_for_lines() {
    wait();
    while (session().scenario_panels().has_work()) wait();
  }
  void fill_in(Fields fields) {
    for (const auto& [name, value] : fields) set(q(name), q(value));
    submit();
    wait_for_lines();
  }
  void begin_with(Fields fields) {
    choose(u"File"_s, u"New cluster with options"_s);
    fill_in(fields);
  }
  void send(const char* form, Fields fields = {}) {
    open_form(q(form));
    fill_in(fields);
  }
  void type_lines(std::initializer_list<const char*> lines) {
    for (const char* line : lines) type(line);
    wait_for_lines();
  }
  void shrink() {
    press("Shrink", shell().banner());
    wait_for_lines();
    keep_picture();
  }

  std::string title() { return view(u"cluster"_s).picture().subtitle; }
  std::string banner() { return testing::labels_in_sight(*shell().banner()); }
  std::string script() { return session().scenario_panels().script(); }
  std::size_t line_count() { return session().scenario_panels().lines_model().rows.size(); }

  void stage_auth_change_and_restart() {
    request(u"Users and roles"_s);
    fill_in({});
    type_lines({"put /jobs/pod-a v1 --user=root:secret",
                "role grant-permission worker readwrite /pods/ --prefix --user=root:secret",
                "run 500ms", "crash n2", "restart n2", "run 2s",
                "put /jobs/pod-b v1 --user=root:secret", "settle"});
  }
};

// etcd #11651
TEST_F(ReleaseJourney, AMemberOf343DivergesAndStillDoesAfterShrink) {
  begin_with({{"release", "3.4.3"}});
  EXPECT_EQ(title(), "etcd v3.4.3, bugs on");
  stage_auth_change_and_restart();
  ASSERT_THAT(banner(), HasSubstr("n2 has diverged"));
  const std::size_t lines = line_count();

  shrink();

  EXPECT_LE(line_count(), lines * 2 / 3) << script();
  EXPECT_EQ(title(), "etcd v3.4.3, bugs on");
  EXPECT_THAT(banner(), HasSubstr("n2 has diverged"));
  EXPECT_THAT(items("scenario"), AllOf(HasSubstr("restart n2"), HasSubstr("put /jobs/pod-b")));
  EXPECT_LT(member(2).store.current_revision(), member(1).store.current_revision());

  const QTemporaryDir folder;
  ASSERT_TRUE(shell().banner()->save(folder.filePath(u"diverged.crank"_s)));
  Session again;
  EXPECT_TRUE(again.execute(u"include "_s + folder.filePath(u"diverged.crank"_s)));
  EXPECT_TRUE(again.execute(u"expect rev(n2) < rev(n1)"_s));
}

TEST_F(ReleaseJourney, AReleaseWithoutItsBugsSaysSo) {
  begin_with({{"release", "3.4.3"}, {"known-bugs", ""}});
  stage_auth_change_and_restart();

  EXPECT_FALSE(shell().banner()->isVisible());
  EXPECT_EQ(title(), "etcd v3.4.3, bugs off");
  EXPECT_THAT(script(), StartsWith("cluster 3 --as=v3.4.3"));
}

// etcd #19179
TEST_F(ReleaseJourney, AWatchOf3516MissesADeleteAndStillDoesAfterShrink) {
  begin_with({{"release", "3.5.16"}});
  EXPECT_EQ(title(), "etcd v3.5.16, bugs on");
  send("put", {{"key", "other"}});
  send("put", {{"key", "pod"}});
  request(u"Delete"_s);
  fill_in({{"key", "pod"}});
  send("compact", {{"member", "n1"}, {"batch", "1"}, {"point", "compactBeforeSetFinishedCompact"}});
  type_lines({"restart n1", "run 3s", "put later 1", "watch pod --rev=4 --endpoints=n1", "run 1s"});
  ASSERT_THAT(items("scenario"), HasSubstr("misses DELETE pod"));

  shrink();

  EXPECT_THAT(script(), AllOf(StartsWith("cluster 1 --preset=v3.5.16"), Not(HasSubstr("other")),
                              Not(HasSubstr("later"))));
  EXPECT_THAT(items("scenario"), HasSubstr("misses DELETE pod"));
  EXPECT_THAT(banner(), HasSubstr("WatchResumable"));
}

TEST_F(ReleaseJourney, OneClickExplainsAPastedTranscript) {
  begin_with({{"release", "3.5.5"}});
  session().scenario_panels().apply(
      "scenario paste $ etcd --version\netcd Version: 3.5.5\n"
      "$ etcdctl lease grant 10\nlease 3c1d8a20be4f7705 granted with TTL(10s)\n"
      "$ etcdctl put door open --lease=3c1d8a20be4f7705\n"
      "Error: etcdserver: requested lease not found");
  wait_for_lines();
  keep_picture();
  EXPECT_THAT(items("scenario"),
              HasSubstr("Pasted: Error: etcdserver: requested lease not found: differs"));

  press_in("scenario", "every pasted result");
  wait_for_lines();
  ++actions_;
  keep_picture();

  EXPECT_THAT(script(), HasSubstr("run 13s"));
  EXPECT_FALSE(session().scenario_panels().lines_model().differs_from_paste);
}

}  // namespace
}  // namespace orrery::gui
