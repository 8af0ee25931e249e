// Tests that all that the controller shows is about one step of one run, and that unchecked invariants catch up.
#include <algorithm>

#include "gui/scene/queries/invariant_status.h"
#include "gui/scene/source/source_workspace.h"
#include "gui/session/explainer.h"
#include "gui/session/timeline_strip.h"
#include "tests/gui/session/headless_controller.h"
#include "trace/event_filter.h"

namespace orrery::gui {
namespace {

void finish_background_work(HeadlessController& on) {
  while (on.run_deferred() || on.has_pending_checks() || on.explainer().has_work()) {
    on.advance_checks();
    on.explainer().advance();
  }
}

TEST(OneMoment, TheHeadlineItsLinkAndWhyStayOnOneStepWhenTheGranularityChanges) {
  using enum scene::StepGranularity;
  HeadlessController on;
  on.files().explore();
  on.explainer().open();
  for (const char* lines :
       {"crash n1|repeat 3 put a %|restart n1|run 1s", "back 7", "step 1500", "jump 300"}) {
    on.type(lines);
    for (const auto detail : {Engineer, Student, Storage}) {
      SCOPED_TRACE(lines);
      on.narrator().set_detail(detail);
      finish_background_work(on);
      const std::size_t step = on.cursor_narration().position;
      EXPECT_EQ(on.narrator().headline_source_step(), step);
      EXPECT_EQ(on.explainer().model().answer.question.position, step);
      EXPECT_EQ(on.cursor_narration().telling.sentence.text.starts_with("Earlier: "),
                step < on.position());
      EXPECT_EQ(on.narrator().headline_moment().empty(), step == on.position());
    }
  }
}

TEST(OneMoment, ABreakpointOnAMinorStepIsWhatTheHeadlineReports) {
  HeadlessController on;
  on.files().explore();
  on.narrator().set_detail(scene::StepGranularity::Student);
  on.type("break message MsgHeartbeatResp|continue within 1s");
  EXPECT_EQ(on.cursor_narration().position, on.position());
  EXPECT_NE(on.cursor_narration().telling.sentence.text, "");
}

TEST(OneMoment, ASelectedRequestSurvivesTimeTravelButNotANewRequestOrAnotherBranch) {
  HeadlessController on;
  on.files().explore();
  const scene::Ref request{.kind = scene::Ref::Kind::Request, .text = "r2"};
  on.select(request);
  on.type("back 200|forward 200|run 100ms");
  EXPECT_EQ(on.selected(), request);
  for (const char* lines : {"put a 1", "back 9|crash n1", "switch main"}) {
    on.select(request);
    on.type(lines);
    EXPECT_EQ(on.selected(), scene::Ref()) << lines;
  }
}

TEST(OneMoment, AUserInvariantHoldsBeforeTheStepThatViolatesIt) {
  HeadlessController on;
  on.type("step 20|always alive: n2.status == up");
  on.execute("crash n2");
  ASSERT_EQ(on.checks().back().state, scene::CheckStatus::State::Broken);
  on.type("back");
  EXPECT_EQ(on.checks().back().state, scene::CheckStatus::State::Holds);
}

TEST(NothingOutlivesItsRun, AHashIsNotReusedForOtherValuesAtTheSameRevision) {
  for (const char* restart : {"cluster 3|until leader != none|settle", "jump start"}) {
    HeadlessController on;
    on.type("until leader != none|settle|mark start|put a 1|settle");
    const std::string first = on.hash_badge(1);
    on.type(restart);
    on.type("put a 2|settle");
    EXPECT_NE(on.hash_badge(1), first) << restart;
    EXPECT_EQ(scene::summarize_invariants(on.checks()).brief, "Invariants hold") << restart;
  }
}

TEST(NothingOutlivesItsRun, AScriptOpensOnItsOwnClusterAndANewClusterDoesNotTakeItsTitle) {
  HeadlessController on;
  ASSERT_TRUE(on.files().open({on.write("five.crank", "# Five\ncluster 5\nstep 9\n")}));
  EXPECT_THAT(on.cursor_narration().telling.sentence.text, ::testing::StartsWith("5 members"));
  const RunId script = on.switcher().current_run().id;

  on.type("cluster 1");
  EXPECT_EQ(on.switcher().current_run().name, "My cluster");
  EXPECT_FALSE(on.lab().is_open() || on.interpreter().in_lab());

  ASSERT_TRUE(on.switcher().switch_run(script));
  on.lab_player().continue_lab();
  EXPECT_EQ(on.world().member_count(), 5U);
  EXPECT_EQ(on.position(), 9U);
}

TEST(NothingOutlivesItsRun, APinnedBaseEndsWithItsPartOfTheLab) {
  HeadlessController on;
  ASSERT_TRUE(on.files().open_lab(on.write_lab(), Stepping::Reader));
  while (!on.lab().task) ASSERT_TRUE(on.lab_player().continue_lab());
  on.type("put x 1");
  on.narrator().pin_base();
  on.lab_player().begin_part(1);
  EXPECT_FALSE(on.narrator().has_pinned_base());
}

TEST(NothingOutlivesItsRun, WhyClosesWithItsRunAndWithItsPartOfTheLab) {
  HeadlessController on;
  on.files().explore();
  on.explainer().open();
  ASSERT_TRUE(on.files().open_lab(on.write_lab(), Stepping::Reader));
  EXPECT_FALSE(on.explainer().is_open());
  on.explainer().open();
  on.lab_player().begin_part(1);
  EXPECT_FALSE(on.explainer().is_open());
}

TEST(HitCounts, AreSavedWithTheRunButAreNoEdit) {
  HeadlessController on;
  on.files().explore();
  on.type("break hit 3 message MsgHeartbeat|continue within 1s|save " + on.path("a.orrery"));
  HeadlessController other;
  ASSERT_TRUE(other.files().open({on.path("a.orrery")}));
  EXPECT_EQ(other.breakpoints().at(0).hits, 3U);
  other.type("reverse-continue");
  EXPECT_EQ(other.breakpoints().at(0).hits, 4U);
  EXPECT_FALSE(other.has_unsaved());
}

TEST(PendingChecks, CatchUpInBoundedSlicesAcrossTimeTravelAndFindWhatOnePassFinds) {
  HeadlessController on;
  on.type(
      "cluster 3 --bug mvcc_restore_ignores_lone_tombstone|until leader != none|put a 1|del a|"
      "settle|compact 3 --batch-limit 1 --crash n3|restart n3|step 5000");
  EXPECT_EQ(scene::summarize_invariants(on.checks()).brief, "11 unchecked");
  EXPECT_THAT(on.pending_checks_text(), ::testing::StartsWith("Checking invariants: 4,"));
  const std::size_t left = on.interpreter().steps_to_look_at();
  on.advance_checks(256);
  EXPECT_EQ(on.interpreter().steps_to_look_at(), left - 256);
  on.type("back 500|crash n1");
  script::Interpreter at_once(on.timeline());
  at_once.report(false);
  scene::HashCache hashes;

  finish_background_work(on);

  EXPECT_EQ(on.pending_checks_text(), "");
  EXPECT_TRUE(scene::summarize_invariants(on.checks()).is_violated);
  EXPECT_TRUE(on.checks() == scene::lights_of(at_once, hashes));
}

TEST(PendingChecks, ALongRunIsSummarizedWithProgressAndNotBeforeItsFirstPicture) {
  HeadlessController on;
  on.type("cluster 1|step 33000");
  while (on.run_deferred()) {
  }
  ASSERT_EQ(on.branch_summary().ranks().size(), 1'000U);
  on.session().interpreter().report(false);

  on.advance_checks(500);
  on.advance_checks(500);

  EXPECT_EQ(on.pending_checks_text(), "Marking the timeline: 31,000 steps left");
  finish_background_work(on);
  EXPECT_EQ(on.branch_summary().ranks().size(), 33'000U);
  EXPECT_EQ(on.pending_checks_text(), "");
}

TEST(PendingChecks, WithManyWatchesTheChecksOfAnIdleClusterSayThatTheyWaitForARequest) {
  HeadlessController on;
  on.type("cluster 1|until leader != none|quietly repeat 1001 watch a &|settle");
  on.advance_checks(SIZE_MAX);
  const auto status =
      std::ranges::find(on.checks(), "MembersAgree", &scene::CheckStatus::invariant);
  EXPECT_EQ(status->state, scene::CheckStatus::State::Unknown);
  EXPECT_THAT(status->sentence, ::testing::HasSubstr("on request"));
}

class StoppingController : public HeadlessController {
 public:
  std::size_t polls = 0;
  std::size_t stops_at = SIZE_MAX;

 private:
  void report_progress(std::uint64_t /*done*/, std::uint64_t /*all*/) override {
    if (++polls == stops_at) stop();
  }
};

TEST(WhatIfReplay, PollsTheFrontEndThroughoutAndCanBeStoppedAtAnyPoint) {
  StoppingController on;
  on.files().explore();
  on.type("partition n3");
  const std::string what_if = text("why without {}", on.position());
  on.execute("put a 1 --endpoints=n3");
  on.explainer().open();
  finish_background_work(on);
  on.polls = 0;
  on.explainer().apply(what_if);
  ASSERT_FALSE(on.explainer().featured_panels().empty());
  const std::size_t all = on.polls;
  ASSERT_GT(all, on.position() / 100);
  on.explainer().stop_featuring();

  for (const std::size_t poll : {std::size_t{1}, all / 3, all / 2, all * 3 / 4}) {
    on.polls = 0;
    on.stops_at = poll;
    on.explainer().apply(what_if);
    EXPECT_TRUE(on.explainer().featured_panels().empty()) << poll;
    EXPECT_LE(on.polls, poll + 1);
  }
}

std::vector<std::string> violation_flags(HeadlessController& on) {
  while (on.has_pending_checks()) on.advance_checks();
  const scene::Picture picture =
      draw_timeline(on, {.now = on.world(), .before = on.base(), .viewport_size = {1000, 64}});
  std::vector<std::string> out;
  for (const scene::Item& item : picture.items) {
    if (item.name.starts_with("Invariant violated")) out.push_back(item.name);
  }
  std::ranges::sort(out);
  return out;
}

TEST(TimelineFlags, ViolationsAfterTheCursorAreFlaggedOnTheirBranchOnly) {
  HeadlessController on;
  on.type("counterexample commit_own_term off");
  on.jump(on.branch().length());
  on.type("step 4000");
  const std::vector<std::string> at_end = violation_flags(on);
  ASSERT_FALSE(at_end.empty());
  on.type("jump 5|save " + on.path("early.orrery"));
  EXPECT_EQ(violation_flags(on), at_end);
  HeadlessController fresh;
  ASSERT_TRUE(fresh.files().open({on.path("early.orrery")}));
  EXPECT_TRUE(fresh.has_pending_checks());
  EXPECT_EQ(violation_flags(fresh), at_end);
  on.type("crash n1|step 10|back 5");
  EXPECT_THAT(violation_flags(on), ::testing::IsEmpty());
}

TEST(TimelineFlags, AnAlwaysIsViolatedOnlyOnBranchesThatContainTheStep) {
  HeadlessController on;
  on.type("until leader != none|settle|always young: all m: rev(m) < 2|mark fork");
  EXPECT_FALSE(on.execute("put a 1"));
  on.type("jump fork|partition n3|run 2s|expect violations == 0");
  EXPECT_EQ(on.checks().back().state, scene::CheckStatus::State::Holds);
  EXPECT_THAT(violation_flags(on), ::testing::IsEmpty());
  on.type("switch main|expect violations == 1");
  EXPECT_THAT(
      violation_flags(on),
      ::testing::ElementsAre(text("Invariant violated at step {}: always young", on.position())));
}

TEST(EventMatches, ThoseKeptBetweenStepsEqualANewSearch) {
  for (const char* filter : {"request or fault", "not timer", "waiting"}) {
    HeadlessController on;
    for (const char* line : {"until leader != none", "put a 1 &", "settle", "crash n3", "back 30",
                             "forward 9", "put b 2", "switch main"}) {
      on.type(line);
      EXPECT_EQ(on.requests().matches(filter).value(),
                trace::EventFilter::parse(filter)->matches(on.requests().index(), on.position()))
          << filter << " after " << line;
    }
  }
}

}  // namespace
}  // namespace orrery::gui
