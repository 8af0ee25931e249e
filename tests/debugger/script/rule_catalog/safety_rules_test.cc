// Plays every safety rule's counterexample with the rule off and on, and tests the commands that switch rules.
#include <algorithm>
#include <cstdlib>
#include <set>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/assert.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "platform/files.h"
#include "script/rule_catalog/rule_catalog.h"
#include "script/runs/run_file.h"
#include "search/fuzz/fuzzer.h"
#include "search/fuzz/script_writer.h"
#include "sim/invariants/run_invariants.h"
#include "source_dir.h"
#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::rule_catalog {
namespace {

using script::TestConsole;
using testing::HasSubstr;

std::string in_source_tree(std::string_view path) {
  return text("{}/{}", ORRERY_SOURCE_DIR, path);
}

std::vector<std::string> rule_names() {
  std::vector<std::string> out;
  for (const server::SafetyRuleRow& row : server::safety_rule_table()) out.emplace_back(row.name);
  return out;
}

SafetyRule named(std::string_view name) {
  return server::parse_safety_rule(name).value();
}

// TestConsole::run takes commands only.
TestConsole played(const std::string& script) {
  TestConsole console;
  for (const std::string_view line : lines_in(script)) {
    if (!line.starts_with('#')) console.run(line);
  }
  return console;
}

class Counterexample : public testing::TestWithParam<std::string> {
 protected:
  static SafetyRule rule() { return named(GetParam()); }
};

TEST_P(Counterexample, ViolatesTheInvariantWhenItsSafetyRuleIsOff) {
  TestConsole console = played(counterexample_of(rule(), RuleState::Off));

  SafetyRuleSet only;
  only.set(rule(), true);
  EXPECT_EQ(console.interpreter.world().ever_omitted_rules(), only);
  console.run(text("expect violations(\"{}\") > 0", server::row_of(rule()).invariant));
}

// Some invariants are checked only in a settled cluster, so the faults are ended first.
TEST_P(Counterexample, ViolatesNoInvariantWhenItsSafetyRuleIsOn) {
  TestConsole console = played(counterexample_of(rule(), RuleState::On));

  console.run("heal\nrelease");
  for (std::uint32_t no = 1; no <= console.interpreter.world().member_count(); ++no) {
    if (!console.interpreter.world().member(no).up()) console.run(text("restart n{}", no));
  }
  console.run("run 3s\nsettle election\nexpect violations == 0");
  EXPECT_TRUE(console.interpreter.world().ever_omitted_rules().empty());
  EXPECT_EQ(invariants::stability_violations(console.interpreter.world()), Violations{});
}

TEST_P(Counterexample, IsAShortScriptOfNumberedStepsThatEndsByExpectingTheViolation) {
  const std::string script = counterexample_of(rule());
  const auto lines = lines_in(script);
  const std::vector<StoryStep> story = story_of(rule());

  ASSERT_GE(story.size(), 2U);
  EXPECT_LE(lines.size(), 25U);
  EXPECT_EQ(story.back().last_line, lines.size());
  EXPECT_THAT(script, testing::Not(HasSubstr(text("# {}. ", story.size() + 2))));
  EXPECT_EQ(lines.back(), text("expect violations(\"{}\") > 0", server::row_of(rule()).invariant));
}

TEST_P(Counterexample, ItsSafetyRuleMapsToSourceLinesThatCheckARule) {
  const std::vector<RuleLocation> locations = source_lines_of(rule());

  ASSERT_FALSE(locations.empty());
  for (const RuleLocation& where : locations) {
    const std::string source = platform::read_file(in_source_tree(where.file)).value();
    EXPECT_THAT(std::string(lines_in(source).at(where.line - 1)), HasSubstr("SafetyRule::"));
  }
}

INSTANTIATE_TEST_SUITE_P(SafetyRules, Counterexample, testing::ValuesIn(rule_names()),
                         [](const auto& one) { return one.param; });

TEST(SafetyRules, RulesAndCounterexampleScriptsCorrespondOneToOne) {
  std::multiset<std::string> expected;
  for (const std::string& name : rule_names()) expected.insert(name + ".crank");
  const auto found = platform::names_in(in_source_tree(kCounterexampleFolder));

  EXPECT_EQ(std::multiset<std::string>(found.begin(), found.end()), expected);
}

TEST(SafetyRules, PageInTheDocsMatchesTheCatalog) {
  const std::string page = in_source_tree("docs/reference/safety-rules.md");
  if (std::getenv("ORRERY_REWRITE") != nullptr) {
    ASSERT_TRUE(platform::write_file(page, rules_page()));
  }

  EXPECT_EQ(platform::read_file(page).value_or(""), rules_page())
      << "rewrite with ORRERY_REWRITE=1";
}

TEST(SafetyRules, Figure8LosesACommittedEntryWhenTheCommitOwnTermRuleIsOff) {
  TestConsole console = played(counterexample_of(named("commit_own_term")));

  console.run("expect n5.log_term(7) == 3 and n5.commit >= 7 and not n5.exists(\"x\")");
  console.run("last-change n1.status\nback\nexpect n1.log_term(7) == 2 and n1.commit == 7");
  console.run("expect n1.exists(\"x\")");
}

TEST(SafetyRules, ARuleCanBeOffOnOneMemberAndStaysOffAcrossRestarts) {
  TestConsole console;
  console.run("cluster 3 --without skip_applied_entries@n2\nput x 1\nrun 200ms");

  console.run("crash n2\ncrash n3\nrestart n2\nrestart n3\nsettle election");

  console.run("expect n1.rev == 2 and n2.rev == 3 and n3.rev == 2");
}

TEST(SafetyRules, SwitchingARuleOffUnblocksAReadThatWasWaitingBecauseOfIt) {
  TestConsole console;
  console.run("cluster 3 --seed 2\nsettle\nhold n2 apply\nput x 1\nget x --endpoints=n2 &");
  console.run("run 50ms\nexpect c1.calls == 1");

  console.run("rule read_waits_for_apply off n2");

  EXPECT_THAT(sim::event_queue_violations(console.interpreter.world()), testing::IsEmpty());
  console.run("run 1ms\nexpect c1.calls == 0");
}

TEST(SafetyRules, ARuleSwitchedBackOnIsEnforcedAgain) {
  TestConsole console;
  console.run("cluster 3 --seed 2 --without commit_quorum\nsettle\nrule commit_quorum on");

  console.run("partition n1\nput x 1 &\nrun 100ms\nexpect n1.commit < n1.last");
}

TEST(SafetyRules, WithApplyOnlyCommittedOffUncommittedEntriesAreAppliedButNotCompacted) {
  TestConsole console;
  console.run("cluster 3 --seed 2 --snapshot-count 4 --snapshot-catchup-entries 1\nsettle");
  console.run("rule apply_only_committed off n1\nhold n2->n1\nhold n3->n1");

  console.run("repeat 12 put x % &\nrun 50ms");

  console.run("expect n1.applied > n1.commit and n1.first <= n1.commit + 1");
  console.run("release\nrun 50ms\nshow story 100\nexpect n1.status == up");
}

// A proposal without entries fails an assertion in the leader.
void deliver_empty_proposal(sim::World& world) {
  raftpb::Message proposal;
  proposal.type = raftpb::MessageType::Prop;
  proposal.from = NodeId(7);
  proposal.to = world.member(1).id();
  ASSERT_TRUE(world.perform(
      sim::Arrive{.sender = proposal.from, .payload = CopyOnWrite<server::Payload>(proposal)}));
  for (int i = 0; i < 50 && world.member(1).up(); ++i) ASSERT_TRUE(world.perform(*world.next()));
}

TEST(SafetyRules, OnceARuleWasOffAFailedAssertionPanicsTheMemberInsteadOfTheSimulator) {
  sim::WorldConfig config;
  config.members = 1;
  config.settings.members.others_outside = true;
  sim::World default_world(config);
  while (!default_world.member(1).running().raft.is_leader())
    ASSERT_TRUE(default_world.perform(*default_world.next()));
  sim::World omitting = default_world;
  ASSERT_TRUE(omitting.perform(sim::SetRule{.rule = named("persist_vote")}));

  deliver_empty_proposal(omitting);

  EXPECT_EQ(omitting.member(1).panic_text(), "assertion failed: a proposal has an entry");
  EXPECT_THROW(deliver_empty_proposal(default_world), ContractViolation);
}

TEST(SafetyRules, DisabledRulesAreSavedWithARunAndReplayed) {
  TestConsole console;
  console.run("cluster 3 --without persist_vote,persist_term@n3 --max-append-entries 2\nsettle");
  console.run("rule commit_quorum off n2\nrule persist_vote on\nput x 1");

  const auto saved = script::read_run("t", to_text(script::record(console.interpreter.timeline())));
  ASSERT_TRUE(saved) << saved.error().detail;
  const auto replayed = script::replay("t", *saved);

  ASSERT_TRUE(replayed) << replayed.error().detail;
  EXPECT_EQ(replayed->world().digest(), console.interpreter.world().digest());
  EXPECT_TRUE(replayed->world().member(2).plan().omitted_rules.has(named("commit_quorum")));
  EXPECT_TRUE(replayed->world().member(3).plan().omitted_rules.has(named("persist_term")));
  EXPECT_FALSE(replayed->world().member(3).plan().omitted_rules.has(named("persist_vote")));
}

TEST(SafetyRules, ANewMemberHasOnlyThoseRulesOffThatAreOffOnAllOthers) {
  TestConsole console;
  console.run("cluster 3 --without persist_vote,persist_term@n1\nrun 7s");

  console.run("member add n4 --learner --peer-urls=http://127.0.0.1:42380\njoin n4");

  const SafetyRuleSet omitted = console.interpreter.world().member(4).plan().omitted_rules;
  EXPECT_EQ(server::omitted_rules_text({&omitted, 1}), "persist_vote");
}

TEST(SafetyRules, TheWhyCommandReportsThatARuleIsOff) {
  TestConsole console;
  console.run("cluster 3 --without election_quorum\ncampaign n1\nuntil n1.role == leader");

  EXPECT_THAT(console.run("why"), HasSubstr("the rule is off"));
}

TEST(SafetyRules, AnInvalidRuleNameMemberOrOptionGetsAnExplanatoryError) {
  TestConsole console;

  EXPECT_THAT(console.error("cluster 3 --without comit_quorum"),
              HasSubstr("did you mean commit_quorum?"));
  EXPECT_THAT(console.error("cluster 3 --without commit_quorum@n4"), HasSubstr("n1 to n3"));
  EXPECT_THAT(console.error("cluster 3 --without commit_quorum@"), HasSubstr("n1 to n3"));
  EXPECT_THAT(console.error("cluster 3 --without commit_quorum --program true"),
              HasSubstr("built-in etcd"));
  EXPECT_THAT(console.error("rule nothing off"), HasSubstr("no safety rule"));
  EXPECT_THAT(console.error("rule commit_quorum off n7"), HasSubstr("n7"));
  EXPECT_EQ(console.notes("rule commit_quorum on"), "commit_quorum is already on\n");
  EXPECT_FALSE(sim::parse_action("rule commit_quorum maybe"));
}

TEST(SafetyRules, TheFuzzerProducesACounterexampleScriptWhenARuleIsOff) {
  fuzz::FuzzOptions options;
  options.without = "skip_applied_entries";

  const auto find = fuzz::search_seed(options, 1).value().find;

  ASSERT_TRUE(find);
  EXPECT_THAT(fuzz::write_script(*find).script, HasSubstr("--without skip_applied_entries"));
}

}  // namespace
}  // namespace orrery::rule_catalog
