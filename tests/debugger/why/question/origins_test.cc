// Tests that an answer is about what the user asked, and names the command, fault, timer or setting behind it.
#include "tests/debugger/why/question/asked_run.h"

namespace orrery::explain::testing {
namespace {

constexpr std::string_view kRoot = "user add root:pw\nuser grant-role root root\nauth enable\n";
constexpr std::string_view kAddFourth = "member add n4 --peer-urls=http://127.0.0.1:42380";

std::string sentence_of(std::string_view lines, std::string_view words,
                        std::string_view cluster = "3") {
  return AskedRun(lines, cluster).ask(words).found.sentence;
}

// The opening and the facts, among which are the faults.
std::string facts_of(std::string_view lines, std::string_view words,
                     std::string_view cluster = "3") {
  const WhyQuestion question = AskedRun(lines, cluster).ask(words);
  return question.found.sentence + "\n" + chain_of(question);
}

// -- leadership

TEST(Origins, AMemberThatHasNotAppliedItsLogCountsNoVoters) {
  EXPECT_THAT(sentence_of("crash n1\nrestart n1", "leader", "1"), HasSubstr("not yet learned"));
  EXPECT_THAT(facts_of("crash n1\nrestart n1\nfreeze n1", "leader", "1"),
              AllOf(HasSubstr("n1's process is paused"), ::testing::Not(HasSubstr("of 0 voters"))));
}

TEST(Origins, AMemberThatReturnsWithAHigherTermDeposesTheLeader) {
  // With the put, the returning member cannot win.
  for (const std::string_view meanwhile : {"", "put a 1"}) {
    const AskedRun run(text("partition n2\n{}\nrun 5s\nheal\nrun 5s", meanwhile), "3 --as v3.4");
    const WhyQuestion question = run.ask("leader");
    EXPECT_THAT(question.text, StartsWith("Why did n1 stop being the leader"));
    EXPECT_THAT(question.found.sentence, AllOf(HasSubstr("n2 campaigned and raised its term"),
                                               HasSubstr("Pre-vote is off")));
  }
}

TEST(Origins, ALeaderThatRestartedDidNotMissItsOwnHeartbeat) {
  AskedRun run("put a 1\ncrash n1\nrestart n1\nrun 100ms", "1");
  EXPECT_THAT(run.ask("leader").found.sentence, HasSubstr("leader n1 stopped running"));
  run.play("settle election");
  EXPECT_THAT(run.ask("leader").found.sentence, HasSubstr("leader n1 stopped running"));
}

TEST(Origins, EachWayToLoseALeaderIsNamed) {
  EXPECT_THAT(sentence_of("disk n1 slow 3s\nput a 1 &\nrun 5s", "leader"),
              HasSubstr("n1's Raft loop waited for an fsync"));
  EXPECT_THAT(sentence_of("crash n2\ncrash n3\nrun 8s\nrestart n2\nrun 5s", "leader"),
              HasSubstr("heard from no quorum for an election timeout"));
  EXPECT_THAT(sentence_of("cut n2->n1\ncut n3->n1\nrun 6s", "leader"),
              HasSubstr("the leader n1 heard from no quorum"));
  const WhyQuestion removed = AskedRun("run 6s\nmember remove n1 --via n2\nrun 5s").ask("leader");
  EXPECT_THAT(chain_of(removed), HasSubstr("n1 was removed from the cluster"));
  EXPECT_THAT(chain_of(removed), HasSubstr("Trigger: c1 sends \"member remove n1\""));
}

TEST(Origins, AFailpointsMessageIsNotTakenForEtcds) {
  const auto answer_after = [](std::string_view message) {
    return sentence_of(text("failpoint n2 raftBeforeSave panic(\"{}\")\nput a 1\nrun 1s", message),
                       "panic on n2");
  };
  for (const char* message : {"removed from the cluster", "no space left on device",
                              "already been bootstrapped", "nil pointer dereference"}) {
    std::string expected = answer_after("oops");
    for (std::size_t at = 0; (at = expected.find("oops")) != std::string::npos;)
      expected.replace(at, 4, message);
    EXPECT_EQ(answer_after(message), expected);
  }
}

TEST(Origins, AVoterThatWasAddedButNotStartedTakesTheQuorum) {
  const AskedRun run("member add n2 --peer-urls=http://127.0.0.1:22380\nrun 3s\nput a 1", "1");
  for (const char* words : {"request", "leader"}) {
    const WhyQuestion question = run.ask(words);
    EXPECT_THAT(question.found.sentence, HasSubstr("n2 was added to the cluster, but"));
    EXPECT_THAT(chain_of(question), HasSubstr("Trigger: c1 sends \"member add n2\""));
  }
}

TEST(Origins, ALeaderThatStayedIsNotExplainedAsAnElection) {
  EXPECT_THAT(facts_of("hold n1 apply\nrun 5s", "no election"),
              AllOf(HasSubstr("Only missing heartbeats"), HasSubstr("n1's apply loop is paused")));
  EXPECT_THAT(sentence_of("partition n2\nrun 5s\nheal\nrun 3s", "no election"),
              HasSubstr("With pre-vote"));
  EXPECT_THAT(sentence_of("crash n1\nrun 5s", "no election"),
              HasSubstr("because the leader n1 stopped running"));
  const WhyQuestion stale = AskedRun("partition n1\nrun 300ms").ask("still leader");
  EXPECT_THAT(stale.found.sentence, HasSubstr("n1 has not yet noticed"));
  EXPECT_EQ(AskedRun("partition n1\nrun 3s").check(stale), "n1 steps down");
}

TEST(Origins, TheLeaderIsNotSaidToHaveLost) {
  EXPECT_THAT(sentence_of("", "not n1"), StartsWith("n1 became the leader"));
}

// -- the log

TEST(Origins, TheStepThatOverwritesAnEntryAsksAboutIt) {
  AskedRun run("partition n1 n2\nas c2: put x stale --via n1 &\nrun 4s\nput x fresh --via n3\nheal",
               "5");
  const raft::EntryId stale = run.world().member(2).running().raft.log().last_entry();
  while (run.world().member(2).running().raft.log().has(stale)) run.play("step phase");
  const WhyQuestion question = run.ask("");
  EXPECT_EQ(question.text, text("Why was \"x = stale\" (entry {}, term {}) overwritten?",
                                stale.index.value(), stale.term.value()));
  EXPECT_EQ(AskedRun("as c2: put x stale --via n1", "5").check(question), "the entry is committed");
}

TEST(Origins, ALaterCrashIsNoReasonForACommit) {
  AskedRun run("put a 1", "1");
  const std::uint64_t index = run.world().member(1).running().applied.value();
  run.play("put b 1\ncrash n1\nrestart n1\nsettle election");
  const WhyQuestion question = run.ask(text("entry {}", index));
  EXPECT_THAT(question.found.sentence,
              AllOf(HasSubstr("c1's \"put a 1\""), HasSubstr("on 1 of 1 disks")));
  EXPECT_THAT(chain_of(question),
              AllOf(HasSubstr("appends"), Not(HasSubstr("crash")), Not(HasSubstr("restart"))));
}

TEST(Origins, NoDiskIsNoQuorum) {
  EXPECT_THAT(chain_of(AskedRun("put a 1", "1 --preset v3.5.0 --exact=false").ask("request")),
              AllOf(HasSubstr("without a quorum"), HasSubstr("0 of 1 disks")));
}

// -- slow requests

TEST(Origins, ASlowRequestNamesItsLongestWaitAndTheFaultBehindIt) {
  const WhyQuestion question =
      AskedRun("disk n2 slow 700ms\ndisk n3 slow 700ms\nput a 1").ask("request");
  EXPECT_THAT(question.text, StartsWith("Why did \"put a 1\" take 70"));
  EXPECT_THAT(question.found.sentence, HasSubstr("on 1 of 3 disks"));
  EXPECT_THAT(facts_of("link all latency 20ms\nput a 1", "slow"),
              HasSubstr("links between the members add 20 ms of latency"));
  EXPECT_THAT(facts_of("crash n1\nget a --via n2", "request"),
              HasSubstr("Trigger: The leader n1 crashes"));
  EXPECT_THAT(facts_of("disk n3 slow 50ms\nput a 1", "slow"), Not(HasSubstr("Trigger")));
}

// -- events

TEST(Origins, AChangeThatTheWatchDidNotAskForIsExplained) {
  const AskedRun run(
      "put /s/a 1\nput /s/b 2\nput /other 3\nwatch /s/ --prefix --rev=5 --name w1 &\nput /s/c "
      "4\nsettle");
  const WhyQuestion question = run.ask("no event");
  EXPECT_EQ(question.text, "Why did w1 not receive the put of /s/b = 2?");
  EXPECT_THAT(question.found.sentence,
              HasSubstr("revision 3, and w1 asked to start at revision 5"));
  EXPECT_THAT(run.ask("no event for /other").found.sentence, HasSubstr("outside the watched keys"));
  EXPECT_THAT(run.ask("no event for /s/c").found.sentence,
              StartsWith("w1 received the put of /s/c"));
  EXPECT_THAT(sentence_of("put k 1\nwatch k &\nsettle", "no event"), HasSubstr("Without --rev"));
  EXPECT_THAT(sentence_of("watch k &\nsettle\ndel k", "no event"), HasSubstr("changed no key"));
}

TEST(Origins, AWatchOnAMemberWithoutALeaderSaysWhyItStaysOpen) {
  EXPECT_THAT(
      sentence_of(
          "watch k --via n3 --require-leader=false &\nsettle\npartition n3\nput k 1\nrun 5s", "w1"),
      HasSubstr("without an error, since it does not require a leader"));
}

TEST(Origins, EachReasonForAMissingPreviousValueIsNamed) {
  EXPECT_THAT(sentence_of("put k 1\nwatch k &\nsettle\nput k 2\nsettle", "no prev-kv"),
              HasSubstr("without --prev-kv"));
  EXPECT_THAT(sentence_of("watch k --prev-kv &\nsettle\nput k 1\nsettle", "no prev-kv"),
              HasSubstr("created k"));
  const std::string watch = "watch k --prev-kv --rev 3 &\nrun 1s";
  const WhyQuestion question = AskedRun("put k 1\nput k 2\ncompact 3\n" + watch).ask("no prev-kv");
  EXPECT_THAT(question.found.sentence, HasSubstr("c1's \"compact 3\""));
}

// -- errors

TEST(Origins, AnAutomaticCompactionIsToldFromAManualOne) {
  const std::string puts = "put k 1\nput k 2\nput k 3\n";
  EXPECT_THAT(
      sentence_of(puts + "run 6s\nget k --rev 2", "request", "1 --auto-compaction-retention 2s"),
      HasSubstr("which keeps 2 s of history"));
  EXPECT_THAT(
      sentence_of(puts + "compact 4\nrun 1s\ncrash n1\nrestart n1\nsettle election\nget k --rev 2",
                  "request", "1"),
      HasSubstr("for c1's \"compact 4\""));
}

TEST(Origins, AFullBackendLeadsToItsContentsAndToTheAlarm) {
  AskedRun run(text("repeat 60 put k {}\nrun 1s\nput x 1\nsettle\nput x 1", std::string(600, 'x')),
               "1 --quota-backend-bytes 60000");
  EXPECT_THAT(run.ask("request").found.sentence,
              AllOf(HasSubstr("obsolete records"), HasSubstr("Auto-compaction was off")));
  run.play(text("compact {}\nrun 1s\nput x 1",
                run.world().member(1).running().store.current_revision()));
  EXPECT_THAT(run.ask("request").found.sentence, HasSubstr("only `defrag`"));
  run.play("defrag\nput x 1");
  EXPECT_THAT(run.ask("request").found.sentence, HasSubstr("never clears the alarm by itself"));
}

TEST(Origins, ALargerQuotaIsNotSaidToHaveBeenReached) {
  EXPECT_THAT(sentence_of("put a 1\nsettle\ncrash n1\nrestart n1 --quota-backend-bytes "
                          "9000000\nsettle election\nput a 1",
                          "request", "1 --quota-backend-bytes 1000"),
              AllOf(HasSubstr("its quota of 1000 bytes"), HasSubstr("its quota again")));
}

TEST(Origins, ARejectedTokenNamesTheOneThingThatEndedIt) {
  const auto after = [](std::string_view lines, std::string_view cluster) {
    return sentence_of(text("{}as c2: watch a --user root:pw &\nsettle\n{}\nas c2: watch b --user "
                            "root:pw --with w1 &\nsettle",
                            kRoot, lines),
                       "w2", cluster);
  };
  EXPECT_THAT(after("user add new:pw --user root:pw", "1 --auth-token jwt"),
              HasSubstr("c1's \"user add new\" raised the auth revision"));
  EXPECT_THAT(after("run 5s", "1 --auth-token-ttl 2"),
              AllOf(HasSubstr("after 2 s without use"), Not(HasSubstr("restart"))));
  EXPECT_THAT(after("user passwd root pw --user root:pw", "1"),
              HasSubstr("c1's \"user passwd root\""));

  AskedRun run(text("{}put a 1 --user root:pw\nrun 1s", kRoot), "1");
  const std::string token = run.world().member(1).running().auth.tokens().rows().begin()->first;
  run.play("crash n1\nrestart n1\nsettle election");
  rpc::RangeRequest get;
  get.key = Blob("a");
  run.send_externally(client::ExternalClientRequest{1, 1, get, token});
  const WhyQuestion question = run.ask("request c9:1");
  EXPECT_THAT(question.found.sentence, HasSubstr("n1 had restarted since the login"));
}

TEST(Origins, ADenialSaysWhatTheRolesPermitOrWhoRevokedIt) {
  AskedRun run(text("{}put /config/a 1 --user alice:pw", trace::testing::kUsers));
  EXPECT_THAT(run.ask("request").found.sentence,
              HasSubstr("granted only read on /config/* and readwrite on /jobs/*"));
  run.play("user revoke-role alice worker --user root:pw\nput /jobs/1 1 --user alice:pw");
  EXPECT_THAT(run.ask("request").found.sentence,
              HasSubstr("\"user revoke-role alice worker\" took that permission away"));
}

TEST(Origins, ARefusedMemberChangeNamesTheMemberThatIsMissing) {
  EXPECT_THAT(facts_of(text("run 6s\ncrash n3\nrun 1s\n{}", kAddFourth), "request"),
              HasSubstr("Trigger: n3 crashes"));
  EXPECT_THAT(sentence_of(text("run 6s\n{} --learner\nmember promote n4", kAddFourth), "request"),
              HasSubstr("n4 was added to the cluster, but had not started"));
}

// -- keys and members

TEST(Origins, AKeyIsExplainedAsTheUserExpectedIt) {
  AskedRun run("lease grant 60\nput /a/1 v --lease L1\nput /a/2 v\ndel /a/\nget /a/");
  EXPECT_THAT(run.ask("request").found.sentence, HasSubstr("the prefix of 2 keys"));
  EXPECT_THAT(run.ask("still key /a/1").found.sentence, HasSubstr("/a/1 is attached to lease L1"));
  EXPECT_THAT(run.ask("still key /a/2").found.sentence, HasSubstr("Without --prefix"));
  EXPECT_THAT(run.ask("no key /a/2").found.sentence, HasSubstr("/a/2 = v"));
  run.play("lock m --name a &\nrun 1s");
  EXPECT_THAT(run.ask("key m").found.sentence, HasSubstr("c1's program a"));
}

TEST(Origins, AGetOfARangeOrOfAnOldRevisionSaysWhatItLeavesOut) {
  AskedRun run("put a 1\nput b 1\nput c 1\nget a c");
  EXPECT_THAT(run.ask("request").found.sentence,
              HasSubstr("had 2 keys. The range excluded its end, c."));
  run.play("get c --rev 2");
  EXPECT_THAT(run.ask("request").found.sentence, HasSubstr("the key c did not exist"));
}

TEST(Origins, AMemberThatRefusesToStartIsNotSaidToAwaitARestart) {
  const WhyQuestion question = AskedRun("put a 1\nwipe n2\nrestart n2\nrun 1s").ask("n2");
  EXPECT_THAT(question.found.sentence, HasSubstr("it started with an empty data directory"));
}

}  // namespace
}  // namespace orrery::explain::testing
