// Tests the tables of members, leases, users, clients and evidence, on worlds built by commands.
#include <algorithm>

#include <gtest/gtest.h>

#include "gui/qt/panels/picture_panel.h"
#include "gui/qt/session/session.h"
#include "gui/scene/queries/cluster_checks.h"
#include "gui/scene/views/views.h"
#include "tests/gui/application.h"
#include "tests/gui/words.h"

namespace orrery::gui {
namespace {

using namespace Qt::Literals::StringLiterals;

// Without lights.
Picture evidence(const Scene& scene) {
  return draw_evidence(scene, {});
}

class ServiceViews : public ::testing::Test {
 protected:
  static void SetUpTestSuite() { gui::testing::application(); }

  void type(const QStringList& lines) {
    for (const QString& line : lines) ASSERT_TRUE(session_.execute(line)) << line.toStdString();
  }

  void elect() { type({u"cluster 3"_s, u"until leader != none"_s, u"settle"_s}); }

  Picture drawn(Picture (*draw)(const Scene&), std::uint32_t member = 1) {
    const QSizeF viewport_size(1200, 800);
    Scene scene = scene_of(session_, theme_, viewport_size, QRectF(QPointF(), viewport_size));
    scene.member = member;
    return draw(scene);
  }

  Picture members() {
    const QSizeF viewport_size(1200, 800);
    return draw_metrics(scene_of(session_, theme_, viewport_size, QRectF(QPointF(), viewport_size)),
                        session_.series());
  }

  static QString row_of(const Picture& picture, const QString& beginning) {
    for (const QString& line : q(picture.text_twin()).split(u'\n')) {
      if (line.startsWith(beginning)) return line;
    }
    return {};
  }

  std::uint32_t leader() {
    for (std::uint32_t no = 1; no <= 3; ++no) {
      if (session_.world().member(no).running().raft.is_leader()) return no;
    }
    return 0;
  }

