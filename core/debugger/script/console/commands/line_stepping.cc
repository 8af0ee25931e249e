// Implements the commands that move through the code of a whole run: `line`, `follow`, `bt` and `goroutines`.
#include <array>

#include "base/strings/split.h"
#include "base/text.h"
#include "debugger/flow/flow_text.h"
#include "debugger/lines/source_text.h"
#include "debugger/source/source_lookup.h"
#include "debugger/stepping/line_steps.h"
#include "debugger/stepping/stack.h"
#include "debugger/stepping/standing_line.h"
#include "script/console/commands/command_groups.h"
#include "script/console/commands/name_lookup.h"
#include "script/console/commands/request_tracing.h"
#include "script/console/debugger/line_session.h"
#include "script/console/interpreter.h"
#include "script/console/syntax/parser.h"

namespace orrery::script {
namespace {

Result<void> runs_orrerys_code(const Interpreter& on) {
  if (on.world().config().program.empty()) return {};
  return fail(Errc::Unsupported,
              "these members run your own program, and this command steps through Orrery's etcd; "
              "`source` prints your program's lines");
}

// A move may replay the whole run.
template <auto kMove>
Result<void> interruptible(Interpreter& on, const Arguments& arguments) {
  if (auto runs = runs_orrerys_code(on); !runs) return runs;
  on.lines().lines().flow().report_to(on.progress_callback());
  try {
    Result<void> done = kMove(on, arguments);
    on.lines().lines().flow().report_to({});
    return done;
  } catch (const flow::Interrupted&) {
    return on.stopped();
  }
}

std::string current_line_text(Interpreter& on) {
  LineSession& session = on.lines();
  const debugger::LinePoint point = session.point();
  const std::vector<debugger::StackFrame> frames = frames_at(session.lines(), point);
  if (frames.empty()) return {};
  std::string out = text("step {}, {}: {}  {}\n", point.step,
                         to_text(session.lines().flow().at(point.step).goroutine),
                         frames.front().function, frames.front().place);
  out += statement_text(debugger::LineDebugger(step_to_debug(on)));
  const std::vector<flow::WorkItem> items = handed_on(session.lines(), point);
  for (std::size_t i = 0; i < items.size(); ++i)
    out += text("  line into {}: {}\n", i + 1, debugger::offer_text(items[i]));
  return out;
}

// New steps are recorded under the command that go() names, so that a saved script does not depend on lines.
Result<void> make_move(Interpreter& on, const debugger::LineMove& move) {
  if (const std::string line = on.lines().go(move); !line.empty()) {
    const auto command = parse_command_text("", line);
    if (!command) return fail(command.error());
    if (auto done = on.run_command(get<PlainCommand>(command->body), line); !done) return done;
  }
  const std::string sentence = on.lines().sentence();
  on.say_prose(Piece::Wording::Free,
               (sentence.empty() ? "" : sentence + "\n") + current_line_text(on));
  return {};
}

Result<void> step_by_line(Interpreter& on, const Arguments& arguments) {
  std::string_view how = "over";
  for (const char* other : {"into", "out", "back"}) {
    if (arguments.has(other)) how = other;
  }
  return make_move(on, on.lines().step(how, static_cast<std::size_t>(arguments.count("N", 0))));
}

Result<flow::Followed> followed_by_name(Interpreter& on, const Arguments& arguments) {
  flow::RunFlow& run = on.lines().lines().flow();
  if (arguments.has("entry")) {
    const Index index(arguments.count("N", 1));
    if (const auto entry = followed_entry(run, on.timeline().position(), 0, index)) return *entry;
    return fail(Errc::NotFound,
                text("no running member has entry {} in its log; `show n1 log` lists n1's entries",
                     index.value()));
  }
  const auto request = find_request(on, arguments.text("REQUEST"), run.recorded());
  if (!request) return fail(request.error());
  if (const auto followed = followed_of(run, *request)) return *followed;
  return fail(Errc::InvalidState,
              "this request of the leader has no log entry yet; take some steps first");
}

Result<void> follow_request(Interpreter& on, const Arguments& arguments) {
  if (arguments.has("entry") || arguments.has("REQUEST")) {
    const auto followed = followed_by_name(on, arguments);
    if (!followed) return fail(followed.error());
    on.lines().choose(*followed);
  }
  return make_move(on, on.lines().follow(arguments.has("back")));
}

Result<void> print_stack(Interpreter& on, const Arguments& /*none*/) {
  LineSession& session = on.lines();
  on.say_prose(Piece::Wording::Free, stack_text(session.lines(), session.point(), session.trail()));
  return {};
}

std::string goroutines_text(const sim::World& world, std::uint32_t member, bool has_idle) {
  if (!world.member(member).up()) return text("n{} is down\n", member);
  std::string out;
  std::size_t idle = 0;
  for (const flow::GoroutineState& one : flow::goroutines_of(world, member, SIZE_MAX)) {
    if (one.status == flow::GoroutineState::Status::Idle && !has_idle) {
      ++idle;
      continue;
    }
    const debugger::SourcePlace place = debugger::standing_line(world, one.goroutine);
    out += text("n{} {} {}{}\n", member, one.name, one.text,
                place.file == nullptr
                    ? ""
                    : text("  {}:{}", debugger::short_file_name(place.file->path()), place.line));
  }
  return idle == 0 ? out : out + text("n{}: {} idle\n", member, idle);
}

Result<void> print_goroutines(Interpreter& on, const Arguments& arguments) {
  if (auto runs = runs_orrerys_code(on); !runs) return runs;
  const auto only = arguments.has("MEMBER") ? member_of(on.world(), arguments.text("MEMBER")) : 0U;
  if (!only) return fail(only.error());
  for (std::uint32_t no = 1; no <= on.world().member_count(); ++no) {
    if (*only == 0 || *only == no)
      on.say_prose(Piece::Wording::Free, goroutines_text(on.world(), no, *only != 0));
  }
  return {};
}

constexpr std::array kLineSteppingCommands{
    CommandRow{.name = "line",
               .usage = "[over | into [N] | out | back]",
               .help = "steps by one line of Orrery's source. `over` and `back` stay in the "
                       "goroutine, across its waits. `into` enters a call, or goes to where the "
                       "work that the line hands on is taken up; N chooses among several. `out` "
                       "goes to the caller, or to the line that handed the work over",
               .example = "line into",
               .act = interruptible<step_by_line>},
    CommandRow{.name = "follow",
               .usage = "[back | entry N | REQUEST]",
               .help = "moves with a request, watch or log entry to the next line that decides "
                       "about it or hands it on. Without a name, it stays with the one that it "
                       "follows, or takes the latest request",
               .example = "follow",
               .act = interruptible<follow_request>},
    CommandRow{.name = "bt",
               .help = "prints the stack of the current line, through queues and messages back to "
                       "the client's call or the timer that caused it",
               .example = "bt",
               .act = interruptible<print_stack>},
    CommandRow{.name = "goroutines",
               .usage = "[MEMBER]",
               .help = "prints what each goroutine waits for, and the line at which it stands. "
                       "With MEMBER, it includes the idle ones",
               .example = "goroutines n1",
               .act = print_goroutines},
};

}  // namespace

std::span<const CommandRow> line_stepping_commands() {
  return kLineSteppingCommands;
}

}  // namespace orrery::script
