// Tests the grammar of `why THING`, and that any topic can be asked at any step.
#include "tests/debugger/why/question/asked_run.h"

namespace orrery::explain::testing {
namespace {

constexpr std::string_view kThings = "lease grant 60\nwatch k --name mine &\nput k v\nsettle";

TEST(TopicText, EachFormIsParsedAndWrittenBackInAFormThatMeansTheSame) {
  const AskedRun run(kThings);
  const std::vector<std::pair<std::string, std::string>> forms{
      {"12", "12"},
      {"n2", "n2"},
      {"member n2", "n2"},
      {"not n2", "not n2"},
      {"leader", "leader"},
      {"no leader", "no leader"},
      {"no election", "no election"},
      {"still leader", "no election"},
      {"still n1", "still n1"},
      {"size on leader", "size on n1"},
      {"no key k", "no key k"},
      {"still L1", "still L1"},
      {"slow r1", "slow request c1:1"},
      {"not mine", "no event mine"},
      {"no event for k", "no event mine for k"},
      {"no prev-kv", "no prev-kv mine"},
      {R"(key "\u202e\n")", R"(key "\xe2\x80\xae\x0a")"},
      {"election 2", "election 2"},
      {"extra-event for k", "extra-event mine for k"},
      {"repeated-event", "repeated-event mine"},
      {"late-event mine", "late-event mine"},
      {"allowed r1", "allowed c1:1"},
      {"holders", "holders"},
      {"key k on n2", "key k on n2"},
      {"key n2", "key n2"},
      {"key 'a b'", "key \"a b\""},
      {R"(key "\xff\"")", R"(key "\xff\x22")"},
      {"no commit", "no entry"},
      {"entry 5 n3", "entry 5 on n3"},
      {"size n2", "size on n2"},
      {"lease ff", "lease ff"},
      {"mine", "watch mine"},
      {"no event", "no event mine"},
      {"violation StateEq", "violation StateEq"},
      {"r1", "request c1:1"},
      {"panic", "panic"}};
  for (const auto& [typed, written] : forms) {
    EXPECT_TRUE(is_topic(run.timeline(), typed)) << typed;
    const auto topic = parse_topic(run.indexed(), typed);
    ASSERT_TRUE(topic) << typed << ": " << topic.error().detail;
    EXPECT_EQ(to_text(*topic, run.world()), written);
    EXPECT_EQ(parse_topic(run.indexed(), written).value(), *topic) << written;
  }
  for (const char* action :
       {"n1 apply", "deliver n1->n2 append#3", "crash n2", "nonsense", "watch stopped",
        "key disappeared", "leader changed", "no event was sent"})
    EXPECT_FALSE(is_topic(run.timeline(), action)) << action;
}

TEST(TopicText, AnErrorSaysWhatWouldBeRight) {
  const AskedRun run(kThings);
  const std::vector<std::pair<std::string, std::string>> errors{
      {"key", "expected `why key KEY [on MEMBER]`"},
      {"key a b", "found \"a b\" after key"},
      {"key 'a", "is not closed"},
      {"entry x", "expected `why entry [INDEX]"},
      {"entry -1", "expected `why entry"},
      {"entry 9999", "no running member has a log entry 9999"},
      {"n9", "the members are n1 to n3"},
      {"n0", "the first one is n1"},
      {"r99", "the requests up to this step are r1 to r"},
      {"w7", "there is no watch"},
      {"lock", "there is no lock or contender"},
      {"L2", "the last one granted is L1"},
      {"lease zz", "such as L1"},
      {"lease ff", "there is no lease ff"},
      {"not", "expected a step number, a request (r12)"},
      {"panic", "no member has panicked"},
      {"99999999", "from 1 to"},
      {"request c7:1", "c7 has made no call 1"},
      {"watch c1:9:1", "no such watch"},
      {"size 3", "expected `why size"}};
  for (const auto& [typed, expected] : errors) {
    const auto question = run.try_ask(typed);
    ASSERT_FALSE(question) << typed;
    EXPECT_THAT(question.error().detail, HasSubstr(expected));
  }
}

// Half-done states are where a lookup finds nothing: a member that is down, a lease that only one member has.
TEST(TopicText, EveryTopicHasAnAnswerOrAnErrorAtAnyStepOfARunWithFaults) {
  AskedRun run(
      "lease grant 2\nwatch k --via n3 --name w1 &\nput k v --lease L1\ncrash n3\nrepeat 6 put k% "
      "v\n"
      "restart n3\nrun 300ms\ncompact 5\npartition n1\nput k w --via n1 &\nrun 3s\nheal\ncrash n2\n"
      "wipe n3\nrun 2s\ncrash n1\nrestart n1\nrestart n2\nrun 5s",
      "3 --snapshot-count 5 --snapshot-catchup-entries 2");
  const std::size_t length = run.timeline().position();
  const std::size_t stride = std::getenv("ORRERY_LONG") != nullptr ? 13 : 151;
  for (std::size_t position = 0; position <= length; position += stride) {
    run.play(text("jump {}", position));
    for (const char* words : {"",
                              "request",
                              "w1",
                              "L1",
                              "key k",
                              "key k on n3",
                              "entry",
                              "entry 9 on n3",
                              "n1",
                              "n3",
                              "leader",
                              "election 3",
                              "not n2",
                              "compaction",
                              "snapshot",
                              "size",
                              "panic",
                              "no event",
                              "no event for k1",
                              "no prev-kv",
                              "slow",
                              "no election",
                              "no leader",
                              "no key k",
                              "still key k",
                              "no L1"}) {
      SCOPED_TRACE(text("why {} at step {}", words, position));
      if (const auto question = run.try_ask(words)) run.checked(words, *question);
    }
  }
}

}  // namespace
}  // namespace orrery::explain::testing
