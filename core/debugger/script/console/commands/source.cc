// Implements the commands of the Source layout: listing code with its outcomes, counting and visiting the
// executions of a line, and loading the counterexample of a safety rule.
#include <algorithm>
#include <array>

#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "compat/safety_rule_table.h"
#include "debugger/lines/execution_counts.h"
#include "debugger/lines/source_text.h"
#include "debugger/source/former_names.h"
#include "script/console/commands/command_groups.h"
#include "script/console/commands/name_lookup.h"
#include "script/console/debugger/counterexample_run.h"
#include "script/console/debugger/exercise_source.h"
#include "script/console/debugger/history_scan.h"
#include "script/console/debugger/line_session.h"
#include "script/console/debugger/line_trigger.h"
#include "script/console/debugger/program_source.h"
#include "script/console/interpreter.h"
#include "sim/replay.h"

namespace orrery::script {
namespace {

Result<debugger::ExecutionCounts> count_executions(Interpreter& on) {
  constexpr std::size_t kStepsBetweenReports = 1024;
  const std::size_t length = on.timeline().branches()[on.timeline().branch()].length();
  debugger::ExecutionCounts counts;
  while (!counts.follow(on.timeline(), kStepsBetweenReports)) {
    if (!on.progress_callback().lasts(counts.counted_steps(), length)) return on.stopped();
  }
  return counts;
}

// The function at the place, or else the lines from there on, which for a file's first line are all.
std::string listing_of(const debugger::LineDebugger& debugger, const debugger::SourcePlace& place,
                       const debugger::ExecutionCounts& counts) {
  constexpr unsigned kLinesOutsideFunctions = 20;
  const debugger::SourceFile& file = *place.file;
  const debugger::SourceFunction* function =
      place.line == 1 ? nullptr : file.function_at(place.line);
  const unsigned end = place.line == 1 ? file.line_count() : place.line + kLinesOutsideFunctions;
  const std::string counterpart = file.counterpart(place.line);
  return file.path() + (counterpart.empty() ? "" : ", in etcd: " + counterpart) + "\n" +
         (function == nullptr
              ? listing_text(debugger, place, place.line, std::min(end, file.line_count()), counts)
              : listing_text(debugger, place, function->comment_line, function->last_line,
                             counts)) +
         variables_text(debugger, place);
}

// The whole file, since it may have helpers, but without the task in its opening comment unless the place is there.
std::string exercise_listing(const Interpreter& on, const debugger::SourcePlace& place,
                             const debugger::LineDebugger& debugger) {
  const debugger::SourceFile& file = *place.file;
  const sim::StudentFunction* function = on.world().config().function.get();
  std::string out = function != nullptr ? function->path + "\n"
                                        : text("{}, {}\n", file.path(), exercise_origin(file));
  unsigned line = 1;
  while (line <= file.line_count() && file.line(line).starts_with("//")) ++line;
  out += listing_text(debugger, place, place.line < line ? 1 : line, file.line_count(), {}) +
         variables_text(debugger, place);
  if (function == nullptr) return out;
  const probes::Recording& recording = debugger.trace().recording();
  for (const std::string& notice : {recording.notice, debugger::left_out_text(recording)}) {
    if (!notice.empty()) out += notice + "\n";
  }
  constexpr std::size_t kMaxCalls = 3;
  std::vector<sim::FunctionCall> calls = debugger.trace().step().calls;
  std::ranges::stable_partition(calls, &sim::FunctionCall::is_wrong);
  for (std::size_t i = 0; i < std::min(calls.size(), kMaxCalls); ++i)
    out += text("step {}: {}", on.timeline().position(), call_lines(*function, calls[i]));
  if (calls.size() > kMaxCalls)
    out += text("This step has {} more.\n", count_text(calls.size() - kMaxCalls, "call"));
  if (calls.empty()) {
    out += text(
        "This step does not call it; `next-execution {0}` and `previous-execution {0}` go to one "
        "that does.\n",
        to_text(debugger::site_of(*function)));
  }
  return out;
}

Result<debugger::SourcePlace> place_of_work(const Interpreter& on,
                                            const std::optional<debugger::TracedLine>& work) {
  const debugger::SourcePlace place =
      work ? shown_place(on, work->file, work->line) : debugger::SourcePlace();
  if (place.file != nullptr) return place;
  return fail(Errc::InvalidState,
              "there is no source code to show for the current step; take a step, or name a "
              "function, as in `source maybe_commit`");
}

Result<void> list_program_source(Interpreter& on, const Arguments& arguments) {
  const std::size_t position = on.timeline().position();
  const EventTrace* last = position == 0 ? nullptr
                                         : on.tracer().step(on.world_at(position - 1),
                                                            on.timeline().action_before(position));
  const EventTrace trace = last == nullptr ? EventTrace() : *last;
  if (!trace.error.empty()) return fail(Errc::InvalidState, "there is no trace: " + trace.error);
  if (!arguments.has("PLACE") && work_line(trace).file.empty()) {
    return fail(Errc::InvalidState,
                "the program reported no lines for the current step; go to a step in which it "
                "handles an event, or name a file or function, as in `source node.py:40`");
  }
  const ProgramSources sources = on.tracer().sources(on.world());
  const auto place = find_program_place(
      sources, arguments.has("PLACE") ? arguments.text("PLACE") : to_text(work_line(trace)));
  if (!place) return fail(place.error());
  on.say_prose(Piece::Wording::Free, program_listing(sources, *place, trace));
  return {};
}

Result<debugger::Executions> program_executions(Interpreter& on, const Trigger& trigger) {
  const sim::Timeline& timeline = on.timeline();
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  sim::World world = on.world_at(0);
  debugger::Executions out;
  for (std::size_t at = 0; at < length; sim::walk_on(timeline, at++, world)) {
    if (at % 64 == 0 && !on.progress_callback().lasts(at, length)) return on.stopped();
    if (!is_matching_step(trigger, world, timeline.action_before(at + 1), on.tracer())) continue;
    if (out.count++ == 0) out.first = at + 1;
    out.last = at + 1;
  }
  return out;
}

Result<debugger::Executions> executions_of(Interpreter& on, const Trigger& trigger) {
  if (!on.world().config().program.empty()) return program_executions(on, trigger);
  const auto counts = count_executions(on);
  if (!counts) return fail(counts.error());
  return counts->of(trigger.site, trigger.member);
}

// A stored attempt or link sets its breakpoints by the names of its own release, and plays on that release's server.
Result<debugger::SourceSite> core_site_of(const sim::World& world, const std::string& place) {
  if (world.config().settings.model() > debugger::kLastModelWithFormerNames)
    return debugger::find_site(place);
  const auto stored = debugger::find_stored_place(place);
  return stored ? debugger::site_of(*stored) : fail(stored.error());
}

Result<debugger::SourceSite> etcd_site_of(const sim::World& world, const std::string& place) {
  const sim::StudentFunction* function = world.config().function.get();
  const std::string file = place.substr(0, place.find(':'));
  if (file == place) return core_site_of(world, place);
  const unsigned line = whole_number<unsigned>(place.substr(file.size() + 1)).value_or(0);
  if (function != nullptr && file == function->file) {
    const auto own = debugger::SourceFile::of_exercise(function->file, function->source, true);
    const auto probed = debugger::check_has_probes({own.get(), line});
    if (!probed && line != function->line) return fail(probed.error());
    return debugger::site_in(*function, line);
  }
  const debugger::SourceFile* linked = debugger::linked_student_file().get();
  if (linked != nullptr && file == linked->path())
    return site_of(debugger::SourcePlace{linked, line});
  return core_site_of(world, place);
}

std::string named_place(const Arguments& arguments) {
  return arguments.text(arguments.has("PLACE") ? "PLACE" : "FILE:LINE");
}

Result<debugger::SourceSite> program_site_of(const Arguments& arguments) {
  const ProgramPlace place = parse_program_line(named_place(arguments));
  if (place.file.empty() || arguments.has("true") || arguments.has("false")) {
    return fail(Errc::InvalidArgument,
                "expected a line of your program, such as node.py:40, without `true` or `false`");
  }
  return debugger::SourceSite{
      .file = place.file, .first_line = place.line, .last_line = place.line};
}

Result<void> list_source(Interpreter& on, const Arguments& arguments) {
  if (!on.world().config().program.empty()) return list_program_source(on, arguments);
  debugger::LineDebugger debugger(step_to_debug(on));
  const auto place = arguments.has("PLACE") ? find_shown_place(on, arguments.text("PLACE"))
                                            : place_of_work(on, debugger.first_line());
  if (!place) return fail(place.error());
  if (const auto stop = debugger.stop_near(*place)) debugger.move_to(*stop);
  if (place->file == on.exercise_file().get()) {
    on.say_prose(Piece::Wording::Free, exercise_listing(on, *place, debugger));
    return {};
  }
  const auto counts = count_executions(on);
  if (!counts) return fail(counts.error());
  const std::string calls = arguments.has("PLACE") ? "" : calls_text(debugger);
  // Without this, a line that ran late in a large step would look as if it had not.
  const std::string left_out =
      calls.empty() ? debugger::left_out_text(debugger.trace().recording()) : "";
  on.say_prose(Piece::Wording::Free, calls + listing_of(debugger, *place, *counts) +
                                         (left_out.empty() ? "" : left_out + "\n"));
  return {};
}

Result<void> print_executions(Interpreter& on, const Arguments& arguments) {
  const auto trigger = checked_trigger(on, arguments);
  if (!trigger) return fail(trigger.error());
  const auto counted = executions_of(on, *trigger);
  if (!counted) return fail(counted.error());
  const debugger::Executions& found = *counted;
  const std::string answer =
      text("{} {}{}\n", to_text(*trigger), to_text(found, trigger->site),
           found.count == 0 ? "" : text(", in steps {} to {}", found.first, found.last));
  // In another release of Orrery, this number stands for another line.
  const bool is_orrerys = debugger::source_file(trigger->site.file) != nullptr;
  on.say_prose(is_orrerys ? Piece::Wording::Free : Piece::Wording::Data, answer);
  return {};
}

Result<void> go_to_execution(Interpreter& on, const Trigger& trigger, std::size_t position,
                             std::string_view direction) {
  if (position == 0) {
    on.note(text("no recorded step {} step {} matches {}", direction, on.timeline().position(),
                 to_text(trigger)));
    return {};
  }
  on.note(text("{} at step {}", to_text(trigger), position));
  return on.go_to(position);
}

Result<void> previous_execution(Interpreter& on, const Arguments& arguments) {
  const auto trigger = checked_trigger(on, arguments);
  if (!trigger) return fail(trigger.error());
  const auto position =
      last_firing(on, *trigger, std::max<std::size_t>(on.timeline().position(), 1) - 1);
  return position ? go_to_execution(on, *trigger, *position, "before") : fail(position.error());
}

Result<void> next_execution(Interpreter& on, const Arguments& arguments) {
  const auto trigger = checked_trigger(on, arguments);
  if (!trigger) return fail(trigger.error());
  const sim::Timeline& timeline = on.timeline();
  const std::size_t length = timeline.branches()[timeline.branch()].length();
  sim::World world = on.world();
  for (std::size_t at = timeline.position(); at < length; ++at) {
    if (at % 64 == 0 && !on.progress_callback().lasts(at, length)) return on.stopped();
    if (is_matching_step(*trigger, world, timeline.action_before(at + 1), on.tracer())) {
      return go_to_execution(on, *trigger, at + 1, "after");
    }
    sim::walk_on(timeline, at, world);
  }
  return go_to_execution(on, *trigger, 0, "after");
}

Result<SafetyRule> rule_for_new_run(const Interpreter& on, const Arguments& arguments) {
  if (!on.in_lab() || on.task().description().empty())
    return server::parse_safety_rule(arguments.text("RULE"));
  return fail(Errc::InvalidState,
              "loading a counterexample would replace the cluster that this lab's task uses; start "
              "a new cluster outside the lab first");
}

std::string story_text(const CounterexampleRun& run, rule_catalog::RuleState state) {
  std::string out;
  for (std::size_t i = 0; i < run.story.size() && state == rule_catalog::RuleState::Off; ++i) {
    out += text("{}. {} (step {})\n", i + 1, run.story[i].sentence, run.story[i].position);
  }
  if (!run.violation) return out + "no invariant is violated\n";
  return out + text("{} is violated at step {}: {}\n", run.violation->what.invariant,
                    run.violation->position, run.violation->what.sentence);
}

Result<void> load_counterexample(Interpreter& on, const Arguments& arguments) {
  const auto rule = rule_for_new_run(on, arguments);
  if (!rule) return fail(rule.error());
  const auto state =
      arguments.has("on") ? rule_catalog::RuleState::On : rule_catalog::RuleState::Off;
  auto run = run_counterexample(*rule, state);
  if (!run) return fail(run.error());
  on.say_prose(Piece::Wording::Free, story_text(*run, state));
  // The runs with and without the rule differ in length, so a step of one may lie beyond the other.
  const std::uint64_t end = run->timeline.position();
  adopt_keeping_line_breakpoints(on, std::move(run->timeline));
  return on.go_to(static_cast<std::size_t>(std::min(arguments.count("COUNT", end), end)));
}

Result<void> find_counterexample(Interpreter& on, const Arguments& arguments) {
  const auto rule = rule_for_new_run(on, arguments);
  if (!rule) return fail(rule.error());
  on.demand(FuzzWithoutRule{std::string(server::row_of(*rule).name), arguments.count("N", 1)});
  return {};
}

constexpr std::array kSourceCommands{
    CommandRow{.name = "source",
               .traits = {Trait::Inspects},
               .usage = "[PLACE]",
               .help =
                   "prints a function or file of Orrery's source, with the values that the last "
                   "step gave its lines. Without PLACE, it prints that step's calls and the "
                   "function that did its work",
               .example = "source maybe_commit",
               .act = list_source},
    CommandRow{
        .name = "executions",
        .traits = {Trait::Inspects},
        .usage = "FILE:LINE [on MEMBER]",
        .help = "counts how often this run executed the statement at FILE:LINE in Orrery's source, "
                "and how often its condition was false",
        .example = "executions replication.cc:237",
        .act = print_executions},
    CommandRow{.name = "previous-execution",
               .usage = "FILE:LINE [true | false] [on MEMBER]",
               .help = "goes back to the most recent step that executed the statement at "
                       "FILE:LINE in Orrery's source",
               .example = "previous-execution replication.cc:237 false",
               .act = previous_execution},
    CommandRow{.name = "next-execution",
               .move = CursorMove::Aim,
               .usage = "FILE:LINE [true | false] [on MEMBER]",
               .help = "goes forward to the next recorded step that executed the statement "
                       "at FILE:LINE in Orrery's source",
               .example = "next-execution replication.cc:237 on n1",
               .act = next_execution},
    CommandRow{
        .name = "counterexample",
        .traits = {Trait::ReplacesRun},
        .move = CursorMove::Aim,
        .usage = "RULE [on | off] [at COUNT]",
        .help = "loads an example run in which a safety rule is switched off and an invariant is "
                "violated. `on` runs the same example with the rule on, and every invariant holds. "
                "`at COUNT` goes to step COUNT (default: the last)",
        .example = "counterexample commit_own_term at 0",
        .act = load_counterexample},
    CommandRow{
        .name = "find-counterexample",
        .traits = {Trait::ReplacesRun},
        .usage = "RULE [N]",
        .help = "switches a safety rule off and fuzzes the cluster, starting at seed N. The first "
                "run that violates an invariant is minimized and replaces the current run",
        .example = "find-counterexample one_vote_per_term",
        .act = find_counterexample},
};

}  // namespace

Result<Trigger> line_trigger(const sim::World& world, const Arguments& arguments) {
  const auto site = world.config().program.empty() ? etcd_site_of(world, named_place(arguments))
                                                   : program_site_of(arguments);
  if (!site) return fail(site.error());
  Trigger out{.kind = Trigger::Kind::Line, .site = *site};
  if (arguments.has("true") || arguments.has("false")) out.outcome = arguments.has("true");
  if (out.outcome && !site->is_condition) {
    return fail(Errc::InvalidArgument, text("the source line {} does not test a condition, so it "
                                            "has no true or false outcome; leave out `{}`",
                                            to_text(*site), *out.outcome));
  }
  if (!arguments.has("MEMBER")) return out;
  const auto member = member_of(world, arguments.text("MEMBER"));
  if (!member) return fail(member.error());
  out.member = *member;
  return out;
}

std::span<const CommandRow> source_commands() {
  return kSourceCommands;
}

}  // namespace orrery::script
