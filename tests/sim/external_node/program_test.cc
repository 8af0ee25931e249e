// Tests members that are external programs: their input, the effect of their replies, and what survives a crash.
#include <array>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "sim/external_node/crash_cause.h"
#include "sim/external_node/reported_state.h"
#include "sim/external_node_interface.h"
#include "tests/sim/cluster.h"

namespace orrery::sim {
namespace {

using testing::get;
using testing::put;

WorldConfig of_programs(std::uint32_t members = 2) {
  WorldConfig config;
  config.members = members;
  config.program = "whoever";
  return config;
}

const server::ProgramState& state(const World& world, std::uint32_t no) {
  return *world.member(no).program();
}

// What waits there is answered with this line.
void say(World& world, std::uint32_t no, const std::string& line) {
  ASSERT_TRUE(world.perform(Reply{.member = no, .said = line}));
  EXPECT_EQ(event_queue_violations(world), std::vector<std::string>{});
}

// All that waits, with nothing to do about it.
void nod(World& world) {
  while (const std::uint32_t no = world.awaited_program()) say(world, no, "[]");
}

void step(World& world) {
  const auto next = world.next();
  ASSERT_TRUE(next);
  ASSERT_TRUE(world.perform(*next));
  EXPECT_EQ(event_queue_violations(world), std::vector<std::string>{});
}

World begun(const std::string& first) {
  World world(of_programs());
  say(world, 1, first);
  nod(world);
  return world;
}

TEST(ExternalNodeInterface, GetAStartEventAndTheSimulatorWaitsForTheirReply) {
  World world(of_programs(3));

  EXPECT_EQ(world.awaited_program(), 1U);
  EXPECT_FALSE(world.next());
  EXPECT_EQ(
      state(world, 2).next_event(),
      R"({"on": "start", "now": 0, "me": "n2", "members": ["n1", "n2", "n3"], "disk": {}, "protocol": 1})");
  nod(world);
  EXPECT_EQ(world.awaited_program(), 0U);
}

TEST(ExternalNodeInterface, SendMessagesOnlyAfterEarlierSavesAreOnDisk) {
  World world = begun(R"([{"save": {"term": 1}}, {"send": {"type": "hi"}, "to": "n2"}])");

  EXPECT_EQ(world.network().in_flight(), 0U);
  step(world);  // the disk
  EXPECT_EQ(*state(world, 1).disk.find("term"), "1");
  EXPECT_EQ(world.network().in_flight(), 1U);
  step(world);
  EXPECT_EQ(state(world, 2).next_event(),
            R"({"on": "message", "now": 1, "sender": "n1", "body": {"type":"hi"}})");
}

TEST(ExternalNodeInterface, LoseUnsyncedSavesInACrash) {
  const World world =
      begun(R"([{"save": {"a": 1}}, {"send": "x", "to": "n2"}, {"save": {"b": 2}}])");
  World none = world;
  World all = world;

  ASSERT_TRUE(none.perform(Crash{.member = 1, .survivors = {}}));
  ASSERT_TRUE(none.perform(Restart{.member = 1}));
  ASSERT_TRUE(all.perform(
      Crash{.member = 1, .survivors = {.writes = disk::KeepAll{}, .files = {}, .names = {}}}));
  ASSERT_TRUE(all.perform(Restart{.member = 1}));

  EXPECT_NE(state(none, 1).next_event().find(R"("disk": {})"), std::string::npos);
  EXPECT_NE(state(all, 1).next_event().find(R"("disk": {"a": 1})"), std::string::npos);
  EXPECT_EQ(all.network().in_flight(), 0U);
}

TEST(ExternalNodeInterface, CanRestartAndCancelTimers) {
  World world =
      begun(R"([{"set": "a", "ms": 50}, {"set": "b", "ms": [10, 20]}, {"set": "a", "ms": 5}])");

  step(world);
  EXPECT_EQ(state(world, 1).next_event(), R"({"on": "timer", "now": 5, "name": "a"})");
  say(world, 1, R"([{"set": "b", "ms": null}])");
  EXPECT_FALSE(world.next());
}

TEST(ExternalNodeInterface, ReportStateThatViewsAndInvariantsRead) {
  const World world = begun(
      R"([{"show": {"role": "leader", "term": 3, "vote": "n1", "log": [[1, "a"], [3, "b"]], "commit": 1}}])");

  const raft::Raft& raft = world.member(1).running().raft;
  EXPECT_TRUE(raft.is_leader());
  EXPECT_EQ(raft.term(), Term(3));
  EXPECT_EQ(raft.vote(), world.member(1).id());
  EXPECT_EQ(raft.log().last_index(), Index(2));
  EXPECT_EQ(raft.log().committed(), Index(1));
  EXPECT_EQ(raft.log().at(Index(2)).data.view(), "\"b\"");
}

TEST(ExternalNodeInterface, CanReportAnOverwrittenOrShortenedLog) {
  World world = begun(
      R"([{"show": {"log": [[1, 1], [1, 2], [1, 3]]}}, {"show": {"log": [[2, 9]], "from": 2}}])");

  EXPECT_EQ(world.member(1).running().raft.log().last_index(), Index(2));
  ASSERT_TRUE(world.perform(put("a", "1", 1, 1)));
  step(world);
  say(world, 1, R"([{"show": {"first": 2}}, {"show": {"log": [], "from": 2}}])");
  EXPECT_EQ(world.member(1).running().raft.log().last_index(), Index(1));
}

TEST(ExternalNodeInterface, GetASeedThatDependsOnTheMemberAndTheStartButIsNoPartOfTheWorld) {
  World world = begun("[]");
  const std::uint32_t first = start_seed(world, 1);

  EXPECT_TRUE(wire_event(world, 1, 0).ends_with(R"("seed": )" + std::to_string(first) + "}"));
  EXPECT_TRUE(wire_event(world, 1, 0, true).ends_with(R"(, "trace": true})"));
  EXPECT_EQ(state(world, 1).events[0].find("seed"), std::string::npos);
  EXPECT_NE(start_seed(world, 2), first);
  ASSERT_TRUE(world.perform(Crash{.member = 1, .survivors = {}}));
  ASSERT_TRUE(world.perform(Restart{.member = 1}));
  EXPECT_NE(start_seed(world, 1), first);
}

TEST(ExternalNodeInterface, MayReportExtraStateFieldsAndATrace) {
  const World world = begun(R"([{"show": {"term": 2, "nextIndex": {"n2": 1}}}, {"trace": {}}])");

  ASSERT_TRUE(world.member(1).up());
  EXPECT_EQ(world.member(1).running().raft.term(), Term(2));
}

TEST(ExternalNodeInterface, CanFailWithAMessageAndALine) {
  const World world = begun(R"([{"fail": "deadlock", "at": "raft.go:52"}])");

  EXPECT_EQ(world.member(1).panic_text(), "n1 fails at raft.go:52: deadlock");
}

TEST(ExternalNodeInterface, ReplaceAStaleLogWithASnapshotOfAnotherTerm) {
  const auto after = [](const std::string& term) {
    return begun(R"([{"show": {"log": [[1, 1], [1, 2], [1, 3]]}},)"
                 R"({"show": {"first": 3, "snapshot_term": )" +
                 term + "}}]");
  };
  const World stale = after("4");
  const World matching = after("1");

  EXPECT_EQ(stale.member(1).running().raft.log().term_or_zero(Index(2)), Term(4));
  EXPECT_EQ(stale.member(1).running().raft.log().last_index(), Index(2));
  EXPECT_EQ(matching.member(1).running().raft.log().last_index(), Index(3));
}

TEST(ExternalNodeInterface, HaveAppliedAllThatTheyCompacted) {
  const World world = begun(R"([{"apply": 1}, {"apply": 2},)"
                            R"({"show": {"log": [[1, 1], [1, 2]], "commit": 2, "first": 3}}])");

  EXPECT_EQ(external_node::applied_index(world.member(1)), Index(2));
}

TEST(CrashCause, IsTheExceptionAndItsLineWhereverTheLanguagePrintsThem) {
  const std::string stack(2'000, '\n');
  const std::array<std::pair<std::string, const char*>, 6> crashes{{
      {"log\nTraceback (most recent call last):\n  File \"/a/node.py\", line 9, in <module>\n"
       "    f()\n  File \"/usr/lib/python3.11/json.py\", line 3, in f\n    g()\nKeyError: 'x'\n",
       "KeyError: 'x' (node.py:9)"},
      {"panic: index out of range\n\ngoroutine 1 [running]:\n\t/go/src/runtime/panic.go:1 +0x1\n"
       "\t/a/raft.go:52 +0x1d\n" +
           stack + "exit",
       "panic: index out of range (raft.go:52)"},
      {"Exception in thread \"main\" Oops\n\tat Node.main(Node.java:7)\n",
       "Exception in thread \"main\" Oops (Node.java:7)"},
      {"thread 'main' panicked at node.rs:8:5:\nno term\nnote: run with", "no term (node.rs:8)"},
      {"/a/node.js:3\n x\nTypeError: no\n    at f (/a/node.js:3:9)\nNode.js v20\n",
       "TypeError: no (node.js:3)"},
      {"one\ntwo\n", "two"},
  }};
  for (const auto& [output, cause] : crashes) EXPECT_EQ(external_node::crash_cause(output), cause);
}

TEST(ExternalNodeInterface, AnswerClientsOrRedirectThem) {
  World world = begun("[]");

  ASSERT_TRUE(world.perform(put("a", "1")));
  step(world);
  EXPECT_EQ(state(world, 1).next_event(),
            R"({"on": "ask", "now": 0, "id": "c1.1", "op": "put", "key": "a", "value": "1"})");
  say(world, 1, R"([{"refuse": "c1.1", "why": "n2 leads", "ask": "n2"}])");
  step(world);  // the client hears it, and asks there
  step(world);
  say(world, 2, R"([{"answer": "c1.1"}])");
  step(world);

  const client::Call& call = *(*world.clients().find(1))->calls().find(1);
  ASSERT_TRUE(call.answer);
  EXPECT_FALSE(call.answer->error);
  EXPECT_EQ(call.via, 2U);
}

TEST(ExternalNodeInterface, StopWithAnExplanationOnAMalformedReply) {
  constexpr std::array<std::pair<const char*, const char*>, 12> kInvalidLines{{
      {"became leader",
       "n1 answered event 1 with \"became leader\", which is not a JSON array. Print debugging "
       "output to standard error, not standard output"},
      {R"([{"sned": 1, "to": "n2"}])",
       "n1, event 1: the program's reply asks the simulator for the unknown operation `sned`; did "
       "you "
       "mean `send`?"},
      {R"([{"send": 1, "too": "n2"}])",
       "n1, event 1: `send` has no field `too`; did you mean `to`?"},
      {R"([{"send": 1}])",
       "n1, event 1: `send` needs the field `to`, which names the member that receives the "
       "message"},
      {R"([{"send": 1, "to": "n3"}])",
       "n1, event 1: `to` is \"n3\", but must be the name of a member: \"n1\" to \"n2\""},
      {R"([{"set": "a", "ms": [300, 150]}])",
       "n1, event 1: `ms` is [300,150], but a range must be two numbers with the smaller one "
       "first, such as [150, 300]"},
      {R"([{"set": "a", "ms": -1}])",
       "n1, event 1: `ms` is -1, but must be a number of milliseconds, a range such as [150, 300], "
       "or null to cancel the timer"},
      {R"([{"show": {"role": "Leader"}}])",
       "n1, event 1: there is no role `Leader`; did you mean `leader`?"},
      {R"([{"apply": 1, "value": 1}, {"apply": 3, "value": 1}])",
       "n1, event 1: the program applies entry 3 after entry 1, but entries must be applied in "
       "order; expected entry 2"},
      {R"([{"answer": "7"}])",
       "n1, event 1: no client request has the ID \"7\"; expected the `id` field of an `ask` "
       "event"},
      {R"([{"protocol": 2}])",
       "n1, event 1: the program uses version 2 of the node protocol, but this Orrery supports "
       "only version 1"},
      {R"([7])",
       "n1, event 1: the program's reply contains 7, but each element of a reply (an effect) must "
       "be a JSON "
       "object such as {\"note\": \"hello\"}"},
  }};
  for (const auto& [line, sentence] : kInvalidLines) {
    World world(of_programs());
    say(world, 1, line);
    EXPECT_EQ(world.member(1).status(), server::Status::Panicked) << line;
    EXPECT_EQ(world.member(1).panic_text(), sentence);
    ASSERT_TRUE(world.perform(Restart{.member = 1}));
  }
}

TEST(ExternalNodeInterface, ReceiveMessagesSentBeforeTheirCrash) {
  World world = begun(R"([{"send": "x", "to": "n2"}])");

  ASSERT_TRUE(world.perform(Crash{.member = 2, .survivors = {}}));
  ASSERT_TRUE(world.perform(Restart{.member = 2}));
  say(world, 2, "[]");
  step(world);

  EXPECT_TRUE(state(world, 2).awaits_answer());
}

TEST(ExternalNodeInterface, RepliesRoundTripThroughText) {
  const std::array<Reply, 3> replies{
      Reply{.member = 2, .said = R"([{"note": "a  b"}])"},
      Reply{.member = 1, .said = "[]", .trouble = "", .beside = "a\n\"b\"\n"},
      Reply{.member = 1, .said = "", .trouble = "n1 ended in event 2"}};
  for (const Reply& reply : replies) {
    const auto read = parse_action(to_text(Action(reply)));
    ASSERT_TRUE(read) << read.error().detail;
    EXPECT_EQ(*read, Action(reply));
  }
  for (const char* invalid : {"reply", "reply n1", "reply x []", "reply n1 {", "reply n1 7"}) {
    EXPECT_FALSE(parse_action(invalid)) << invalid;
  }
}

}  // namespace
}  // namespace orrery::sim
