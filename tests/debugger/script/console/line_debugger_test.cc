// Tests stepping through one simulator step line by line, and the values that its lines show.
#include "debugger/lines/line_debugger.h"

#include <algorithm>
#include <string>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "base/text.h"
#include "debugger/lines/value_origin.h"
#include "debugger/source/former_names.h"
#include "debugger/source/source_lookup.h"
#include "script/console/debugger/line_session.h"
#include "script/console/debugger/line_trigger.h"
#include "script/console/syntax/parser.h"
#include "script/runs/debugger_setup.h"
#include "tests/debugger/script/console/console_fixture.h"

namespace orrery::script {
namespace {

using testing::Contains;
using testing::HasSubstr;

// Lines are looked up by their text, so that edits to the files do not break the tests.
debugger::SourcePlace place_with(std::string_view file, std::string_view needle) {
  const debugger::SourceFile* found = debugger::find_place(file)->file;
  for (unsigned line = 1; line <= found->line_count(); ++line) {
    if (found->line(line).find(needle) != std::string_view::npos) return {found, line};
  }
  ADD_FAILURE() << file << " has no line with " << needle;
  return {found, 1};
}

std::string name_of_place(const debugger::SourcePlace& place) {
  return text("{}:{}", debugger::short_file_name(place.file->path()), place.line);
}

std::vector<std::string> notes_at_cursor(const debugger::LineDebugger& debugger) {
  std::vector<std::string> out;
  for (const debugger::LineNote& note : debugger.notes_at(debugger.cursor().value_or(0)))
    out.push_back(note.text);
  return out;
}

const debugger::ShownValue& value_named(const std::vector<debugger::ShownValue>& values,
                                        std::string_view name) {
  return values.at(static_cast<std::size_t>(
      std::ranges::find(values, name, &debugger::ShownValue::name) - values.begin()));
}

class CatchingUp : public testing::Test {
 protected:
  CatchingUp() {
    console_.run("put k a\nput k b\nput k c\nbreak " + name_of_place(becomes_synced_) +
                 "\nwatch k --rev 2 --name w1 &\ncontinue within 2s");
  }

