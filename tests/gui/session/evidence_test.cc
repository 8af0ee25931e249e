// Tests which member, view and items the debugger shows for a sentence.
#include "gui/scene/base/evidence_marks.h"
#include "gui/scene/queries/program_lights.h"
#include "source_dir.h"
#include "tests/gui/session/shown_screen.h"

namespace orrery::gui {
namespace {

using scene::MemberTopic;
using ::testing::Contains;
using ::testing::ContainsRegex;
using ::testing::HasSubstr;
using ::testing::Not;

class SentenceEvidence : public ::testing::Test {
 protected:
  SentenceEvidence() { on_.type("until leader != none|settle"); }

  const std::string& headline() { return on_.cursor_narration().telling.sentence.text; }
  std::uint32_t store_member() { return on_.view_members().member_for(MemberTopic::Store); }

  PanelPlacement placement(std::string_view layout) {
    return placement_in(on_, find_layout(layout)->layout->root);
  }

  std::string marked(const std::string& view) {
    std::string out;
    for (const scene::Item& item : draw_panel(on_, view, {580, 300}).items) {
      if (item.name.ends_with(scene::kNamedSuffix)) out += item.name + "\n";
    }
    return out;
  }

  void open_at_harm(std::string_view script) {
    ASSERT_TRUE(on_.files().open({text("{}/labs/museum/{}.crank", ORRERY_SOURCE_DIR, script)}));
    on_.files().play_to_harm();
    while (on_.run_deferred()) {
    }
  }

