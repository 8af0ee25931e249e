// Tests that each of six common experiments takes at most ten actions in the real window, by mouse alone.
// Each starts with a new cluster, and counts the click that opens the Requests layout.
#include <gmock/gmock.h>

#include "tests/gui/qt/workspace_fixture.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;

class RequestStory : public Workspace {
 protected:
  void TearDown() override {
    EXPECT_LE(actions_, 10);
    RecordProperty("actions", actions_);
    keep_picture();
    Workspace::TearDown();
  }

  void show_requests() { click(window().tools().views()->part(2)); }

  void new_cluster_with(const QString& field, const QString& value) {
    choose(u"File"_s, u"New cluster with options"_s);
    set(field, value);
    submit();
  }

  void click_named(const QString& panel, std::string_view name) {
    ++actions_;
    const std::vector<Item> items = view(panel).picture().items;
    const auto item = std::ranges::find(items, name, &Item::name);
    ASSERT_NE(item, items.end()) << name;
    user_.click_at(in_window(panel, item->area));
  }

  std::string shown(const QString& panel) {
    EXPECT_TRUE(view(panel).isVisible()) << panel.toStdString();
    return view(panel).picture().subtitle + "\n" + view(panel).picture().text_twin();
  }
};

TEST_F(RequestStory, ADeniedWriteShowsItsReason) {
  show_requests();
  request(u"Users and roles"_s);
  submit();
  request(u"Put"_s);
  set(u"login"_s, u"alice"_s);
  submit();

  EXPECT_THAT(shown(u"events"_s), ContainsRegex("by alice: put hello [^\n]*permission denied"));
  EXPECT_THAT(shown(u"auth"_s), HasSubstr("May alice write hello? No: no write range contains it"));
  EXPECT_THAT(shown(u"request-trace"_s), HasSubstr("role of user alice may write hello"));
}

TEST_F(RequestStory, AFailedCompareShowsTheActualValue) {
  show_requests();
  request(u"Put"_s);
  submit();
  request(u"Transaction"_s);
  set(u"relation"_s, u"Not equal"_s);
  submit();

  EXPECT_THAT(shown(u"events"_s), HasSubstr("compare failed"));
  EXPECT_THAT(shown(u"transaction"_s), HasSubstr("took the else branch"));
  EXPECT_THAT(shown(u"transaction"_s), HasSubstr("is \"v2\": false"));
}

TEST_F(RequestStory, ALeaseExpiresAndDeletesTwoKeys) {
  show_requests();
  request(u"Lease"_s);
  submit();
  EXPECT_THAT(shown(u"leases"_s), HasSubstr("/workers/L1/a, /workers/L1/b"));
  click_command(u"leases"_s, "run");

  EXPECT_THAT(shown(u"leases"_s), HasSubstr("expired; 2 keys deleted at revision 4"));
}

TEST_F(RequestStory, ALearnerGetsASnapshotAndIsPromoted) {
  new_cluster_with(u"snapshots"_s, {});
  show_requests();
  request(u"Members"_s);
  submit();
  EXPECT_TRUE(member(4).membership.is_learner(user_.world().member(4).id()));
  request(u"Members"_s);
  submit();

  EXPECT_EQ(member(1).membership.voters(), 4U);
  EXPECT_THAT(shown(u"events"_s), HasSubstr("member promote n4"));
  click_named(u"events"_s, "Show: Snapshots");
  EXPECT_THAT(shown(u"events"_s), ContainsRegex("deliver n3->n4 snapshot"));
}

TEST_F(RequestStory, APartitionShowsAStaleSerializableReadNextToALinearizableOne) {
  user_.click_item(view(u"cluster"_s), {.kind = Ref::Kind::Member, .member = 1});
  ++actions_;
  open_form(u"partition"_s);
  submit();
  show_requests();
  request(u"Put"_s);
  submit();
  request(u"Get"_s);
  set(u"consistency"_s, u"Both"_s);
  submit();

  const std::string events = shown(u"events"_s);
  EXPECT_THAT(events, HasSubstr("put hello v2; revision 2"));
  EXPECT_THAT(events, HasSubstr("get hello (serializable); there is no hello"));
  EXPECT_THAT(shown(u"request-trace"_s), HasSubstr("ReadIndex"));
}

// etcd #11651: auth changes do not advance the consistent index, so a restarted member applies them twice.
TEST_F(RequestStory, TheAuthRevisionBugShowsInTheAuthPanel) {
  new_cluster_with(u"bugs"_s, u"auth_ops_skip_ci_save"_s);
  show_requests();
  request(u"Users and roles"_s);
  submit();
  open_form(u"crash"_s);
  set(u"restart"_s, u"At once"_s);
  submit();
  EXPECT_THAT(shown(u"auth"_s), ContainsRegex("n3: auth revision [0-9]+, diverged"));

  // The consequence, beyond the ten actions.
  run({"put hello lost --user=root:secret --endpoints=n1", "settle"});
  EXPECT_THAT(shown(u"auth"_s), ContainsRegex("n3: [^\n]*revision of auth store is old"));
  EXPECT_THAT(shown(u"auth"_s), ContainsRegex("n1: [^\n]*allowed"));
}

TEST_F(RequestStory, AClickSelectsAnEarlierRequestAndABarGoesToItsStep) {
  run({"until leader != none", "put a 1", "put b 2"});
  show_requests();
  user_.click_item(view(u"events"_s), {.kind = Ref::Kind::Request});
  EXPECT_THAT(shown(u"request-trace"_s), HasSubstr("put a 1: revision 2"));
  click_command(u"request-trace"_s, "jump");
  EXPECT_THAT(shown(u"request-trace"_s), HasSubstr("put a 1: waiting"));
}

TEST_F(RequestStory, ALongRunIsTracedInSlicesUntilEveryPanelShowsIt) {
  session().trace_in_slices();
  run({"step 60000", "put a 1"});
  show_requests();
  EXPECT_THAT(shown(u"events"_s), HasSubstr("Tracing the run"));
  for (int round = 0; round < 20; ++round) user_.settle();
  EXPECT_THAT(shown(u"events"_s), HasSubstr("put a 1; revision 2"));
  EXPECT_THAT(shown(u"request-trace"_s), HasSubstr("put a 1: revision 2"));
}

}  // namespace
}  // namespace orrery::gui
