// Tests Why? on members that are external programs.
#include "base/json.h"
#include "base/text.h"
#include "tests/debugger/why/explained_run.h"

namespace orrery::explain::testing {
namespace {

// n1 and, later, n3 ask n2 for its vote in term 1. n2 votes once, but does not save its vote.
std::string forgetful_reply(const server::ProgramState& program, std::uint32_t member) {
  const Json event = parse_json(program.next_event());
  const std::string on = json_string_field(event, "on");
  if (on == "start") {
    return member == 2 ? "[]" : text(R"([{{"set":"election","ms":{}}}])", member == 1 ? 5 : 50);
  }
  if (on == "timer") {
    return text(R"([{{"show":{{"role":"candidate","term":1,"vote":"n{}"}}}},)"
                R"({{"send":{{"type":"RequestVote"}},"to":"n2"}}])",
                member);
  }
  if (member != 2) return R"([{"show":{"role":"leader"}}])";
  const bool has_voted = program.answers.size() > 1;
  const std::string sender = json_string_field(event, "sender");
  return has_voted
             ? "[]"
             : text(
                   R"([{{"show":{{"term":1,"vote":"{0}"}}}},{{"send":{{"type":"Vote"}},"to":"{0}"}}])",
                   sender);
}

Result<sim::Reply> forgetful_program(const sim::World& world, std::uint32_t member) {
  return sim::Reply{.member = member,
                    .said = forgetful_reply(*world.member(member).program(), member)};
}

const sim::ExternalNodeInterface kForgetful{.answer = forgetful_program};

script::TestConsole two_leaders() {
  sim::WorldConfig config;
  config.program = "forgetful";
  script::TestConsole console;
  console.interpreter.set_programs(kForgetful);
  console.interpreter.adopt(sim::Timeline(config));
  console.run("run 20ms\ncut n1->n3\nrun 1ms\ncrash n2\nrestart n2\nrun 100ms");
  return console;
}

TEST(OwnRaft, TwoLeadersAreTracedToBothVotesAndTheCrashBetweenThem) {
  const std::string answer = two_leaders().run("why violation --details");

  EXPECT_THAT(
      answer,
      ::testing::ContainsRegex(
          "n2 votes for n1 in term 1.*n2 crashes.*Tested. Without the crash of n2, "
          "no term has two leaders"
          ".*n2 restarts.*n2 votes for n3 in term 1.*Not a cause: the cut link from n1 to n3"));
}

TEST(OwnRaft, AHandlerIsAFactWithOperands) {
  const sim::Timeline run = two_leaders().interpreter.timeline();

  const std::vector<WhyLink> links = ask_why(run, ViolationTopic{}).value().found.links;

  const auto second = std::ranges::find(links, "own-second-vote",
                                        [](const WhyLink& one) { return one.fact.id.kind; });
  ASSERT_NE(second, links.end());
  EXPECT_EQ(second->fact.at, server::member_address(2));
  EXPECT_EQ(second->fact.to, server::member_address(3));
  EXPECT_EQ(second->fact.operands, (narration::Operands{{"term", 1}, {"first", 1}}));
  EXPECT_EQ(second->fact.time, sim::Timeline(run).world_at(second->step).now());
}

TEST(OwnRaft, WithoutTheProgramNothingIsMarkedAsTested) {
  const sim::Timeline run = two_leaders().interpreter.timeline();

  const WhyAnswer answer = answer_why(run, ask_why(run, ViolationTopic{}).value());

  EXPECT_TRUE(std::ranges::none_of(answer.links, &WhyLink::is_tested));
  EXPECT_THAT(answer.notes, ElementsAre(HasSubstr("were not tested")));
}

TEST(OwnRaft, WithoutAsksTheProgramsForTheirNewReplies) {
  script::TestConsole console = two_leaders();
  const sim::Timeline& run = console.interpreter.timeline();
  std::size_t crash = run.position();
  while (!holds_alternative<sim::Crash>(run.action_before(crash))) --crash;

  console.run(text("without {}\nexpect n1.role == leader and n3.role == candidate", crash));
}

}  // namespace
}  // namespace orrery::explain::testing