  HeadlessController on_;
};

TEST_F(SentenceEvidence, EveryViewOfOneMemberStaysOnTheMemberThatCrashed) {
  on_.type("put a 1 --via n3 &|crash n3 at walBeforeSync");
  ASSERT_THAT(headline(), HasSubstr("n3 crashes and loses entry"));
  for (const char* view : {"storage", "disk", "pages", "revisions"})
    EXPECT_EQ(on_.view_members().member_for(scene::picture_row(view).topic), 3U) << view;
  EXPECT_THAT(marked("raft-logs"), HasSubstr("n3 had at index"));
  EXPECT_THAT(marked("raft-logs"), Not(HasSubstr("n1 index")));
}

TEST_F(SentenceEvidence, AResponseShowsTheMemberThatServedItAndAHeartbeatChangesNothing) {
  on_.type(
      "put a 1|settle|run 300ms|partition n2|put a 2 --via n1|run 300ms|get a --consistency=s "
      "--via n2");
  EXPECT_EQ(store_member(), 2U);
  EXPECT_THAT(marked("revisions"), HasSubstr("a at revision 2"));
  on_.type("fire n1 tick");
  ASSERT_EQ(on_.cursor_narration().telling.sentence.rank, narration::Rank::Quiet);
  EXPECT_EQ(store_member(), 2U);
}

TEST_F(SentenceEvidence, TheWatcherViewsShowTheMemberWhoseWatchersMatchTheKey) {
  on_.type("watch a c --via n1|watch x z --via n3|watch y z --via n3|put b 1 --via n3");
  EXPECT_EQ(on_.view_members().member_for(MemberTopic::Watchers), 1U);
  on_.type("settle|put y 1 --via n1");
  EXPECT_EQ(on_.view_members().member_for(MemberTopic::Watchers), 3U);
}

TEST_F(SentenceEvidence, APinnedMemberStaysAndSelectingAnEntryMovesOnlyTheStoreView) {
  on_.type("watch a --via n2|put a 1|crash n3");
  EXPECT_EQ(on_.view_members().member_for(MemberTopic::Store, {}, 1), 1U);
  EXPECT_EQ(on_.view_members().member_for(MemberTopic::Watchers, {}, 1), 1U);
  const scene::Ref entry{scene::Ref::Kind::Entry, 1, 2};
  EXPECT_EQ(on_.view_members().member_for(MemberTopic::Store, entry, 0), 1U);
  EXPECT_EQ(on_.view_members().member_for(MemberTopic::Watchers, entry, 0), 2U);
  on_.select({.kind = scene::Ref::Kind::Member, .member = 1});
  EXPECT_EQ(placement("debugger").offer, "Show n3");
}

TEST_F(SentenceEvidence, AnOldKeyIsScrolledIntoViewAndAValueThatLooksLikeANameMarksNothing) {
  on_.type("put first n2|repeat 60 put k% v &|settle|get first --via n1");
  EXPECT_THAT(marked("revisions"), HasSubstr("first at revision 2"));
  EXPECT_THAT(marked("revisions"), Not(HasSubstr("Key k")));
  EXPECT_EQ(marked("raft-logs"), "");
}

TEST_F(SentenceEvidence, ADeniedRequestShowsThePermissionsOverTheLeastNeededPanel) {
  on_.type("user add root:pw|user grant-role root root|user add alice:pw|auth enable");
  on_.execute("put a 1 --user alice:pw");
  const PanelPlacement placed = placement("debugger");
  EXPECT_THAT(placed.absent, Not(Contains("watchers")));
  EXPECT_EQ(placed.guest, "auth");
  EXPECT_EQ(placed.room, "interval-tree");
  EXPECT_EQ(placed.framed, "auth");
  EXPECT_THAT(marked("auth"), HasSubstr("The permission check"));
}

TEST_F(SentenceEvidence, TheViewsOfWatchersAreStripsUnlessTheBranchHasAWatchOrAGuestNeedsThem) {
  on_.type("put a 1");
  EXPECT_THAT(placement("debugger").strips, ::testing::ElementsAre("watchers", "interval-tree"));
  on_.type("lease grant 60");
  EXPECT_THAT(placement("debugger").strips, ::testing::IsEmpty());
  for (const char* line : {"put a 2|watch a &", "settle|jump 1"}) {
    on_.type(line);
    EXPECT_THAT(placement("debugger").strips, ::testing::IsEmpty()) << line;
  }
}

TEST_F(SentenceEvidence, AClientsCardShowsTheWatchThatTheHeadlineNames) {
  on_.type("as c2: watch a|as c2: watch b|put a 1 &|until w1.events == 1");
  EXPECT_THAT(draw_panel(on_, "cluster", {640, 500}).text_twin(),
              HasSubstr("watches a (1 of 2), received rev 2"));
}

TEST_F(SentenceEvidence, BesideAWatcherInTroubleTheIdleWatchersOfOtherKeysAreFolded) {
  on_.type("watch a --via n1|watch b --via n1|watch c --via n1|repeat 9 put c %");
  on_.type("watch j --prefix --via n1|put j/0 a|as c2: get j/ --prefix|put j/1 b|settle");
  EXPECT_THAT(draw_panel(on_, "watchers", {640, 440}).text_twin(), HasSubstr("(w3)"));
  on_.type("as c2: watch j/ --prefix --via n1");
  EXPECT_THAT(draw_panel(on_, "watchers", {640, 440}).text_twin(),
              ::testing::AllOf(HasSubstr("synced: 3 more"), HasSubstr("(w4)"), HasSubstr("(w5)"),
                               Not(HasSubstr("(w3)")), HasSubstr("are folded")));
}

TEST_F(SentenceEvidence, AShortHistoryIsNotFoldedForAWatchFromRevisionOne) {
  on_.type("repeat 3 put a %|watch a --rev=1 --via n1 &|until w1.pool == unsynced");
  EXPECT_THAT(draw_panel(on_, "watchers", {640, 440}).text_twin(), Not(HasSubstr("are folded")));
}

TEST_F(SentenceEvidence, RevisionsSaysWhichRevisionACanceledWatcherNeeded) {
  on_.type("repeat 4 put a %|compact 4|watch a --rev=2 --via n1|settle");
  EXPECT_THAT(draw_panel(on_, "revisions", {640, 440}).text_twin(),
              HasSubstr("It needs revision 2, which has been compacted."));
}

TEST_F(SentenceEvidence, ThePanelThatTheHeadlineIsAboutIsFramed) {
  on_.type("put a 1");
  EXPECT_EQ(placement("debugger").framed, "revisions");
  on_.type("watch a --name w1");
  EXPECT_EQ(placement("debugger").framed, "watchers");
  on_.type("put b 1 --via leader &|until leader.last == 6");
  EXPECT_EQ(placement("debugger").framed, "raft-logs") << headline();
  on_.type("settle|crash n1");
  EXPECT_EQ(placement("debugger").framed, "cluster");
}

TEST_F(SentenceEvidence, TheViewBesideSourceIsTheHeadlinesSubject) {
  on_.type("watch a --name w1");
  EXPECT_EQ(placement("source").guest, "watchers");
  on_.type("put b 1");
  EXPECT_EQ(placement("source").guest, "revisions");
  EXPECT_EQ(placement("source").room, "cluster");
  on_.type("settle|crash n1");
  EXPECT_EQ(placement("source").guest, "");
}

TEST_F(SentenceEvidence, ARoutineStepOnlyLinksToAViewThatTheLayoutLacks) {
  on_.type("put a 1");
  EXPECT_EQ(placement("overview"),
            (PanelPlacement{
                .offer = "Show Revisions", .offered_panel = "revisions", .framed = "cluster"}));
}

TEST_F(SentenceEvidence, Bug11651OpensOnBothStoresWithTheMissingKeys) {
  open_at_harm("A2-three-years");
  EXPECT_THAT(headline(), HasSubstr("misses /t/1 and /t/2"));
  EXPECT_EQ(placement("overview").guest, "revisions");
  EXPECT_EQ(draw_panel(on_, "revisions", {580, 300}).subtitle, "n1 and n3");
  EXPECT_THAT(marked("revisions"), HasSubstr("/t/1 on n3, missing: n3 refused entry 17"));
  EXPECT_THAT(marked("revisions"), HasSubstr("/t/2 on n1 = x at revision 5"));
  on_.advance_checks(SIZE_MAX);
  const auto first = std::ranges::find(on_.checks(), "CiCoupled", &scene::CheckStatus::invariant);
  EXPECT_THAT(scene::violation_sentence(*first, on_.world()).why,
              ::testing::StartsWith("n3 has diverged"));
}

TEST_F(SentenceEvidence, Bug11689ShowsEachMembersReleaseAndTheSurvivingKey) {
  open_at_harm("A3-mixed-versions");
  const scene::Picture cluster = draw_panel(on_, "cluster", {250, 220});
  EXPECT_EQ(cluster.subtitle, "etcd v3.2 and v3.3, 5 bugs on");
  EXPECT_THAT(cluster.text_twin(), ContainsRegex("n2 runs etcd v3.2.*n3 runs etcd v3.3"));
  EXPECT_THAT(draw_panel(on_, "revisions", {580, 300}).text_twin(),
              ContainsRegex("/k on n3 = v at revision 2; it survives"));
}

}  // namespace
}  // namespace orrery::gui