  Session session_;
  Theme theme_;
};

TEST_F(ServiceViews, MetricSamplesRecordAPastDivergenceBetweenMembersAndAreReproducible) {
  elect();
  const QString behind = u"n%1"_s.arg(leader() % 3 + 1);
  type({u"hold %1 apply"_s.arg(behind)});
  for (int i = 0; i < 6; ++i) type({u"put key%1 v"_s.arg(i)});
  type({u"run 2s"_s, u"release %1 apply"_s.arg(behind), u"run 1s"_s});

  const Series& series = session_.series();

  const auto alarmed = alerts(series, &Figures::keys);
  ASSERT_FALSE(alarmed.empty());
  EXPECT_NE(std::ranges::find(alarmed, true), alarmed.end());
  EXPECT_FALSE(alarmed.back());
  EXPECT_EQ(spread(series.samples.back(), &Figures::keys), 0U);
  EXPECT_LE(series.samples.size(), kMaxSamples);
  EXPECT_TRUE(names(members(), u"alert"_s));

  Sampler fresh_sampler;
  EXPECT_EQ(fresh_sampler.update(session_.timeline()).samples, series.samples);
  type({u"jump 20"_s});
  Sampler early;
  EXPECT_EQ(early.update(session_.timeline()).samples.back().position,
            session_.series().samples.back().position);
}

TEST_F(ServiceViews, MetricsChartTheWalFsyncsOnceADiskIsSlow) {
  elect();
  type({u"put a 1"_s, u"run 500ms"_s});
  EXPECT_FALSE(names(members(), u"WAL fsync"_s));
  type({u"disk n2 slow 300ms"_s, u"put a 2 --via=n2"_s});
  EXPECT_TRUE(names(members(), u"n1 0, n2 300, n3 0"_s));
  EXPECT_TRUE(names(members(), u"pending proposals"_s));
}

TEST_F(ServiceViews, TheClientsViewShowsEachCallsLinearizationPoint) {
  elect();
  type({u"put hello world1"_s, u"get hello"_s});

  const QString panel_text = q(drawn(draw_clients).text_twin());

  EXPECT_EQ(panel_text.count(u"took effect at"_s), 2) << panel_text.toStdString();
  EXPECT_FALSE(panel_text.contains(u"not linearizable"_s));
}

TEST_F(ServiceViews, MembersAreComparedAndWhatDiffersIsMarked) {
  elect();
  EXPECT_FALSE(row_of(members(), u"n1, "_s).contains(u'\u2260'));
  const QString behind = u"n%1"_s.arg(leader() % 3 + 1);

  type({u"hold %1 apply"_s.arg(behind), u"put hello world1"_s, u"run 500ms"_s});

  const Picture picture = members();
  const QString row = row_of(picture, behind + u", "_s);
  EXPECT_TRUE(row.contains(u"revision \u2260 "_s)) << picture.text_twin();
  EXPECT_FALSE(row.contains(u"term \u2260 "_s));
}

TEST_F(ServiceViews, ClientsShowCallsFromInvocationToReturn) {
  elect();
  EXPECT_TRUE(names(drawn(draw_clients), u"No requests yet"_s));
  type({u"put hello world1"_s, u"watch hello --name=w1"_s, u"put hello world2 &"_s});

  const Picture picture = drawn(draw_clients);

  EXPECT_TRUE(names(picture, u"put hello world1  \u2192 ok, rev 2"_s)) << picture.text_twin();
  EXPECT_TRUE(names(picture, u"put hello world2  \u2192 waits"_s));
  EXPECT_TRUE(names(picture, u"w1"_s));
}

TEST_F(ServiceViews, ClientsShowWhatAReadReturned) {
  elect();
  type({u"put hello world1"_s, u"get hello"_s, u"get other"_s});

  const Picture picture = drawn(draw_clients);

  EXPECT_TRUE(names(picture, u"get hello  \u2192 hello=world1, rev 2"_s)) << picture.text_twin();
  EXPECT_TRUE(names(picture, u"get other  \u2192 no key, rev 2"_s));
}

TEST_F(ServiceViews, TheClientsViewMasksPasswordHashes) {
  elect();
  type({u"user add root:secret"_s, u"role list"_s});

  const Picture picture = drawn(draw_clients);

  EXPECT_TRUE(names(picture, u"\u2022\u2022\u2022"_s)) << picture.text_twin();
  EXPECT_FALSE(names(picture, u"$2a$"_s));
}

TEST_F(ServiceViews, ARemovedMemberIsLabeledRemovedAndViolatesNoInvariant) {
  elect();
  const std::uint32_t out = leader() % 3 + 1;
  const auto id = session_.world().member(out).id();
  type({u"run 6s"_s,
        u"member remove %1 --endpoints=n%2"_s.arg(QString::number(id.value(), 16)).arg(leader()),
        u"run 3s"_s});
  ASSERT_EQ(session_.world().member(out).status(), server::Status::Panicked);

  EXPECT_TRUE(row_of(members(), u"n%1, "_s.arg(out)).contains(u"removed"_s));
  HashCache hashes;
  for (const CheckStatus& status : check_lights(session_.world(), hashes)) {
    EXPECT_EQ(status.state, CheckStatus::State::Holds) << status.name;
  }
}

TEST_F(ServiceViews, TheEvidenceViewShowsWhichMembersHaveAppliedAWrite) {
  elect();
  const std::uint32_t behind = leader() % 3 + 1;
  type({u"hold n%1 apply"_s.arg(behind), u"put hello world1 --via=n%1"_s.arg(leader()),
        u"run 500ms"_s});

  const Picture picture = drawn(evidence);

  const QString row = row_of(picture, u"revision 2"_s);
  EXPECT_TRUE(row.contains(u"n%1 not yet"_s.arg(behind))) << picture.text_twin();
  EXPECT_EQ(row.count(u'\u2713'), 2);
  EXPECT_TRUE(names(picture, u"What each member returns for a read of hello"_s));
  EXPECT_TRUE(row_of(picture, u"hypothesis The members committed different entries"_s)
                  .contains(u"now committed entries are equal"_s));
}

TEST_F(ServiceViews, TheEvidenceViewMarksACompactedWriteAsCompacted) {
  elect();
  type({u"put hello world1"_s, u"put hello world2"_s, u"settle"_s});
  EXPECT_EQ(row_of(drawn(evidence), u"revision 2"_s).count(u'\u2713'), 3);

  type({u"compact 3"_s, u"settle"_s});

  EXPECT_EQ(row_of(drawn(evidence), u"revision 2"_s).count(u"compacted"_s), 3);
  EXPECT_EQ(row_of(drawn(evidence), u"revision 3"_s).count(u'\u2713'), 3);
}

}  // namespace
}  // namespace orrery::gui
