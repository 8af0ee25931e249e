// Tests the landmarks, calls and stops of a whole branch, and how far one press of Step goes.
#include <gtest/gtest.h>

#include "course/script_output_format.h"
#include "narration/branch_summary.h"
#include "narration/step_granularity.h"
#include "script/requests/client_submission.h"

namespace orrery::narration {
namespace {

void act(sim::Timeline& timeline, std::string_view line) {
  const auto action = script::parse_any_action(line, timeline.world());
  ASSERT_TRUE(action) << action.error().detail;
  ASSERT_TRUE(timeline.perform(*action));
}

// One press of Step after the other, until this is told.
void press_until(sim::Timeline& timeline, std::string_view kind) {
  for (int presses = 0; presses < 200; ++presses) {
    StepPress press;
    while (const auto action = press.next(timeline.world())) {
      const sim::World before = timeline.world();
      ASSERT_TRUE(timeline.perform(*action));
      press.performed(before, *action, timeline.world());
    }
    ASSERT_EQ(press.end(), StepPress::End::Narrated);
    if (press.telling().sentence.kind == kind) return;
  }
  FAIL() << "nobody told of " << kind;
}

std::vector<std::string> labels(const std::vector<Landmark>& marks) {
  std::vector<std::string> out;
  out.reserve(marks.size());
  for (const Landmark& mark : marks) out.push_back(mark.label);
  return out;
}

TEST(StepPress, StopsAtTheNextNarratedEvent) {
  sim::World world;
  const StepPress press = look_ahead(world);

  EXPECT_EQ(press.end(), StepPress::End::Narrated);
  EXPECT_EQ(press.telling().sentence.kind, "asks-first");
  EXPECT_GT(press.smaller(), 0U);
  EXPECT_LT(press.smaller(), press.steps());  // ticks don't count
  for (std::size_t i = 0; i < press.steps(); ++i) ASSERT_TRUE(world.perform(*world.next()));
  EXPECT_EQ(look_ahead(world, Rank::Quiet).steps(), 1U);
}

TEST(StepPress, SteppingReportsAnIdleClusterWhenOnlyHeartbeatsRemain) {
  sim::World world;
  StepPress last = look_ahead(world);
  for (int presses = 0; presses < 300 && last.end() == StepPress::End::Narrated; ++presses) {
    for (std::size_t i = 0; i < last.steps(); ++i) ASSERT_TRUE(world.perform(*world.next()));
    last = look_ahead(world);
  }

  EXPECT_EQ(last.end(), StepPress::End::Idle);
  EXPECT_LT(last.steps(), 1'000U);
}

TEST(BranchSummary, ListsTheNotableEventsClientCallsAndFaultsOfATimelineBranch) {
  sim::Timeline timeline;
  press_until(timeline, "leads");
  act(timeline, "c1 put hello world2");
  press_until(timeline, "hears-ok");
  act(timeline, "crash n2 keep none");

  BranchSummary branch_summary;
  while (!branch_summary.follow(timeline, 7)) {
  }

  EXPECT_EQ(branch_summary.ranks().size(), timeline.position());
  const auto marks = labels(branch_summary.landmarks());
  EXPECT_TRUE(marks.front().ends_with("leads term 2")) << marks.front();
  EXPECT_EQ(marks.back(), "c1 gets OK");
  EXPECT_EQ(labels(branch_summary.faults()), std::vector<std::string>{"n2 crashes"});
  ASSERT_EQ(branch_summary.calls().size(), 1U);
  const Bar& call = branch_summary.calls().front();
  EXPECT_EQ(call.label, "put hello world2");
  EXPECT_EQ(call.tone, Tone::Safe);
  EXPECT_LT(call.from, call.to);
  EXPECT_EQ(branch_summary.stop_before(timeline.position()), call.to);
}

// A partition cuts links one by one, but it is one fault with one mark, and stepping does not stop inside it.
TEST(BranchSummary, APartitionOfSeveralLinksIsOneFaultAndOneSteppingStop) {
  sim::Timeline timeline;
  press_until(timeline, "leads");
  const std::size_t whole = timeline.position();
  const auto perform = [&](std::initializer_list<std::string_view> actions, const char* line) {
    timeline.begin_command(line);
    for (const std::string_view action : actions) act(timeline, action);
  };
  perform({"cut n1->n2", "cut n1->n3", "cut n2->n1", "cut n3->n1"}, "partition n1");
  const std::size_t partitioned = timeline.position();
  perform({"cut n2->n3"}, "cut n2->n3");
  perform({"mend n1->n2", "mend n1->n3", "mend n2->n1", "mend n2->n3", "mend n3->n1"}, "heal");

  BranchSummary branch_summary;
  ASSERT_TRUE(branch_summary.follow(timeline, 100'000));

  EXPECT_EQ(labels(branch_summary.faults()),
            (std::vector<std::string>{"partition n1", "n2 x n3", "heal network"}));
  EXPECT_EQ(branch_summary.faults().front().text, "n1 is partitioned from the other members.");
  EXPECT_EQ(branch_summary.stop_before(partitioned), whole);
  EXPECT_EQ(branch_summary.stop_after(whole), partitioned);
}

// Whatever branch it has seen before, it holds what one holds that has seen only this one.
TEST(BranchSummary, EqualsAFreshSummaryAfterSwitchingTimelineBranches) {
  sim::Timeline timeline;
  press_until(timeline, "leads");
  const std::size_t fork = timeline.position();
  act(timeline, "c1 put a 1");
  press_until(timeline, "hears-ok");
  BranchSummary branch_summary;
  ASSERT_TRUE(branch_summary.follow(timeline, 100'000));
  ASSERT_TRUE(timeline.jump(fork));
  act(timeline, "c2 put b 2");
  press_until(timeline, "committed");
  ASSERT_TRUE(branch_summary.follow(timeline, 100'000));

  BranchSummary fresh;
  ASSERT_TRUE(fresh.follow(timeline, 100'000));

  EXPECT_EQ(branch_summary.ranks(), fresh.ranks());
  EXPECT_EQ(branch_summary.landmarks(), fresh.landmarks());
  EXPECT_EQ(branch_summary.calls(), fresh.calls());
  ASSERT_TRUE(timeline.switch_to("main"));
  ASSERT_TRUE(branch_summary.follow(timeline, 100'000));
  EXPECT_EQ(branch_summary.calls().front().label, "put a 1");
}

// A call that was open where the branches part is answered on the new one, too.
TEST(BranchSummary, ACallPendingAtTheForkIsShownAsAnsweredOnTheNewBranch) {
  sim::Timeline timeline;
  press_until(timeline, "leads");
  act(timeline, "c1 put a 1");
  const std::size_t request_position = timeline.position();
  press_until(timeline, "hears-ok");
  BranchSummary branch_summary;
  ASSERT_TRUE(branch_summary.follow(timeline, 100'000));
  ASSERT_TRUE(timeline.jump(request_position));
  act(timeline, "cut n1->n2");
  press_until(timeline, "hears-ok");

  ASSERT_TRUE(branch_summary.follow(timeline, 100'000));

  ASSERT_EQ(branch_summary.calls().size(), 1U);
  EXPECT_EQ(branch_summary.calls().front().tone, Tone::Safe);
  EXPECT_EQ(branch_summary.calls().front().to, timeline.position());
  EXPECT_EQ(branch_summary.stop_after(timeline.position() - 1), timeline.position());
}

void walk_to(sim::Timeline& timeline, std::size_t position) {
  while (timeline.position() < position) ASSERT_TRUE(timeline.perform(*timeline.world().next()));
}

// It keeps a world every 1,024 steps, and goes on from there.
TEST(BranchSummary, ACallStartedBeforeTheLastCheckpointIsShownAsAnsweredOnANewBranch) {
  sim::Timeline timeline;
  walk_to(timeline, 1'020);
  act(timeline, "c1 put a 1");
  walk_to(timeline, 1'030);
  press_until(timeline, "hears-ok");
  BranchSummary branch_summary;
  ASSERT_TRUE(branch_summary.follow(timeline, 100'000));
  ASSERT_TRUE(timeline.jump(1'030));
  act(timeline, "cut n1->n2");
  press_until(timeline, "hears-ok");

  ASSERT_TRUE(branch_summary.follow(timeline, 100'000));

  ASSERT_EQ(branch_summary.calls().size(), 1U);
  EXPECT_EQ(branch_summary.calls().front().tone, Tone::Safe);
  EXPECT_EQ(branch_summary.calls().front().to, timeline.position());
}

TEST(BranchSummary, ListsTheLastNarratedStepsUpToTheCursor) {
  sim::Timeline timeline;
  press_until(timeline, "leads");
  const std::size_t leads = timeline.position();
  press_until(timeline, "committed-own");

  const auto narrated_steps = last_narrated_steps(timeline, 3);

  ASSERT_EQ(narrated_steps.size(), 3U);
  EXPECT_EQ(narrated_steps.back().position, timeline.position());
  EXPECT_EQ(narrated_steps.back().telling.sentence.kind, "committed-own");
  ASSERT_TRUE(timeline.jump(leads));
  EXPECT_EQ(last_narrated_steps(timeline, 1).front().telling.sentence.kind, "leads");
  EXPECT_EQ(last_narrated_steps(sim::Timeline(), 5).size(), 0U);
}

TEST(RecentSentences, FindsTheLastKeyEventsAfterAPosition) {
  sim::Timeline timeline;
  press_until(timeline, "leads");
  const std::size_t leads = timeline.position();
  act(timeline, "c1 put a 1");
  press_until(timeline, "hears-ok");

  const auto last =
      recent_narration(timeline, {.from = 0, .max_steps = 2, .limit = Rank::Landmark});
  const auto since =
      recent_narration(timeline, {.from = leads, .max_steps = 9, .limit = Rank::Landmark});

  ASSERT_EQ(last.size(), 2U);
  EXPECT_EQ(last.front().telling.sentence.kind, "committed");
  EXPECT_EQ(last.back().telling.sentence.kind, "hears-ok");
  EXPECT_EQ(since.size(), 2U);
}

// `orrery play` says below each command what became true by it; why that matters only the first two times.
TEST(RecentSentences, PlayingAScriptNarratesEachEventButExplainsItsKindOnlyTwice) {
  auto script = script::read_script("t.crank",
                                    "cluster 3\nuntil leader != none\nput a 1\nput b 2\nput c 3\n");
  ASSERT_TRUE(script) << script.error().detail;
  course::ScriptPlayer play(std::move(*script));
  ShownGlosses reasons;
  std::string transcript;
  while (!play.done()) {
    const course::LabScene scene = play.next();
    transcript +=
        course::narrate(play.landmarks(scene, 6), reasons, {.colour = false, .width = 80});
  }

  const auto count = [&](std::string_view needle) {
    std::size_t out = 0;
    for (std::size_t at = transcript.find(needle); at != std::string::npos;
         at = transcript.find(needle, at + 1)) {
      ++out;
    }
    return out;
  };
  EXPECT_EQ(count("    n3 becomes leader of term 2 with 2 of 3 votes.\n"), 1U) << transcript;
  EXPECT_EQ(count("    c1 receives OK: c = 3 at revision 4.\n"), 1U) << transcript;
  EXPECT_EQ(count("    Committed: "), 3U) << transcript;
  EXPECT_EQ(count("commits once a quorum (a majority) has it."), 2U) << transcript;
}

TEST(ShownGlosses, AreShownTwiceAndAgainAtTheSameSteps) {
  ShownGlosses to_listener;
  EXPECT_TRUE(to_listener.are_new("leads"));
  EXPECT_TRUE(to_listener.are_new("leads"));
  EXPECT_FALSE(to_listener.are_new("leads"));
  EXPECT_TRUE(to_listener.are_new("committed"));

  ShownGlosses to_reader;
  EXPECT_TRUE(to_reader.are_new("leads", 60));
  EXPECT_TRUE(to_reader.are_new("leads", 300));
  EXPECT_FALSE(to_reader.are_new("leads", 500));
  EXPECT_TRUE(to_reader.are_new("leads", 60)) << "the reader has gone back";
  EXPECT_TRUE(to_reader.are_new("committed", 500));
}

TEST(BranchSummary, DescribesAViolatedInvariantInWords) {
  const Sentence known = violated_invariant({"WatchUnique", "w1 got PUT k1@7 twice"});
  EXPECT_EQ(known.text, "Invariant violated: \"No event arrives twice\" (WatchUnique).");
  EXPECT_EQ(violated_invariant({"Election Safety", ""}).text,
            "Invariant violated: Election Safety (\"At most one leader is elected in a term\").");
  EXPECT_EQ(known.why, "w1 got PUT k1@7 twice");
  EXPECT_EQ(violated_invariant({"SomethingNew", ""}).text, "Invariant violated: SomethingNew.");
}

}  // namespace
}  // namespace orrery::narration
