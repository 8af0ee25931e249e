// Tests the questions that a run offers, how typed words and pasted errors filter them, and conditions.
#include "why/question/readings.h"

#include <set>

#include "script/console/debugger/question_reading.h"
#include "script/console/syntax/completion.h"
#include "sim/world_lookups.h"
#include "tests/debugger/why/explained_run.h"

namespace orrery::explain::testing {
namespace {

using ::testing::Contains;

Readings readings_for(const ExplainedRun& run, std::string_view words) {
  return script::read_question(run.interpreter, words).value();
}

// The question that is answered at once, or "unsure", or "nothing".
std::string answered(const ExplainedRun& run, std::string_view words) {
  const Readings readings = readings_for(run, words);
  if (readings.is_sure()) return readings.all.at(0).text;
  return readings.fit == Readings::Fit::Nothing ? "nothing" : "unsure";
}

// The first question of the list that the user must choose from.
std::string nearest(const ExplainedRun& run, std::string_view words) {
  const Readings readings = readings_for(run, words);
  return readings.fit == Readings::Fit::Unsure ? readings.all.at(0).text : "no list";
}

constexpr std::string_view kIsolatedLeader =
    "watch shelf --via n1 &\nsettle\npartition n1\nrun 3s\nput shelf 1 --via n2\nput door 2 --via "
    "n1 &\nrun 8s";
constexpr std::string_view kTwoErrors =
    "put a 1\nput a 2\ncompact 3\nget a --rev 2 &\nsettle\nput b 1 --lease ff &\nsettle\nget a";
constexpr std::string_view kTwoHolders =
    "lock job --ttl=5 --name p\nas c2: lock job --name q\npause p\nrun 10s";

// -- the list

TEST(OfferedQuestions, EachHasAnAnswerAndACommandThatAsksIt) {
  for (const std::string_view lines : {kIsolatedLeader, kTwoErrors, kTwoHolders}) {
    const ExplainedRun run(lines);
    std::set<std::string> commands;
    for (const OfferedQuestion& one : script::questions_of(run.interpreter)) {
      EXPECT_THAT(one.text, StartsWith("Why "));
      const std::string command = to_text(one.topic, run.timeline().world());
      // Any step has an answer, and each one costs a check of the run.
      if (holds_alternative<StepTopic>(one.topic) && one.claims.empty()) continue;
      if (!commands.insert(command).second) continue;
      EXPECT_TRUE(ask_why(run.timeline(), one.topic)) << one.text;
      EXPECT_EQ(readings_for(run, command).all.at(0).topic, one.topic) << command;
    }
    EXPECT_GT(commands.size(), 20U);
  }
}

TEST(OfferedQuestions, AnItemHasItsOwn) {
  const ExplainedRun run(
      "lease grant 60\nput k 1 --lease L1\nwatch k &\nsettle\nput k 2 --lease L1\nput j 1\ncrash "
      "n3\nsettle");
  for (const char* item : {"key k", "key j", "w1", "n1", "n2", "n3", "entry 6", "L1", "r2", "7"}) {
    const WhyTopic topic = parse_topic(run.indexed(), item).value();
    const auto questions = questions_about(run.indexed(), topic);
    ASSERT_FALSE(questions.empty()) << item;
    EXPECT_EQ(questions.front().topic, topic) << item;
    for (const Reading& one : questions) EXPECT_TRUE(ask_why(run.timeline(), one.topic)) << item;
  }
  EXPECT_TRUE(questions_about(run.indexed(), MemberStateTopic{9}).empty());
}

// -- the filter

TEST(Words, TheOneQuestionThatAccountsForThemIsAnswered) {
  const ExplainedRun run(kIsolatedLeader);
  EXPECT_EQ(answered(run, "why did my watch stop"), "Why was w1 canceled?");
  EXPECT_THAT(answered(run, "why did my put time out"), HasSubstr("put door 2"));
  EXPECT_THAT(answered(run, "Why has the leader changed?"), HasSubstr("replace n1"));
  EXPECT_THAT(answered(run, "the db size doesn’t shrink"), HasSubstr("backend file"));
  EXPECT_EQ(answered(run, "why is a node lagging"), "Why is n1 behind?");
}

TEST(Words, AWordThatIsLeftOverGivesAList) {
  const ExplainedRun run(kIsolatedLeader);
  EXPECT_THAT(nearest(run, "no notifications after a new leader was elected"), HasSubstr("w1"));
  EXPECT_EQ(nearest(run, "is n1 thrashing and lagging"), "Why is n1 behind?");
  for (const char* words : {"did the put of window time out", "did the get time out",
                            "did the TLS handshake fail", "did w2 stop"})
    EXPECT_EQ(answered(run, words), "unsure") << words;
}

TEST(Words, SeveralQuestionsThatAccountForThemGiveAList) {
  ExplainedRun run(kTwoErrors);
  EXPECT_THAT(run.run("why did the request fail"),
              AllOf(StartsWith("Which question do you mean? These words do not single out"),
                    HasSubstr("get a"), HasSubstr("put b")));
  EXPECT_THAT(run.run("why did the request fail --json"),
              AllOf(HasSubstr(R"("answer":"")"),
                    HasSubstr(R"("understood_as":"","other_readings":[{"question":"Why did)")));
}

TEST(Words, TheCallsOfASeriesAreOneQuestion) {
  const ExplainedRun run("repeat 5 put k% v --lease ff &\nsettle");
  EXPECT_THAT(answered(run, "why did my puts fail"), HasSubstr("put k"));
  EXPECT_THAT(answered(run, "why did the put of k2 fail"), HasSubstr("put k2"));
}

TEST(Words, ADenialMustBeTheQuestionsOwn) {
  const ExplainedRun run("lease grant 2\nlease grant 60\nrun 4s");
  EXPECT_EQ(answered(run, "my lease expired"), "Why did lease L1 expire?");
  EXPECT_EQ(answered(run, "my lease doesn't expire"), "Why does lease L2 still exist?");
  EXPECT_EQ(answered(run, "why did L2 expire"), "unsure");
  EXPECT_EQ(answered(run, "why did L1 not expire"), "unsure");
}

TEST(Words, AKeyMayBeACommonWordOrAPartOfAnother) {
  const ExplainedRun run("put a 1\nput /svc/api 1\nput /svc 1\ndel /svc/api");
  EXPECT_EQ(answered(run, "why is /svc/api gone"), "Why is there no key /svc/api?");
  EXPECT_EQ(answered(run, "why is the key a gone"), "unsure");
  EXPECT_EQ(answered(run, "why is /svc gone"), "unsure");
}

TEST(Words, MembersMustComeInTheQuestionsOrder) {
  const ExplainedRun run("partition n1\nrun 3s");
  const std::uint32_t winner = sim::leader_number(run.timeline().world());
  const std::uint32_t voter = 5 - winner;
  EXPECT_THAT(answered(run, text("why did n{} vote for n{}?", voter, winner)),
              HasSubstr(text("n{} votes for n{} in term 3", voter, winner)));
  EXPECT_EQ(answered(run, text("why did n{} vote for n{}?", winner, voter)), "unsure");
  EXPECT_EQ(answered(run, text("why did n{} win and not n{}?", winner, voter)),
            text("Why is n{} the leader, and not n{}?", winner, voter));
  EXPECT_EQ(answered(run, text("why did n{} step down", winner)), "unsure");
}

TEST(Words, APastedErrorFindsItsRequestAmongLaterOnes) {
  const ExplainedRun run(kTwoErrors);
  EXPECT_THAT(
      answered(run,
               "rpc error: code = OutOfRange desc = etcdserver: mvcc: required revision has "
               "been compacted"),
      HasSubstr("get a"));
  EXPECT_THAT(nearest(run, R"({"level":"warn","error":"etcdserver: requested lease not found"})"),
              HasSubstr("put b"));
}

TEST(Words, AnErrorThatTheClientHidesOrMakesIsFound) {
  const ExplainedRun token(
      "user add root:x\nuser grant-role root root\nauth enable\nput a 1 --user=root:x "
      "--keep-token\nrun 8s\nput b 2 --user=root:x --keep-token",
      "--auth-token-ttl 5");
  const ExplainedRun lease("lease grant 2\nrun 4s\nlease keep-alive L1 --once &\nsettle");
  EXPECT_THAT(answered(token, "invalid auth token"), HasSubstr("put b"));
  EXPECT_THAT(answered(lease, "etcdserver: requested lease not found"), HasSubstr("fail with"));
}

TEST(Words, ALockHasAQuestionForEachContenderAndOneForItsHolders) {
  const ExplainedRun run(kTwoHolders);
  EXPECT_EQ(answered(run, "why did two clients hold the lock"),
            "Why did two clients hold the lock job?");
  EXPECT_EQ(answered(run, "why did c1 lose the lock?"),
            "Why did c1's program p lose the lock job?");
  EXPECT_THAT(answered(run, "why did it take so long to get the lock"),
              HasSubstr("q have to wait"));
}

TEST(Words, AFieldOfAResponseHasAQuestion) {
  const ExplainedRun run("repeat 3 put k% v\nget k --prefix --limit 1");
  EXPECT_THAT(answered(run, "why is the count of the get 3"), HasSubstr("have count 3"));
}

TEST(Words, AHeaderThatIsAheadOfItsEventsHasAQuestion) {
  const ExplainedRun run("put k 1\nput other 1\nwatch k --rev 2 &\nrun 500ms");
  EXPECT_EQ(answered(run, "why has the response of my watch that header revision"),
            "Why did w1 get a batch that ends at revision 2, with the header revision 3?");
}

TEST(Words, AMemberThatStillCountsARemovedOneIsNotMistakenForThatOne) {
  ExplainedRun run("");
  run.run(
      "cluster 2 --preset v3.5.21\nsettle\nrun 6s\nmember remove n1 --endpoints=n1\nrun "
      "500ms\ncrash n2 keep all for 2s\nrun 10s");
  const Readings readings = readings_for(run, "why does n2 still think n1 is in the cluster");
  EXPECT_TRUE(readings.is_sure());
  EXPECT_EQ(readings.all.at(0).command, "why n1 in n2.voters");
}

TEST(Words, WithoutAFitTheConsoleOffersTheNotableQuestions) {
  ExplainedRun run("crash n3\nput k v");
  EXPECT_EQ(answered(run, "is the sky blue"), "nothing");
  EXPECT_EQ(answered(run, "did my watch stop"), "unsure") << "n3 has stopped, but it is no watch";
  EXPECT_THAT(run.error("why is the sky blue"), HasSubstr("Why is n3 down? why n3"));
}

TEST(Words, TheConsoleSaysHowItUnderstoodThem) {
  ExplainedRun run(kIsolatedLeader);
  EXPECT_THAT(run.run("why was a new leader elected"),
              StartsWith("Understood as `why leader`.\nWhy "));
  EXPECT_THAT(run.run("why did my watch stop --json"),
              HasSubstr(R"("understood_as":"why w1","other_readings":[)"));
  EXPECT_THAT(run.run("why w1"), Not(HasSubstr("Understood")));
  EXPECT_THAT(run.run("why 5 # a comment"), StartsWith("step 5: "));
  EXPECT_THAT(script::complete("why no ev", run.interpreter.names()).words, Contains("event"));
  EXPECT_THAT(script::complete("why not n1.app", run.interpreter.names()).words,
              Contains("applied"));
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
  EXPECT_THAT(run.run("why not n1.applied == n2.applied"), HasSubstr("n2's apply loop is paused"));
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
