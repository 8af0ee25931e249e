// Tests the embedded sources and the console commands of the Source layout.
#include <algorithm>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "base/safety_rules.h"
#include "base/text.h"
#include "compat/safety_rule_table.h"
#include "debugger/lines/execution_counts.h"
#include "debugger/lines/step_trace.h"
#include "debugger/source/embedded_sources.h"
#include "debugger/source/source_lookup.h"
#include "platform/files.h"
#include "script/console/debugger/counterexample_run.h"
#include "session/file_session.h"
#include "source_dir.h"
#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::script {
namespace {

// Lines are looked up by their text, so that edits to the files do not break the tests.
std::string line_with(std::string_view file, std::string_view needle) {
  const debugger::SourceFile& found = *debugger::find_place(file)->file;
  for (unsigned line = 1; line <= found.line_count(); ++line) {
    if (has(std::string(found.line(line)), needle)) return text("{}:{}", file, line);
  }
  ADD_FAILURE() << file << " has no line with " << needle;
  return {};
}

std::string commit_rule_line() {
  return line_with("replication.cc", "SafetyRule::CommitOwnTerm");
}

std::vector<std::size_t> line_stops(TestConsole& console, const std::string& command) {
  std::vector<std::size_t> stops;
  for (console.run(command); console.interpreter.break_met(); console.run(command)) {
    stops.push_back(console.interpreter.timeline().position());
  }
  return stops;
}

TEST(EmbeddedSources, AreTheFilesThatWereCompiled) {
  ASSERT_GT(debugger::embedded_sources().size(), 80U);
  for (const debugger::EmbeddedSource& one : debugger::embedded_sources()) {
    EXPECT_EQ(platform::read_file(text("{}/{}", ORRERY_SOURCE_DIR, one.path)), one.text)
        << one.path;
  }
}

TEST(EmbeddedSources, EachTracedFileOfAMemberNamesItsCounterpartInEtcd) {
  for (const debugger::EmbeddedSource& one : debugger::embedded_sources()) {
    const debugger::SourceFile& file = *debugger::source_file(one.path);
    if (!one.path.starts_with("core/cluster/") || file.guards().empty() || one.path.ends_with(".h"))
      continue;
    EXPECT_NE(file.counterpart(1), "") << one.path << " or its header needs a `from:` line";
  }
  EXPECT_TRUE(has(debugger::find_place("replication.cc")->file->counterpart(1), "maybeCommit"));
}

TEST(EmbeddedSources, EachTracedLineCanBeNamedInABreakpoint) {
  for (const debugger::EmbeddedSource& one : debugger::embedded_sources()) {
    for (const debugger::SourceSite& site : debugger::source_file(one.path)->guards()) {
      EXPECT_EQ(debugger::find_site(to_text(site)), site) << to_text(site);
    }
  }
}

TEST(EmbeddedSources, EveryLineThatARunRecordsCanHaveABreakpoint) {
  TestConsole console = elected();
  console.run(
      "watch a --prefix &\nput a 1\nget a\nlease grant 2\nuser add root:pw\ncrash n2\ndel a\n"
      "compact 2\nrestart n2\ndefrag\nrun 3s");
  const sim::Timeline& timeline = console.interpreter.timeline();
  sim::World world = console.interpreter.world_at(0);
  for (std::size_t at = 1; at <= timeline.position(); ++at) {
    const debugger::StepTrace trace = debugger::trace_step(world, timeline.action_before(at));
    ASSERT_TRUE(work_line(trace)) << sim::to_text(timeline.action_before(at));
    for (const GuardRecord& one : trace.guards) {
      const debugger::SourceFile* file = debugger::source_file(one.file);
      ASSERT_TRUE(file != nullptr && file->guard_at(one.line) != nullptr)
          << one.file << ":" << one.line;
    }
    for (const probes::ProbeEvent& event : trace.recording.events) {
      if (!event.begins_line()) continue;
      const char* path = trace.recording.calls[event.call].file;
      ASSERT_TRUE(debugger::source_file(path)->site_at(event.detail))
          << path << ":" << event.detail;
    }
    ASSERT_TRUE(world.perform(timeline.action_before(at)));
  }
}

TEST(LineBreakpoint, StopsWhereTheLeaderCommitsLiveReplayedAndInReverse) {
  TestConsole console = elected();
  const std::size_t start = console.interpreter.timeline().position();
  console.run("break " + commit_rule_line() + " true");
  std::vector<std::size_t> live;
  for (const char* write : {"put a 1 &", "put b 1 &", "del a &"}) {
    console.run(write);
    for (const std::size_t stop : line_stops(console, "continue within 3s")) live.push_back(stop);
  }
  ASSERT_EQ(live.size(), 3U);
  for (const std::size_t stop : live) {
    const std::uint32_t no =
        debugger::acting_member(console.interpreter.timeline().action_before(stop));
    const auto committed = [&](std::size_t at) {
      return console.interpreter.world_at(at).member(no).running().raft.log().committed();
    };
    EXPECT_GT(committed(stop), committed(stop - 1));
  }
  std::vector<std::size_t> reversed = line_stops(console, "reverse-continue");
  std::erase_if(reversed, [&](std::size_t stop) { return stop <= start; });
  EXPECT_EQ(std::vector(reversed.rbegin(), reversed.rend()), live);
  console.run(text("jump {}", start));
  EXPECT_EQ(line_stops(console, "continue within 1s"), live);
}

TEST(LineBreakpoint, DoesNotChangeTheSimulatedState) {
  TestConsole plain = elected();
  TestConsole traced = elected();
  traced.run("break " + commit_rule_line() + " false\nsource");
  for (TestConsole* one : {&plain, &traced}) one->run("put a 1\nrun 1s");
  EXPECT_EQ(traced.interpreter.world().digest(), plain.interpreter.world().digest());
}

TEST(LineBreakpoint, OnOneMemberIgnoresTheOthersAndReplacesTheOneOnItsLine) {
  TestConsole console = elected();
  const std::string line = line_with("raft_lane.cc", "const wal::Next next = write_to_wal(");
  console.run("break " + line + "\nbreak " + line + " on n2\nput a 1 &");
  ASSERT_EQ(console.interpreter.breakpoints().size(), 1U);
  const std::vector<std::size_t> stops = line_stops(console, "continue within 1s");
  ASSERT_FALSE(stops.empty());
  for (const std::size_t stop : stops) {
    EXPECT_EQ(sim::to_text(console.interpreter.timeline().action_before(stop)), "run n2 raft");
    EXPECT_EQ(server::position_of(console.interpreter.world_at(stop - 1).member(2),
                                  {.kind = server::LaneKind::Raft}),
              "wal-write");
  }
}

TEST(LineBreakpoint, AnInvalidFileLineOrMemberIsRejectedWithASpecificError) {
  TestConsole console;
  EXPECT_TRUE(has(console.error("break replicaton.cc:19"), "the nearest name is replication.cc"));
  EXPECT_TRUE(has(console.error("break membership.cc:19"),
                  "raft/membership.cc or membership/membership.cc"));
  for (const char* line : {"0", "9999", "x", "", "99999999999999999999"}) {
    EXPECT_TRUE(
        has(console.error(text("break replication.cc:{}", line)), "expected a number from 1 to"));
  }
  EXPECT_TRUE(has(console.error("break " + line_with("election.cc", "// A second vote")),
                  "has no statement"));
  EXPECT_TRUE(has(console.error("break replication.cc"), "the nearest one is replication.cc:"));
  EXPECT_TRUE(has(
      console.error("break " + line_with("raft_lane.cc", "const wal::Next next = write_to_wal(") +
                    " false"),
      "does not test a condition"));
  EXPECT_TRUE(has(console.error("break " + commit_rule_line() + " on n7"), "n7"));
  EXPECT_TRUE(has(console.error("source no_such_function"), "has no function"));
  EXPECT_TRUE(has(console.error("source"), "take a step"));
  EXPECT_TRUE(console.interpreter.breakpoints().empty());
}

TEST(Executions, OfASourceLineAreCountedOverTheBranchAndVisitedInBothDirections) {
  TestConsole console = elected();
  const std::string line = commit_rule_line();
  console.run("put a 1\nput a 2\nsettle\njump 0");
  // The leader's empty entry and the two puts.
  EXPECT_TRUE(has(console.run("executions " + line), "ran 3 times, 0 false"));
  std::vector<std::size_t> visited;
  for (int i = 0; i < 4; ++i) {
    console.run("next-execution " + line);
    visited.push_back(console.interpreter.timeline().position());
  }
  EXPECT_TRUE(0 < visited[0] && visited[0] < visited[1] && visited[1] < visited[2]);
  EXPECT_EQ(visited[3], visited[2]);
  EXPECT_TRUE(has(console.run("source maybe_commit"),
                  "[not taken: entry_term 2, raft.term 2; ran 3 times, never taken"));
  console.run("previous-execution " + line);
  EXPECT_EQ(console.interpreter.timeline().position(), visited[1]);
  EXPECT_TRUE(
      has(console.notes("previous-execution " + line + " false"), "no recorded step before"));
}

TEST(Executions, ANoteSaysWhetherTheBranchWasTaken) {
  const debugger::SourceSite site =
      debugger::find_site(line_with("auth_store.cc", "CheckPermission")).value();
  GuardRecord denied;
  denied.description = "it is permitted";
  denied.held = false;

  EXPECT_EQ(outcome_text(denied, site), "taken, because it is false that it is permitted");
  EXPECT_EQ(branch_counts_text({.count = 33, .false_count = 0}, site), "ran 33 times, never taken");
}

TEST(Executions, TheBranchOfARuleThatIsOffIsNeverTaken) {
  TestConsole console;
  console.run("counterexample read_index_quorum");
  debugger::ExecutionCounts counts;
  ASSERT_TRUE(counts.follow(console.interpreter.timeline(), 1'000'000));
  const debugger::SourceSite site =
      debugger::find_site(line_with("reads.cc", "SafetyRule::ReadIndexQuorum, result")).value();
  ASSERT_GT(counts.of(site).false_count, 0U);
  EXPECT_TRUE(has(branch_counts_text(counts.of(site), site), "never taken"));
}

TEST(Executions, AreRecountedAfterASwitchToAShorterBranch) {
  TestConsole console = elected();
  const debugger::SourceSite site = *debugger::find_site(commit_rule_line());
  const std::size_t fork = console.interpreter.timeline().position();
  console.run("put a 1\nput a 2");
  debugger::ExecutionCounts counts;
  EXPECT_FALSE(counts.follow(console.interpreter.timeline(), 10));
  EXPECT_TRUE(counts.follow(console.interpreter.timeline(), 100'000));
  EXPECT_EQ(counts.of(site).count, 3U);
  console.run(text("jump {}\nput b 1", fork));
  EXPECT_TRUE(counts.follow(console.interpreter.timeline(), 100'000));
  EXPECT_EQ(counts.of(site).count, 2U);
}

TEST(Counterexample, WithEachSafetyRuleOffItsCounterexampleEndsByViolatingItsInvariant) {
  for (const server::SafetyRuleRow& row : server::safety_rule_table()) {
    SCOPED_TRACE(row.name);
    const auto run = run_counterexample(row.rule, rule_catalog::RuleState::Off);
    ASSERT_TRUE(run) << run.error().detail;
    ASSERT_TRUE(run->violation && !run->story.empty());
    EXPECT_EQ(run->violation->what.invariant, row.invariant);
    EXPECT_TRUE(std::ranges::is_sorted(run->story, {}, &StoryMoment::position));
    EXPECT_EQ(run->story.back().position, run->timeline.position());
    EXPECT_NE(debugger::source_file(rule_catalog::source_lines_of(row.rule).front().file), nullptr);
  }
}

TEST(Counterexample, KeepsLineBreakpointsAndViolatesAnInvariantOnlyWithTheRuleOff) {
  TestConsole console;
  console.run("break " + commit_rule_line() + " false\nbreak key a");
  EXPECT_TRUE(
      has(console.run("counterexample commit_own_term on at 0"), "no invariant is violated"));
  ASSERT_EQ(console.interpreter.breakpoints().size(), 1U);
  console.run("continue");
  EXPECT_TRUE(console.interpreter.break_met());
  const std::string story = console.run("counterexample commit_own_term");
  EXPECT_TRUE(has(story, "Leader Completeness is violated"));
  EXPECT_TRUE(has(story, ": n5 was elected in term 5 without")) << story;
  EXPECT_TRUE(console.interpreter.timeline().at_tip());
  EXPECT_TRUE(has(console.error("counterexample commit_own"), "commit_own"));
}

TEST(Counterexample, TheFindCounterexampleCommandFuzzesToAViolationWithTheRuleOff) {
  course::FileSession session;
  const std::string line = "find-counterexample commit_own_term";
  const Outcome outcome = session.execute(*parse_command_text("", line), line);
  ASSERT_FALSE(outcome.error) << outcome.error->detail;
  EXPECT_TRUE(session.interpreter().world().ever_omitted_rules().has(SafetyRule::CommitOwnTerm));
  EXPECT_FALSE(session.interpreter().found_violations().empty()) << output_of(outcome);
}

}  // namespace
}  // namespace orrery::script
