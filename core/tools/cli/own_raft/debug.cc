// Implements `orrery debug`.
#include <algorithm>
#include <iterator>
#include <span>

#include "base/json_string.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "cli/own_raft/debuggers.h"
#include "cli/own_raft/handler_line.h"
#include "cli/own_raft/own_raft_commands.h"
#include "cli/own_raft/recorded_events.h"
#include "cli/print.h"
#include "cli/trust.h"
#include "own_raft/node_runner/node_process_pool.h"
#include "platform/files.h"
#include "platform/real_path.h"
#include "session/file_session.h"
#include "sim/external_node/go_raft.h"

namespace orrery::cli {

namespace {

// The number of events before the target whose lines are probed.
constexpr std::size_t kEarlierEvents = 60;

std::vector<std::string> through_target(const RecordedEvents& events) {
  return {events.lines.begin(),
          events.lines.begin() + static_cast<std::ptrdiff_t>(events.target + 1)};
}

int write_events(const RecordedEvents& events, const std::string& file,
                 const std::string& program) {
  const auto output = named_output(file, ".jsonl .json");
  if (!output) return stopped(output.error());
  std::string lines;
  for (const std::string& line : through_target(events)) lines += line + "\n";
  if (const auto written = output->write(lines); !written) return stopped(written.error());
  out(
      text("{} has the {} events that n{} received since it started. The last one is step {}'s.\n"
           "Run your debugger on: {} < {}\n",
           file, events.target + 1, events.member, events.step, program, script::word_text(file)));
  return kHolds;
}

Result<ProbedLine> line_named(const std::string& place) {
  const std::size_t colon = place.rfind(':');
  ProbedLine named;
  named.line = whole_number<std::size_t>(place.substr(colon + 1)).value_or(0);
  if (colon == std::string::npos || named.line == 0 ||
      !platform::file_exists(place.substr(0, colon))) {
    return fail(Errc::InvalidArgument,
                text("--at {}: expected a source file and a line, such as node.py:42", place));
  }
  named.file = platform::real_path(place.substr(0, colon));
  return named;
}

// An error comes last. The result continues a sentence.
std::string debugger_output_text(std::string_view printed) {
  constexpr std::size_t kMaxLines = 8;
  if (trimmed(printed).empty()) return {};
  const std::vector<std::string_view> lines = lines_in(trimmed(printed));
  std::string out = ".\nThe debugger printed:";
  for (const std::string_view line : std::span(lines).last(std::min(lines.size(), kMaxLines)))
    out += text("\n  {}", valid_utf8(line));
  return out;
}

// The probe sends `start` twice, so that the code before the first read is not taken for a handler.
Result<ProbedLine> find_handler(RealDebugger debugger, const std::vector<std::string>& command,
                                const RecordedEvents& events) {
  DebuggerPlan probe{.command = command, .events = {events.lines.front()}, .event = 1};
  if (events.target > kEarlierEvents) {
    probe.event += events.target - kEarlierEvents;
  } else {
    std::ranges::copy(events.of_others, std::back_inserter(probe.events));
  }
  const std::size_t target = probe.events.size() + events.target;
  std::ranges::copy(events.lines, std::back_inserter(probe.events));
  const auto output = probe_under(debugger, probe);
  if (!output) return fail(output.error());
  std::vector<std::string> kinds(probe.events.size());
  std::ranges::transform(probe.events, kinds.begin(), kind_of_event);
  const auto handler = handler_line(parse_probed_lines(output->rows), kinds, target);
  if (handler) return *handler;
  const std::string_view advice = compile_advice(debugger);
  return fail(
      Errc::NotFound,
      text("the debugger saw no line of the program run in step {}. {}{}Run this command in "
           "the program's folder, and check that the program gets that far: --events FILE "
           "writes its input{}",
           events.step, advice, advice.empty() ? "" : " ", debugger_output_text(output->printed)));
}

// A debugger runs the program outside the sandbox, so a question at the terminal is not enough.
Result<std::vector<std::string>> command_to_debug(const DebugOptions& options,
                                                  const std::string& program) {
  if (!options.command.empty()) return options.command;
  std::vector<std::string> argv = node_runner::split_command(program);
  if (!argv.empty() && (options.trust || course::is_own_program(program))) return argv;
  return fail(
      Errc::InvalidState,
      text("the run names the program {}, which you have not started in this folder before, "
           "and a debugger runs it without the sandbox. Give the command after --, or use --trust",
           json_string(program)));
}

}  // namespace

int debug(const DebugOptions& options) {
  const auto timeline = course::read_and_replay(options.run);
  if (!timeline) return stopped(timeline.error());
  const auto events = events_until(*timeline, options.step);
  if (!events) return stopped(events.error());
  const std::string& program = timeline->config().program;
  if (external_node::is_go_raft(program)) {
    return stopped(
        {Errc::Unsupported,
         text(
             "a Go Raft runs as WebAssembly, which Delve cannot debug. The window shows its lines, "
             "variables and goroutines: orrery-gui {}",
             script::word_text(options.run))});
  }
  if (!options.events.empty()) return write_events(*events, options.events, program);

  const auto command = command_to_debug(options, program);
  if (!command) return stopped(command.error());
  const auto debugger =
      options.debugger.empty() ? debugger_for(*command) : debugger_named(options.debugger);
  if (!debugger) {
    err(
        text("orrery: {} is not a Python, JavaScript or compiled program in this folder, so no "
             "debugger is started\n",
             json_string(command->front())));
    return write_events(*events, text("n{}-step-{}.jsonl", events->member, events->step), program);
  }
  const auto place =
      options.at.empty() ? find_handler(*debugger, *command, *events) : line_named(options.at);
  if (!place) return stopped(place.error());
  out(text("Step {}: n{} handles its event {} since it started.\n  {}\nStopping at {}:{}\n",
           events->step, events->member, events->target + 1, events->lines[events->target],
           place->file, place->line));
  const auto done = stop_under(*debugger, {.command = *command,
                                           .events = through_target(*events),
                                           .event = events->target,
                                           .file = place->file,
                                           .line = place->line});
  return done ? kHolds : stopped(done.error());
}

}  // namespace orrery::cli
