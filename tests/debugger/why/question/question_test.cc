// Tests the question, the untested answer and the outcome for each kind of thing.
#include "tests/debugger/why/question/asked_run.h"

namespace orrery::explain::testing {
namespace {

// -- requests

TEST(Question, ATimeoutLeadsToThePartitionAndNotToAHarmlessSlowDisk) {
  const AskedRun run("disk n3 slow 3ms\npartition n3\nput k v --via n3");
  const WhyQuestion question = run.ask("request");
  EXPECT_EQ(question.text, "Why did \"put k v\" time out?");
  EXPECT_THAT(chain_of(question),
              AllOf(HasSubstr("Trigger: n3 is partitioned"), Not(HasSubstr("fsync"))));
  EXPECT_EQ(get<ResultOutcome>(question.outcome).name, "the put");
  EXPECT_EQ(run.ask("").topic, question.topic) << "the step that ends a request asks about it";
}

TEST(Question, ACutOfAnotherClientsLinkIsNoPartOfThePartitionBeforeIt) {
  const AskedRun run("partition n3\ncut c4->n1\nput k v --via n3");
  EXPECT_THAT(chain_of(run.ask("request")), HasSubstr("Trigger: n3 is partitioned"));
}

TEST(Question, AWaitIsFollowedToTheLockHolderAndToWhatHoldsThat) {
  AskedRun run("put a 1 --via n1");
  while (run.world().member(1).running().batch_tx.owner != server::LaneKind::Commit)
    run.play("step");
  run.play("hold n1 commit\nput k v --via n1 &\nrun 1s");
  const WhyQuestion question = run.ask("request");
  EXPECT_EQ(question.text, "Why is \"put k v\" still waiting?");
  EXPECT_THAT(question.found.sentence, HasSubstr("until the batch tx lock is free"));
  EXPECT_THAT(chain_of(question), HasSubstr("Trigger: "));
}

TEST(Question, AKeyThatARestartedMemberHasYetToApplyIsNotCalledLost) {
  const AskedRun run("as c2: lock d --name p\nsettle\ncrash n1\ncrash n2\ncrash n3\nrestart n1");
  const auto question = run.try_ask("lock p");
  ASSERT_FALSE(question) << question->found.sentence;
  EXPECT_THAT(question.error().detail, HasSubstr("no running member has applied"));
}

TEST(Question, TheStepThatMakesASecondHolderIsAskedAboutAsThat) {
  const AskedRun run(
      "lock m --ttl=2 --name a\nas c2: lock m --name b &\nrun 1s\npause a\nuntil holders > 1 "
      "within 10s");
  const auto question = question_about(run.timeline(), StepTopic{run.timeline().position()});
  ASSERT_TRUE(question);
  EXPECT_EQ(question->found.sentence, run.ask("holders m").found.sentence);
}

TEST(Question, ALeaseThatWasNeverGrantedIsNotSaidToHaveExpired) {
  const AskedRun run("lease timetolive 3e8f97d0a784c004");
  EXPECT_THAT(run.ask("request").found.sentence, HasSubstr("an ID that it never granted"));
}

TEST(Question, AProposalThatWasLostInAHealedPartitionStillLeadsToIt) {
  const AskedRun run("partition n3\nput k v --via n3 &\nrun 200ms\nheal\nrun 6s");
  EXPECT_THAT(chain_of(run.ask("request")), HasSubstr("Trigger: n3 is partitioned"));
}

TEST(Question, AStaleReadLeadsToWhatKeptItsMemberBehind) {
  const std::string rest = "put k new --via n1\nrun 50ms\nget k --consistency s --via n3";
  const WhyQuestion question = AskedRun("put k old\nsettle\nhold n3 apply\n" + rest).ask("request");
  EXPECT_THAT(question.text, HasSubstr("return a stale value?"));
  EXPECT_THAT(chain_of(question), HasSubstr("Trigger: n3's apply loop is paused"));
}

TEST(Question, AnErrorCitesTheConditionThatDecidedAndTheCommandBehindIt) {
  const WhyQuestion question =
      AskedRun("put k 1\nput k 2\nput k 3\ncompact 4\nget k --rev 2").ask("request");
  EXPECT_THAT(question.found.sentence, HasSubstr("already compacted at revision 4"));
  const auto rule = std::ranges::find(question.found.links, LinkRole::Rule, &WhyLink::role);
  ASSERT_NE(rule, question.found.links.end());
  EXPECT_THAT(rule->file, HasSubstr("mvcc/"));
  EXPECT_THAT(chain_of(question), HasSubstr("compact"));
}

// -- watches

TEST(Question, AWatcherOnAPartitionedMemberIsStarvedAndNotJustSynced) {
  const std::string watch = "watch k --via n3 --name w1 &\nsettle\n";
  AskedRun run(watch + "partition n3\nput k v --via n1\nrun 300ms");
  const WhyQuestion question = run.ask("w1");
  EXPECT_EQ(question.text, "Why has w1 not received the put of k = v?");
  EXPECT_THAT(question.found.sentence, HasSubstr("n3 is at revision 1, and the cluster at 2"));
  EXPECT_THAT(run.trace("watch").cause, HasSubstr("starved"));
  EXPECT_EQ(question.found.links.front().label, "watch k");
  EXPECT_THAT(chain_of(question), HasSubstr("Trigger: n3 is partitioned"));
  const auto selected =
      question_about(run.timeline(), topic_of_watcher(run.indexed(), 3, "s1/0").value());
  EXPECT_EQ(selected.value().text, question.text);
}

TEST(Question, AWatchThatIsAheadOfAnErasedStoreSaysWhichRevisionItAwaits) {
  AskedRun run(
      "repeat 10 put /a old%\nas c2: watch /a --name w1\nput /a old\nsettle\nwipe n1\nrestart n1\n"
      "settle election\nrun 3s\nput /a new\nrun 3s",
      "1");
  EXPECT_THAT(run.trace("watch").cause,
              HasSubstr("waits for revision 13, but n1's store is only at revision 2"));
  const WhyQuestion question = run.ask("w1");
  EXPECT_EQ(question.text, "Why did w1 miss the put of /a = new?");
  EXPECT_THAT(chain_of(question), HasSubstr("Trigger: "));
}

TEST(Question, ASilentWatchSaysWhyNoWriteWasForIt) {
  AskedRun run("watch /jobs --name w1 --require-leader=false &\nsettle\nput /jobs/1 x\nsettle");
  EXPECT_THAT(run.ask("no event").found.sentence, HasSubstr("outside the watched keys (/jobs)"));
  run.play("put /jobs y\nsettle");
  EXPECT_EQ(run.ask("w1").text, "Why did w1 receive the put of /jobs = y?");
  run.play("crash n2\ncrash n3\nput /jobs z --via n1");
  EXPECT_THAT(run.ask("w1").found.sentence, HasSubstr("c1's \"put /jobs z\" failed"));
}

TEST(Question, ACanceledWatchLeadsToTheCompaction) {
  const AskedRun run("put k 1\nput k 2\nput k 3\ncompact 4\nwatch k --rev 2 --name w1 &\nrun 1s");
  const WhyQuestion question = run.ask("w1");
  EXPECT_EQ(question.text, "Why was w1 canceled?");
  EXPECT_THAT(question.found.sentence, HasSubstr("had compacted at revision 4"));
}

// -- keys and leases

TEST(Question, ATtlOfOneIsRaisedToTheMinimum) {
  const AskedRun run("lease grant 1");
  for (const char* words : {"request", "L1"})
    EXPECT_THAT(run.ask(words).found.sentence, HasSubstr("from 1 s to its minimum of 2 s"));
  EXPECT_THAT(AskedRun("lease grant 2").ask("L1").found.sentence, Not(HasSubstr("minimum")));
}

TEST(Question, APutWithoutALeaseDetachesItsKey) {
  const AskedRun run("lease grant 60\nput k 1 --lease L1\nput k 2");
  EXPECT_EQ(run.ask("key k").text, "Why does k have no lease?");
  for (const char* words : {"request", "key k"})
    EXPECT_THAT(run.ask(words).found.sentence, HasSubstr("detached k from L1"));
  EXPECT_THAT(AskedRun("put k 1\nput k 2").ask("key k").found.sentence,
              HasSubstr("\"put k 2\" at revision 3"));
}

TEST(Question, ALeaseWithATtlOfZeroStillExists) {
  AskedRun run("lease grant 2\nrun 1500ms\nlease timetolive L1");
  EXPECT_THAT(run.ask("request").found.sentence, HasSubstr("rounds that down to 0"));
  run.play("crash n2\ncrash n3\nrun 700ms");
  EXPECT_THAT(chain_of(run.ask("still L1")), HasSubstr("Trigger: n2 crashes"));
  run.play("run 5s");
  const WhyQuestion question = run.ask("L1");
  EXPECT_EQ(question.text, "Why does lease L1 still exist?");
  EXPECT_THAT(question.found.sentence, HasSubstr("no leader counts down the TTL"));
  EXPECT_EQ(AskedRun("lease grant 2\nrun 4s").check(question), "the lease has ended");
}

TEST(Question, ANewLeaderRestartsTheTtl) {
  const AskedRun run("lease grant 5\nrun 4s\nmove-leader n2\nrun 3s");
  EXPECT_THAT(run.ask("L1").found.sentence, HasSubstr("The new leader n2 restarted the TTL"));
}

TEST(Question, ALeaseThatNobodyRenewsExpiresAlsoInAReplayThatIsALittleLater) {
  const WhyQuestion question = AskedRun("lease grant 2\nrun 3s").ask("L1");
  EXPECT_THAT(question.found.sentence, HasSubstr("No client sent a keep-alive"));
  EXPECT_EQ(AskedRun("lease grant 2\nrun 1900ms").check(question), "same");
  EXPECT_THAT(AskedRun("lease grant 9\nlease revoke L1").ask("L1").found.sentence,
              HasSubstr("c1's \"lease revoke L1\""));
}

TEST(Question, AMissingKeyIsToldFromADeletedOneEvenAfterACompaction) {
  AskedRun run("put k v\ndel k\nput other 1\nsettle");
  EXPECT_THAT(run.ask("key k").found.sentence, HasSubstr("applied c1's \"del k\""));
  EXPECT_THAT(run.ask("key never").found.sentence, HasSubstr("no write"));
  run.play("compact 4\nsettle");
  EXPECT_THAT(run.ask("key k").found.sentence, HasSubstr("applied c1's \"del k\""));
  run.play("partition n3\nput other 2 --via n1");
  EXPECT_THAT(run.ask("key other on n3").found.sentence, HasSubstr("n3 has applied the log up to"));
}

// -- the log, members and elections

TEST(Question, AnEntryIsNotCommittedWithoutAQuorum) {
  AskedRun run("crash n2\nfreeze n3\nput k v --via n1 &\nrun 300ms");
  const WhyQuestion question = run.ask("no commit");
  EXPECT_THAT(question.found.sentence, HasSubstr("1 of 3 disks, and a quorum is 2"));
  EXPECT_EQ(AskedRun("put k v").check(question), "the entry is committed");
  run.play("thaw n3\nrun 100ms");
  EXPECT_THAT(run.ask(text("entry {}", get<EntryTopic>(question.topic).index.value())).text,
              HasSubstr("committed?"));
  EXPECT_THAT(chain_of(run.ask("n2")), HasSubstr("Trigger: n2 crashes"));
}

TEST(Question, AnElectionNamesTheLostLeaderTheRivalAndTheTimeouts) {
  // n3 stops hearing the leader earlier than n2, so it campaigns first, and loses.
  const AskedRun run("cut n1->n3\nput k v --via n1\nrun 1300ms\ncrash n1\nrun 4s");
  const WhyQuestion question = run.ask("leader");
  EXPECT_EQ(question.text, "Why did n2 replace n1 as the leader?");
  EXPECT_THAT(question.found.sentence,
              AllOf(HasSubstr("the leader n1 stopped"), HasSubstr("n2 refused n3 its vote"),
                    HasSubstr("n2's election timeout fired")));
  EXPECT_THAT(chain_of(question), AllOf(HasSubstr("Trigger: The leader n1 crashes"),
                                        HasSubstr("the votes of n2 and n3")));
  EXPECT_THAT(run.ask("not n3").found.sentence, HasSubstr("n2 refused n3 its vote"));
  EXPECT_EQ(run.ask(text("{}", question.position)).text, question.text);
  EXPECT_EQ(AskedRun("run 4s").check(question), "n1 stays the leader");
  EXPECT_EQ(AskedRun("crash n1\nrun 900ms").check(question), "same") << "it is about to happen";
}

TEST(Question, ATransferAndAFirstElectionHaveTheirOwnReasons) {
  AskedRun run("move-leader n2\nrun 1s");
  EXPECT_THAT(run.ask("leader").found.sentence,
              HasSubstr("because n1 transferred its leadership to n2"));
  EXPECT_THAT(run.ask("election 2").found.sentence,
              HasSubstr("the cluster started without a leader"));
  EXPECT_THAT(run.try_ask("election 9").error().detail,
              HasSubstr("no leader was elected in term 9"));
}

TEST(Question, NoLeaderIsToldFromAnElectionThatIsYetToCome) {
  AskedRun run("crash n1\nrun 300ms");
  EXPECT_THAT(run.ask("no leader").found.sentence, HasSubstr("of its election timeout"));
  run.play("crash n2\nrun 5s");
  const WhyQuestion question = run.ask("leader");
  EXPECT_EQ(question.text, "Why is there no leader?");
  EXPECT_THAT(chain_of(question),
              AllOf(HasSubstr("Trigger: The leader n1 crashes"), HasSubstr("Trigger: n2 crashes")));
}

TEST(Question, APanicAfterAWipeNamesTheLostEntries) {
  const AskedRun run("repeat 5 put k% v\nsettle\nwipe n2\njoin n2\nrun 1s");
  const WhyQuestion question = run.ask("panic");
  EXPECT_EQ(question.text, "Why did n2 panic?");
  EXPECT_THAT(question.found.sentence, HasSubstr("lost entries that it had acknowledged"));
}

// -- storage

TEST(Question, TheFileKeepsItsSizeAfterDeletionsAndCanGrowInACompaction) {
  AskedRun run(text("repeat 40 put /k/% {}\nrun 200ms\ndel /k/ --prefix\nput other 1\nrun 200ms",
                    std::string(500, 'x')),
               "1");
  EXPECT_THAT(run.ask("size").found.sentence, HasSubstr("keeps 80 obsolete records"));
  EXPECT_THAT(run.ask("compaction").found.sentence, HasSubstr("Auto-compaction is off"));
  run.play("compact 43\nrun 500ms");
  EXPECT_THAT(run.ask("compaction").found.sentence,
              AllOf(HasSubstr("c1's \"compact 43\""), HasSubstr("only `defrag` shrinks"),
                    Not(HasSubstr("obsolete"))));

  AskedRun dense(
      text("repeat 40 put /k/% {0}\nrepeat 20 put /k/%0 {0}\nput /k/1 x\nput /k/25 x\ndefrag",
           std::string(500, 'x')),
      "1");
  const std::uint64_t before = dense.world().member(1).running().backend.size();
  dense.play("compact 63\nrun 500ms");
  ASSERT_GT(dense.world().member(1).running().backend.size(), before);
  EXPECT_THAT(dense.ask("size").found.sentence,
              HasSubstr(text("file grew from {} KiB", before / 1024)));
}

TEST(Question, ASnapshotThatWasSentIsToldFromOneThatWasSaved) {
  const std::string_view cluster = "3 --snapshot-count 5 --snapshot-catchup-entries 2";
  const AskedRun run("crash n3\nrepeat 15 put k% v\nrestart n3\nrun 2s", cluster);
  const WhyQuestion question = run.ask("snapshot");
  EXPECT_EQ(question.text, "Why did n3 need a snapshot from n1?");
  EXPECT_EQ(AskedRun("repeat 15 put k% v\nrun 2s", cluster).check(question),
            "n3 needs no snapshot");
  EXPECT_THAT(run.ask("snapshot n2").found.sentence, HasSubstr("--snapshot-count is 5"));
}

}  // namespace
}  // namespace orrery::explain::testing
