// Tests how typed text becomes a question: plain words, pasted errors, conditions, and the questions about an item.
#include "why/question/readings.h"

#include "script/console/debugger/question_reading.h"
#include "script/console/syntax/completion.h"
#include "sim/world_lookups.h"
#include "tests/debugger/why/explained_run.h"

namespace orrery::explain::testing {
namespace {

using ::testing::Contains;

// The command of the first reading, or "nothing", or "unsure".
std::string understood(const ExplainedRun& run, std::string_view words) {
  const auto readings = script::read_question(run.interpreter, words);
  if (!readings) return readings.error().detail;
  for (const Reading& one : readings->all) {
    EXPECT_TRUE(ask_why(run.timeline(), one.topic)) << one.command;
    EXPECT_EQ(script::read_question(run.interpreter, one.command).value().all.at(0).topic,
              one.topic)
        << one.command;
  }
  if (readings->fit == Readings::Fit::Unsure) return "unsure";
  return readings->fit == Readings::Fit::Nothing ? "nothing" : readings->all.at(0).command;
}

constexpr std::string_view kIsolatedLeader =
    "watch shelf --via n1 &\nsettle\npartition n1\nrun 3s\nput shelf 1 --via n2\nput door 2 --via "
    "n1 &\nrun 8s";

TEST(Words, FindTheThingThatTheyAreAbout) {
  const ExplainedRun run(kIsolatedLeader);
  EXPECT_EQ(understood(run, "why did my watch stop"), "why w1");
  EXPECT_EQ(understood(run, "Why leader changed?"), "why leader");
  EXPECT_EQ(understood(run, "frequent leader changes"), "why leader");
  EXPECT_EQ(understood(run, "context deadline exceeded on put"), "why request");
  EXPECT_THAT(understood(run, "db size doesn't shrink"), StartsWith("why size"));
  EXPECT_EQ(understood(run, "one node is lagging behind"), "why n1");
}

TEST(Words, TheCircumstancesDoNotBecomeTheSubject) {
  const ExplainedRun run(kIsolatedLeader);
  EXPECT_EQ(understood(run, "no notifications after a new leader was elected"), "why w1");
  EXPECT_EQ(understood(run, "leader election causes writes to time out"), "why request");
  EXPECT_EQ(understood(run, "new election while a client watches"), "why leader");
}

TEST(Words, APastedErrorFindsItsRequestAmongLaterOnes) {
  const ExplainedRun run(
      "put a 1\nput a 2\ncompact 3\nget a --rev 2 &\nsettle\nput b 1 --lease ff &\nsettle\nget a");
  const auto text_of = [&](std::string_view words) {
    return match_words(run.timeline(), words).all.at(0).text;
  };
  EXPECT_THAT(text_of("rpc error: code = OutOfRange desc = etcdserver: mvcc: required revision has "
                      "been compacted"),
              HasSubstr("get a"));
  EXPECT_THAT(text_of(R"({"level":"warn","error":"etcdserver: requested lease not found"})"),
              HasSubstr("put b"));
}

TEST(Words, AnUnwantedOutcomeWinsAmongEqualFits) {
  const ExplainedRun run(
      "put door 1\nuser add root:x\nuser grant-role root root\nuser add ann:y\nauth enable\n"
      "get hall --user ann:y &\nsettle");
  EXPECT_EQ(understood(run, "my user can get the key door, and that is all"), "why request");
  EXPECT_EQ(understood(run, "what wrote the value of door"), "why key door");
}

TEST(Words, ATtlIsAboutALeaseEvenBesideAnElection) {
  const ExplainedRun run("lease grant 30\nrun 5s\ncrash n1\nrun 4s");
  EXPECT_EQ(understood(run, "the new leader restarted my ttl"), "why L1");
}

TEST(Words, TwoHoldersOfALockAreAQuestionOfTheirOwn) {
  const ExplainedRun run("lock job --ttl=5 --name a\nlock job --name b\npause a\nrun 10s");
  EXPECT_EQ(understood(run, "why did two clients hold the lock"), "why holders job");
  EXPECT_EQ(understood(run, "both workers had the lock at the same time"), "why holders job");
  EXPECT_THAT(understood(run, "why did it take so long to get the lock"), StartsWith("why slow"));
}

TEST(Words, TwoLeadersAreThoseOfAnElectionProgramIfOneLostItsLease) {
  const ExplainedRun run("elect e a --name a\nelect e b --name b\npause a\nrun 63s");
  EXPECT_THAT(understood(run, "why do I have two leaders in my election"),
              StartsWith("why holders e"));
}

TEST(Words, AMissingProgressNotificationIsNoMissedEvent) {
  const ExplainedRun run("put a 1\nwatch a --progress-notify\nrun 2s");
  EXPECT_EQ(understood(run, "why do I get no progress notifications"), "why w1");
}

TEST(Words, ARejectedTokenIsFoundAlthoughTheRetrySucceeded) {
  const ExplainedRun run(
      "user add root:x\nuser grant-role root root\nauth enable\nput a 1 --user=root:x "
      "--keep-token\n"
      "run 8s\nput b 2 --user=root:x --keep-token",
      "--auth-token-ttl 5");
  EXPECT_THAT(match_words(run.timeline(), "invalid auth token").all.at(0).text, HasSubstr("put b"));
}

TEST(Words, ADenialChoosesBetweenTwoLeases) {
  const ExplainedRun run("lease grant 2\nlease grant 60\nrun 4s");
  EXPECT_EQ(understood(run, "my lease expired"), "why L1");
  EXPECT_EQ(understood(run, "my lease doesn't expire"), "why L2");
}

TEST(Words, AKeyThatOutlivedItsLeaseIsFoundAmongOthers) {
  const ExplainedRun run("lease grant 2\nput a 1 --lease L1\nput a 2\nput b 1\nrun 4s");
  EXPECT_EQ(understood(run, "key still exists after the lease expired"), "why key a");
  EXPECT_EQ(understood(run, "what about b"), "why key b");
}

TEST(Words, OneWordOfAnErrorDoesNotOutweighTheSubject) {
  const ExplainedRun run("repeat 5 put k v%\ncompact 5\nwatch k --rev 2 &\nrun 1s");
  EXPECT_THAT(understood(run, "automatic compaction does not work"), StartsWith("why compaction"));
  EXPECT_EQ(understood(run, "revision has been compacted"), "why w1");
}

TEST(Words, AWaitingLockIsAboutItsWaiter) {
  const ExplainedRun run("lock m &\nrun 1s\nas c2: lock m &\nrun 1s");
  EXPECT_EQ(understood(run, "the mutex is never acquired"), "why lock lock2");
}

TEST(Words, FindAHealthCheckAndTheTermOfAPartitionedMember) {
  const ExplainedRun run(
      "partition n2\nput k v --via n1\ncut c1->n2\nendpoint health --cluster &\nrun 8s");
  EXPECT_EQ(understood(run, "one endpoint is reported unhealthy"), "why slow request");
  EXPECT_EQ(understood(run, "the term of n2 keeps increasing"), "why n2");
}

TEST(Words, NoEventMayBeAboutAProgramsWatch) {
  const ExplainedRun run("elect --listen e &\nrun 1s");
  EXPECT_THAT(understood(run, "no event"), StartsWith("why no event c"));
}

TEST(Words, WithoutAFitTheConsoleOffersTheNotableQuestions) {
  ExplainedRun run("crash n3\nput k v");
  EXPECT_EQ(understood(run, "is the sky blue"), "nothing");
  EXPECT_EQ(understood(run, "did my watch stop"), "unsure") << "n3 has stopped, but it is no watch";
  EXPECT_THAT(run.error("why is the sky blue"), HasSubstr("Why is n3 down? why n3"));
}

TEST(Words, AnUnsureReadingOffersItsCandidatesAndAnswersNone) {
  ExplainedRun run(
      "put a 1\nput a 2\ncompact 3\nget a --rev 2 &\nsettle\nput b 1 --lease ff &\nsettle");
  EXPECT_THAT(run.run("why did it fail"),
              AllOf(StartsWith("Which question do you mean? These words fit several"),
                    HasSubstr("get a"), HasSubstr("put b"), Not(HasSubstr("step"))));
  EXPECT_THAT(run.run("why did the TLS handshake fail"), HasSubstr("says nothing about"));
  EXPECT_THAT(run.run("why did it fail --json"),
              AllOf(HasSubstr(R"("answer":"")"),
                    HasSubstr(R"("understood_as":"","other_readings":[{"question":"Why did)")));
}

TEST(Words, AReadingThatLeavesTheComplaintOrTheSubjectUnusedAsks) {
  const ExplainedRun run(kIsolatedLeader);
  EXPECT_EQ(understood(run, "is n1 thrashing"), "unsure") << "only the name fits";
  EXPECT_EQ(understood(run, "isn't my watch encrypted"), "unsure") << "what is denied is unknown";
  EXPECT_EQ(understood(run, "can I take a snapshot but not switch it"), "unsure")
      << "\"it\" is the snapshot";
  EXPECT_EQ(understood(run, "did the leader compact the database instead"), "unsure")
      << "most things are unused";
}

TEST(Words, TheGrammarOfAQuestionSaysWhatIsDenied) {
  const ExplainedRun run("lease grant 2\nlease grant 60\nrun 4s");
  EXPECT_EQ(understood(run, "didn't the second long lease expire"), "why L2");
}

TEST(Words, ACallHasTheWordsOfWhatItDoesAndOfTheErrorThatClientv3MakesOfIt) {
  const ExplainedRun txn("txn if then put a 1; put b 2 &\nsettle\nget a --rev 9 &\nsettle",
                         "--max-txn-ops 1");
  const ExplainedRun lease("lease grant 2\nrun 4s\nlease keep-alive L1 --once &\nsettle");
  EXPECT_THAT(match_words(txn.timeline(), "my writes were rejected").all.at(0).text,
              HasSubstr("txn"));
  EXPECT_EQ(understood(lease, "etcdserver: requested lease not found"), "why request");
}

TEST(Words, ADeniedMemberIsTheOneThatLost) {
  const ExplainedRun run("partition n1\nput a 1 --via n2");
  const std::uint32_t winner = sim::leader_number(run.timeline().world());
  EXPECT_EQ(understood(run, text("why did n{} win and not n{}?", winner, 5 - winner)),
            text("why not n{}", 5 - winner));
}

TEST(Words, TheConsoleSaysHowItUnderstoodThem) {
  ExplainedRun run(kIsolatedLeader);
  EXPECT_THAT(run.run("why 2 leaders were elected"),
              StartsWith("Understood as `why leader`.\nWhy "));
  EXPECT_THAT(run.run("why did my watch stop --json"),
              HasSubstr(R"("understood_as":"why w1","other_readings":[)"));
  EXPECT_THAT(run.run("why w1"), Not(HasSubstr("Understood")));
  EXPECT_THAT(run.run("why 5 # a comment"), StartsWith("step 5: "));
  EXPECT_THAT(script::complete("why no ev", run.interpreter.names()).words, Contains("event"));
  EXPECT_THAT(script::complete("why not n1.app", run.interpreter.names()).words,
              Contains("applied"));
}

TEST(Words, EachQuestionAboutAnItemHasTheTitleOfItsAnswer) {
  const ExplainedRun run(
      "lease grant 60\nput k 1 --lease L1\nwatch k &\nsettle\nput k 2 --lease L1\nput j 1\ncrash "
      "n3\nsettle");
  for (const char* item : {"key k", "key j", "w1", "n1", "n2", "n3", "entry 6", "L1", "r2", "7"}) {
    const auto questions =
        questions_about(run.timeline(), parse_topic(run.timeline(), item).value());
    EXPECT_FALSE(questions.empty()) << item;
    for (const Reading& one : questions) {
      EXPECT_THAT(one.text, StartsWith("Why ")) << item;
      EXPECT_EQ(ask_why(run.timeline(), one.topic).value().text, one.text) << one.command;
    }
  }
  EXPECT_TRUE(questions_about(run.timeline(), MemberStateTopic{9}).empty());
}

// -- conditions

TEST(WhyNot, NamesOnlyThePartsThatDecideAndTestsTheCause) {
  ExplainedRun run("disk n2 slow 2ms\npartition n3\nput k v --via n1\nrun 300ms");
  const std::string answer = run.run(R"(why not leader == n1 and all m: m.value("k") == "v")");
  EXPECT_THAT(answer, HasSubstr(R"(It is false: n3.value("k") is "".)"));
  EXPECT_THAT(
      answer,
      HasSubstr(
          R"(Without the partition, `leader == n1 and (all m: m.value("k") == "v")` is true.)"));
  EXPECT_THAT(answer, Not(HasSubstr("false: leader")));
}

TEST(WhyNot, LeadsToTheMemberThatLagsOrIsDown) {
  ExplainedRun run("hold n2 apply\nput k v --via n1\nrun 100ms");
  EXPECT_THAT(run.run("why not n1.applied == n2.applied"), HasSubstr("n2's apply loop is held"));
  run.run("crash n3");
  EXPECT_THAT(run.run("why not n3.term == 2"),
              AllOf(HasSubstr("n3 is not up"), HasSubstr("crash")));
}

TEST(WhyNot, SaysSoIfTheConditionIsTrueOrMalformed) {
  ExplainedRun run("put k v");
  EXPECT_THAT(run.run("why not n1.rev == 2"), HasSubstr("It is true now: n1.rev is 2."));
  EXPECT_THAT(run.run("why not count(m.rev == 7) >= 2"), HasSubstr("n1.rev is 2"));
  EXPECT_THAT(run.error("why not n1.aplied == 2"), HasSubstr("applied"));
  EXPECT_THAT(run.error("why not w7.events == 2"), HasSubstr("there is no watch w7"));
}

TEST(WhyNot, RefusesQuantifiersWithTooManyCases) {
  ExplainedRun run("put k v");
  std::string nested;
  for (int i = 0; i < 16; ++i) nested += text("any v{}: ", static_cast<char>('a' + i));
  EXPECT_THAT(run.error("why not " + nested + "va.rev == 7"), HasSubstr("more than 4000 cases"));
  EXPECT_THAT(run.run("why not any a: any b: a.rev > b.rev + 5"), HasSubstr("It is false"));
}

// -- users' text

TEST(WhyText, ControlCharactersAreEscaped) {
  ExplainedRun run(R"(put k "\u202eabc\u009b31m")");
  const std::string step = text("why {}", run.why("key k").links.front().step);
  for (const std::string& line : {std::string("why key k"), step}) {
    EXPECT_THAT(run.run(line), AllOf(HasSubstr("u202e"), Not(HasSubstr("\xe2\x80\xae")),
                                     Not(HasSubstr("\xc2\x9b"))))
        << line;
  }
}

}  // namespace
}  // namespace orrery::explain::testing