  TestConsole console_ = elected();
  const debugger::SourcePlace heading_ = place_with("watch/store.cc", "WatchStore::send_one");
  const debugger::SourcePlace becomes_synced_{
      heading_.file, place_with("watch/store.cc", "} else if (!more)").line + 1};
};

TEST_F(CatchingUp, ABreakpointStopsAtItsOwnLineWhichShowsWhatItsCalleeChanged) {
  const debugger::LineDebugger debugger(step_to_debug(console_.interpreter));
  ASSERT_TRUE(console_.interpreter.break_met());
  EXPECT_EQ(debugger.trace().place_of(debugger.cursor().value_or(0)), becomes_synced_);
  EXPECT_THAT(notes_at_cursor(debugger), Contains("place Unsynced \u2192 Synced"));
  const std::vector<debugger::ShownValue> variables = debugger.variables();
  EXPECT_EQ(value_named(value_named(variables, "next").parts, "who").text, "w1");
  EXPECT_EQ(value_named(variables, "kind").text, "Delivered");
  const std::vector<debugger::ShownValue>& watcher = value_named(variables, "watcher").parts;
  EXPECT_EQ(value_named(watcher, "place").was, "Unsynced");
  EXPECT_EQ(value_named(watcher, "min_revision").text, "5");
  EXPECT_EQ(value_named(watcher, "min_revision").was, "");
}

TEST_F(CatchingUp, StepsGoOverIntoOutAndBack) {
  const debugger::LineDebugger debugger(step_to_debug(console_.interpreter));
  const debugger::LineTrace& trace = debugger.trace();
  const debugger::StopIndex at = debugger.cursor().value_or(0);
  const debugger::StopIndex inside = trace.into(at).value_or(at);
  EXPECT_STREQ(trace.recording().calls[trace.stops()[inside].call].name, "WatchStore::move");
  EXPECT_EQ(trace.out(inside), at);
  EXPECT_EQ(trace.back(inside), at);
  const debugger::StopIndex next = trace.over(at).value_or(at);
  EXPECT_EQ(trace.place_of(next), (debugger::SourcePlace{heading_.file, becomes_synced_.line + 2}));
  EXPECT_EQ(trace.back(next), at);
}

TEST_F(CatchingUp, ABranchThatWasNotTakenIsSkipped) {
  const debugger::FileMarks marks =
      debugger::LineDebugger(step_to_debug(console_.interpreter)).marks_in(*heading_.file);
  EXPECT_TRUE(marks.skipped.contains(place_with("watch/store.cc", "round.has_victims);").line));
  EXPECT_TRUE(marks.ran.contains(place_with("watch/store.cc", "raise_min_revision(").line));
}

TEST_F(CatchingUp, TheConsolePrintsTheCallsTheNotesAndTheVariables) {
  const std::string printed = console_.run("source");
  EXPECT_THAT(printed, HasSubstr("  WatchStore::send_one  store.cc:"));
  EXPECT_THAT(printed, HasSubstr("[min_revision 2 \u2192 5]"));
  EXPECT_THAT(printed, HasSubstr("watcher.place = Synced (was Unsynced)"));
}

TEST(LineDebugger, ALoopShowsTheRoundThatTheDebuggerIsIn) {
  TestConsole console = elected();
  const debugger::SourcePlace loop = place_with("watch/store.cc", "for (const Event& event");
  console.run("put a 1\nput b 1\nput c 1\nwatch a z &\nsettle\nbreak " + name_of_place(loop) +
              " on n1\ndel a z &\ncontinue within 1s");
  debugger::LineDebugger debugger(step_to_debug(console.interpreter));
  const std::vector<debugger::StopIndex> rounds =
      debugger.marks_in(*loop.file).ran.at(loop.line).rounds;
  ASSERT_EQ(rounds.size(), 3U);
  debugger.move_to(rounds[1]);
  EXPECT_EQ(debugger.marks_in(*loop.file).ran.at(loop.line).stop, rounds[1]);
  EXPECT_THAT(notes_at_cursor(debugger), Contains(HasSubstr("event = ")));
}

TEST(LineDebugger, ABreakpointOnAPlainIfKnowsItsOutcome) {
  TestConsole console = elected();
  const std::string line = name_of_place(place_with("election.cc", "if (granted &&"));
  EXPECT_THAT(console.run("executions " + line), HasSubstr("false"));
  console.run("previous-execution " + line + " true");
  const std::uint32_t voter = debugger::acting_member(
      console.interpreter.timeline().action_before(console.interpreter.timeline().position()));
  EXPECT_THAT(console.run("source " + line), HasSubstr("[vote none \u2192 n"));
  EXPECT_NE(console.interpreter.world().member(voter).running().raft.state().vote, NodeId());
}

TEST(LineDebugger, AFieldLeadsToItsAssignmentInAnEarlierStep) {
  TestConsole console = elected();
  const debugger::SourcePlace asked =
      place_with("watch/store.cc", "const SendKind kind = deliver(");
  console.run("put k a\nwatch k --rev 2 &\nrun 1s\nbreak " + name_of_place(asked) +
              "\nput k b &\ncontinue within 1s");
  const debugger::LineDebugger debugger(step_to_debug(console.interpreter));
  const std::vector<debugger::ShownValue> variables = debugger.variables();
  const debugger::ShownValue& watcher = value_named(variables, "watcher");
  const auto found =
      find_assignment(console.interpreter.timeline(), debugger.step(),
                      debugger.trace().step().member, watcher, value_named(watcher.parts, "place"));
  ASSERT_TRUE(found);
  console.run(text("jump {}", found->step));
  debugger::LineDebugger earlier(step_to_debug(console.interpreter));
  earlier.move_to(earlier.trace().stop_of_event(found->event).value_or(0));
  EXPECT_THAT(notes_at_cursor(earlier), Contains("place Unsynced \u2192 Synced"));
}

TEST(LineDebugger, RecordingChangesNoState) {
  TestConsole console = elected();
  console.run(
      "watch a --prefix &\nput a 1\nlease grant 2\nuser add root:pw\ncrash n2\ndel a\ncompact 2\n"
      "restart n2\ndefrag\nrun 3s");
  const sim::Timeline& timeline = console.interpreter.timeline();
  sim::World world = console.interpreter.world_at(0);
  std::size_t values = 0;
  for (std::size_t at = 1; at <= timeline.position(); ++at) {
    probes::Recording recording;
    const probes::Recorder recorder(recording, debugger::kLinesAndValues);
    ASSERT_TRUE(world.perform(timeline.action_before(at)));
    values += recording.values.size();
  }
  EXPECT_GT(values, timeline.position());
  EXPECT_EQ(world.digest(), console.interpreter.world().digest());
}

TEST(LineDebugger, AValueThatOnlyACommentNamesIsNotRecordedAsACall) {
  TestConsole console = elected();
  const sim::Timeline& timeline = console.interpreter.timeline();
  std::vector<std::string> called;
  for (std::size_t at = 1; at <= timeline.position(); ++at) {
    const debugger::StepTrace trace =
        debugger::trace_step(console.interpreter.world_at(at - 1), timeline.action_before(at),
                             debugger::kLinesAndValues);
    for (const probes::RecordedCall& call : trace.recording.calls) {
      if (call.caller != probes::kNoCall &&
          std::string_view(trace.recording.calls[call.caller].name).ends_with("on_vote_request"))
        called.emplace_back(call.name);
    }
  }
  EXPECT_THAT(called, Contains(HasSubstr("is_up_to_date")));
  EXPECT_THAT(called, ::testing::Not(Contains(::testing::EndsWith("term"))));
}

TEST(LineDebugger, AStepAboveTheLimitSaysWhatItLeftOut) {
  TestConsole console = elected();
  console.run("put a 1\ncrash n2\nrestart n2");
  const debugger::StepTrace trace =
      debugger::trace_last_step(console.interpreter.timeline(), {.has_values = true, .limit = 200});
  EXPECT_LT(trace.recording.events.size(), 500U);
  EXPECT_THAT(debugger::left_out_text(trace.recording), HasSubstr("Left out: its last "));
  EXPECT_EQ(
      debugger::left_out_text(debugger::trace_last_step(console.interpreter.timeline()).recording),
      "");
}

TEST(LineDebugger, AFormerNameLeadsToTodaysFileOrFunction) {
  for (const debugger::FormerName& one : debugger::former_names()) {
    const auto place = debugger::find_stored_place(one.was);
    ASSERT_TRUE(place) << place.error().detail;
    EXPECT_EQ(place->file, debugger::find_stored_place(one.is)->file) << one.was;
  }
  EXPECT_EQ(debugger::find_stored_place("server/lanes/raft_lane.cc:9"),
            debugger::find_place("raft_lane.cc:9"));
  EXPECT_FALSE(debugger::find_place("handler/catch_up.cc"));
  EXPECT_FALSE(debugger::find_stored_place("up.cc"));
}

TEST(LineDebugger, ALineOfAFormerFileLeadsToItsCodeOnlyOnTheServerOfAStoredAttempt) {
  for (const debugger::FormerLines& one : debugger::former_lines()) {
    const auto place = debugger::find_stored_place(text("{}:{}", one.path, one.first_line));
    ASSERT_TRUE(place) << one.path << ": " << place.error().detail;
  }
  const auto trigger_in = [](std::uint32_t model) {
    sim::WorldConfig config;
    config.settings.set_model(model);
    const Command command = parse_command_text("", "break commit.cc:27 false").value();
    return trigger_of(sim::World(config), *arguments_of(command.body, "break"));
  };
  EXPECT_EQ(trigger_in(debugger::kLastModelWithFormerNames).value().site,
            site_of(place_with("replication.cc", "SafetyRule::CommitOwnTerm")).value());
  EXPECT_FALSE(trigger_in(debugger::kLastModelWithFormerNames + 1));
}

TEST(LineDebugger, TheFormerFunctionOfAPhaseLeadsToItsCase) {
  for (const debugger::FormerPhase& one : debugger::former_phases()) {
    const auto place = debugger::find_former_phase(one.file, one.was);
    ASSERT_TRUE(place) << one.was;
    EXPECT_EQ(place->file->function_at(place->line)->name, one.function);
    EXPECT_TRUE(site_of(*place)) << one.was;
  }
  EXPECT_EQ(debugger::find_stored_place("wal_write"),
            place_with("raft_lane.cc", "next = write_to_wal("));
  EXPECT_FALSE(debugger::find_former_phase("replication.cc", "propose"));
}

TEST(LineDebugger, BreakTakesAFunctionByItsName) {
  TestConsole console;
  console.run("cluster 3\nsettle\nbreak function maybe_commit\nput a 1 &\ncontinue");
  ASSERT_EQ(console.interpreter.breakpoints().size(), 1U);
  const Breakpoint& set = console.interpreter.breakpoints().front();
  EXPECT_EQ(set.trigger.site, debugger::find_site("maybe_commit").value());
  EXPECT_EQ(set.hits, 1U);
}

TEST(LineDebugger, ABreakpointSavedInTheFunctionOfAPhaseMovesToItsCaseWithAWarning) {
  const TestConsole console;
  const auto expect_moved = [&](const char* saved, const debugger::SourcePlace& place) {
    const RecordedProbe probe{
        .kind = RecordedProbe::Kind::SourceBreak, .label = "1", .text = saved};
    const auto parsed =
        parse_setup("old.orrery", {.probes = {probe}}, console.interpreter.timeline());
    ASSERT_TRUE(parsed) << parsed.error().detail;
    ASSERT_EQ(parsed->setup.breakpoints.size(), 1U) << saved;
    EXPECT_EQ(parsed->setup.breakpoints[0].trigger.site, site_of(place).value()) << saved;
    EXPECT_THAT(parsed->warnings, Contains(HasSubstr("it is now at")));
  };
  expect_moved("append+0#00000000 raft_lane.cc:123",
               place_with("raft_lane.cc", "append_to_storage(memory"));
  expect_moved("append+6#00000000 raft_lane.cc:129 true",
               place_with("raft_lane.cc", "if (!lane.leader)"));
  expect_moved("propose+0#00000000 handler_lane.cc:97",
               place_with("write_call.cc", "if (!propose(context"));
}

TEST(LineDebugger, EveryFileOfTheMemberCanBeOpenedByItsShortName) {
  for (const debugger::EmbeddedSource& one : debugger::embedded_sources()) {
    const auto place = debugger::find_place(debugger::short_file_name(one.path));
    ASSERT_TRUE(place) << place.error().detail;
    EXPECT_EQ(place->file->path(), one.path);
  }
  EXPECT_THAT(TestConsole().run("source backend.h"), HasSubstr("class Backend"));
}

}  // namespace
}  // namespace orrery::script
