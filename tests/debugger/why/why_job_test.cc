// Tests how Why? tests causes, and the formats of its answer.
#include "base/json.h"
#include "base/text.h"
#include "tests/debugger/why/explained_run.h"

namespace orrery::explain::testing {
namespace {

constexpr std::string_view kTimedOutPut = "put a 1 --endpoints=n1 &\nrun 8s";

TEST(Triggers, APartitionIsOneFaultAndAHarmlessCrashIsNoCause) {
  ExplainedRun run("");
  const std::size_t crash = run.step_of("crash n3");
  run.run("restart n3\nrun 1s");
  const std::size_t partition = run.step_of("partition n1");
  run.run(kTimedOutPut);

  const WhyAnswer answer = run.why("request");

  SCOPED_TRACE(to_text(answer));
  const std::vector<WhyLink> triggers = links_of(answer, LinkRole::Trigger);
  ASSERT_EQ(triggers.size(), 1U);
  EXPECT_EQ(triggers[0].step, partition);
  EXPECT_EQ(triggers[0].test, "Without the partition, the put succeeds.");
  EXPECT_THAT(answer.non_causes, ElementsAre(NonCause{crash, "the crash of n3"}));
}

TEST(Triggers, BothCrashesThatTakeTheQuorumAreNeeded) {
  ExplainedRun run("crash n2\ncrash n3");
  run.run(kTimedOutPut);

  EXPECT_EQ(links_of(run.why("request"), LinkRole::Trigger).size(), 2U);
}

TEST(Triggers, AFailureThatOnlyChangesWithoutItsFaultSaysWhenItGoesAway) {
  ExplainedRun run("partition n1\nrun 10ms\nhold n1 apply");
  run.run(kTimedOutPut);

  EXPECT_THAT(
      to_text(run.why("request")),
      AllOf(
          HasSubstr(
              "Without the partition, the put fails (context deadline exceeded) but takes effect."),
          HasSubstr("Without any fault, the put succeeds."),
          HasSubstr("a later leader's entry at index 5")));
}

TEST(Triggers, TwoFaultsThatAreEachEnoughAreBothNamed) {
  ExplainedRun run("partition n1\nrun 10ms\nfreeze n1");
  run.run(kTimedOutPut);

  const WhyAnswer answer = run.why("request");

  SCOPED_TRACE(to_text(answer));
  EXPECT_EQ(links_of(answer, LinkRole::Trigger).size(), 2U);
  EXPECT_THAT(answer.non_causes, IsEmpty());
  EXPECT_THAT(answer.sentence, AllOf(HasSubstr("Either fault would be enough by itself"),
                                     HasSubstr("only without both, the put succeeds.")));
}

TEST(Triggers, AFaultThatHasEndedIsFoundByTheReplays) {
  const auto cause_of = [](std::string_view lines, std::string_view topic, std::string_view flags) {
    return ExplainedRun(lines, flags).why(topic).sentence;
  };

  EXPECT_THAT(cause_of("partition n2\nrun 5s\nheal\nrun 5s", "leader", "--as v3.4"),
              HasSubstr("Without the partition, n1 stays the leader."));
  EXPECT_THAT(cause_of("put a 1\nwipe n2\nrestart n2\nrun 1s", "n2", ""),
              HasSubstr("Without the wiped disk of n2, n2 keeps running."));
  EXPECT_THAT(cause_of("crash n3\nrepeat 15 put k% v\nrestart n3\nrun 2s", "snapshot",
                       "--snapshot-count 5 --snapshot-catchup-entries 2"),
              HasSubstr("Without the crash of n3, n3 needs no snapshot."));
}

TEST(FaultyLine, ARuleThatIsOffIsNamedWithItsValues) {
  ExplainedRun run("rule election_quorum off\npartition n1 | n2 | n3\nrun 10s");

  const WhyAnswer answer = run.why("violation");

  SCOPED_TRACE(to_text(answer));
  EXPECT_EQ(answer.rule, "election_quorum");
  EXPECT_THAT(links_of(answer, LinkRole::FaultyLine).at(0).file, StartsWith("core/cluster/raft/"));
}

TEST(FaultyLine, ABugThatHasNoPartInTheOutcomeIsNotBlamed) {
  ExplainedRun run("put a 0\npartition n1", "--bug ci_hook_uses_applying_entry");
  run.run(kTimedOutPut);

  EXPECT_THAT(links_of(run.why("request"), LinkRole::FaultyLine), IsEmpty());
}

TEST(FaultyLine, ALivenessRuleIsFoundBeforeTheRunHasReachedItsLine) {
  script::TestConsole console;
  console.run("cluster 3 --without send_heartbeats");

  EXPECT_THAT(console.run("why violation"),
              AllOf(HasSubstr("If the run goes on"), HasSubstr("(rule send_heartbeats)")));
}

TEST(FaultyLine, ALabDoesNotGiveItAway) {
  ExplainedRun run = ExplainedRun::of_museum("A1-lost-delete");
  run.interpreter.enter_lab();

  EXPECT_THAT(run.run("why violation --details"),
              AllOf(HasSubstr("the crash of n1"), Not(HasSubstr("restore_index")),
                    Not(HasSubstr("cluster 1"))));
  EXPECT_THAT(run.error("without 214 --fix=all"), HasSubstr("not available in a lab"));
}

TEST(WhyJobs, TheAnswerDoesNotDependOnTheSlicesAndIsUntestedUntilTheEnd) {
  const ExplainedRun run = ExplainedRun::of_museum("A1-lost-delete");
  WhyJob job(run.timeline(), run.question("violation"));
  const WhyAnswer first = job.answer();
  EXPECT_THAT(first.sentence,
              HasSubstr("This violates \"A watch misses nothing\" (WatchResumable)"));
  EXPECT_TRUE(std::ranges::none_of(first.links, &WhyLink::is_tested));

  for (unsigned percent = 0; !job.is_done(); job.advance(7)) {
    ASSERT_GE(job.percent_done(), percent);
    ASSERT_FALSE(job.answer().is_complete);
    percent = job.percent_done();
  }

  EXPECT_EQ(job.percent_done(), 100U);
  EXPECT_TRUE(job.answer() == run.why("violation"));
}

TEST(WhyJobs, ACanceledAnswerSaysThatItWasNotTested) {
  const ExplainedRun run = ExplainedRun::of_museum("A1-lost-delete");
  const ProgressCallback cancels{.go_on = [](std::uint64_t, std::uint64_t) { return false; }};

  const WhyAnswer answer = answer_why(run.timeline(), run.question("violation"), {}, cancels);

  EXPECT_THAT(to_text(answer), AllOf(HasSubstr("did not finish"), Not(HasSubstr("Tested."))));
}

TEST(WhyCommand, AViolatingStepGetsTheFullAnswerAndTheRunIsUnchanged) {
  ExplainedRun run = ExplainedRun::of_museum("A1-lost-delete");
  const std::size_t step = run.question("violation").position;
  const Digest before = run.timeline().world().digest();

  EXPECT_THAT(run.run(text("why {}", step)),
              AllOf(StartsWith(text("step {}: ", step)),
                    HasSubstr("\n  Why did watch `late` miss DELETE k1 at revision 7?\n"),
                    HasSubstr("restore_index.cc:")));
  EXPECT_EQ(run.timeline().branches().size(), 1U);
  EXPECT_EQ(run.timeline().world().digest(), before);
}

TEST(WhyCommand, JsonHasTheLinksAndTheFirstDifference) {
  const Json answer =
      parse_json(ExplainedRun::of_museum("A1-lost-delete").run("why violation --json"));

  EXPECT_EQ(json_string_field(answer, "bug"), "mvcc_restore_ignores_lone_tombstone");
  EXPECT_EQ(json_string_field(answer.at("links").back(), "role"), "Harm");
  EXPECT_EQ(json_string_field(answer.at("first_difference"), "here"), "missing");
}

TEST(WhyCommand, MistakesGetErrors) {
  ExplainedRun run("");

  EXPECT_THAT(run.error("why violation"), HasSubstr("no invariant is violated"));
  EXPECT_THAT(run.error("why violation Nonsense"), HasSubstr("no invariant is named"));
  EXPECT_THAT(run.error("why 1 --json --report"), HasSubstr("not both"));
}

TEST(Measures, AFaultThatAddsToADelayIsNotCleared) {
  const ExplainedRun run(
      "link n1->n2 latency 300ms\nlink n1->n3 latency 300ms\nrun 1s\nget a --endpoints=n2");
  EXPECT_THAT(to_text(run.why("slow request")),
              AllOf(HasSubstr("Without the degraded link from n1 to n3, the get returns nothing"),
                    Not(HasSubstr("Not a cause"))));
}

TEST(Measures, AFaultThatProlongsALeaseIsItsTrigger) {
  const ExplainedRun run("lease grant 30\nrun 5s\ncrash n1\nrun 4s");
  EXPECT_THAT(to_text(run.why("L1")),
              AllOf(HasSubstr("Without the crash of n1, the lease still exists, and its TTL ends"),
                    Not(HasSubstr("Not a cause"))));
}

TEST(Measures, AFileThatExceedsItsQuotaSaysSo) {
  const std::string puts = "repeat 12 put k% " + std::string(4'000, 'v');
  EXPECT_THAT(ExplainedRun(puts + "\nrun 1s", "--quota-backend-bytes 50000").why("size").sentence,
              HasSubstr("exceeds its quota of 50000 bytes"));
  EXPECT_THAT(ExplainedRun(puts).why("size").sentence, Not(HasSubstr("quota")));
}

TEST(LostLock, NamesTheCutsAndDoesNotTestTheGrant) {
  ExplainedRun run(
      "as c1: lock job --ttl=3 --name first\nas c2: lock job --ttl=3 --name second\nrun 1s");
  run.run("cut c1<->n1\ncut c1<->n2");
  const std::size_t cut = run.step_of("cut c1<->n3");
  run.run("until holds(second) within 20s");
  const WhyAnswer answer = run.why("L1");

  EXPECT_EQ(links_of(answer, LinkRole::Trigger).at(0).step, cut);
  EXPECT_EQ(links_of(answer, LinkRole::Setup).at(0).test, "");
}

}  // namespace
}  // namespace orrery::explain::testing
