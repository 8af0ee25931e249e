#include "cli/control/control_script.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/text.h"
#include "script/console/play_lines.h"
#include "script/console/syntax/parser.h"
#include "sim/students_code.h"

namespace orrery::cli {

namespace {

constexpr std::string_view kControlCommands =
    "client requests, faults, run, until, settle, step, expect, show, print and help";

bool is_control_command(const script::CommandRow& row) {
  const bool acts = row.group == script::Group::Client || row.group == script::Group::Stepping ||
                    row.group == script::Group::Fault;
  if (acts) return row.name != "snapshot";
  return row.name == "expect" || row.name == "show" || row.name == "print" || row.name == "help";
}

// A live server keeps no history, and these replay it.
bool replays_history(const script::PlainCommand& command) {
  const bool is_show = command.row->name == "show";
  return std::ranges::any_of(command.arguments.captures(), [&](const script::Capture& one) {
    const auto is = [&](std::string_view word) { return one.name == word || one.text == word; };
    return one.name == "--batch-limit" || script::has_term(one.expression, "violations") ||
           script::asks_about_history(one.expression) ||
           (is_show && (is("story") || is("server-log") || is("violations")));
  });
}

Result<void> check_control_command(const script::Command& command) {
  const auto* plain = get_if<script::PlainCommand>(&command.body);
  if (plain == nullptr || !is_control_command(*plain->row)) {
    return script::fail_at(
        command.place,
        text("this command is not available through --control, which accepts {}", kControlCommands),
        Errc::Unsupported);
  }
  if (replays_history(*plain)) {
    return script::fail_at(
        command.place,
        "this command needs the run's history, which a live server does not keep; start "
        "it with --record FILE and open that file in `orrery console`",
        Errc::Unsupported);
  }
  if (!plain->row->is(script::Trait::Nests)) return {};
  const script::Capture& nested = *plain->arguments.find("TEXT");
  script::SourceLine line = script::line_at(nested.place, nested.text);
  std::ranges::replace(line.text, '%', '1');
  const auto inner = script::parse_command(line);
  return inner ? check_control_command(*inner) : fail(inner.error());
}

Result<script::Script> control_script_of(std::string_view lines) {
  auto script = script::parse_lines("request", lines);
  if (!script) return script;
  if (script->blocks.empty()) {
    return fail(Errc::Syntax,
                "expected commands in the HTTP request's body, such as: crash leader");
  }
  for (const script::ScriptBlock& block : script->blocks) {
    for (const script::Command& command : block.commands) {
      if (const auto known = check_control_command(command); !known) return fail(known.error());
    }
  }
  return script;
}

// Events are counted in a run's history, which a live server has only during a control request.
Result<void> check_no_event_is_awaited(script::Interpreter& ahead) {
  for (const std::string& line : ahead.conditions().waiting_lines(ahead.timeline())) {
    const auto command = script::parse_command_text("request", line);
    const auto* when = command ? script::arguments_of(command->body, "when") : nullptr;
    if (when == nullptr || when->text("EVENT").empty()) continue;
    return fail(Errc::Unsupported,
                text("`{}` was still waiting at the end of the request, so the request was undone; "
                     "a running server cannot wait for an event, but it can for a condition, such "
                     "as `when n1.commit > 5 crash n1`",
                     line));
  }
  return {};
}

script::Outcome refused_with(Error error) {
  script::Outcome out;
  out.error = std::move(error);
  return out;
}

}  // namespace

script::Outcome run_control_script(net::LiveServer& server, net::LiveWorld& live,
                                   std::string_view lines) {
  const auto script = control_script_of(lines);
  if (!script) return refused_with(script.error());
  sim::Timeline timeline = sim::Timeline::continuing(live.world());
  timeline.keep_few_checkpoints();
  script::Interpreter ahead(std::move(timeline));
  ahead.conditions() = live.conditions();
  ahead.set_look_up([&] { return !server.is_stopping(); });
  script::Outcome outcome;
  try {
    outcome = script::play_lines(ahead, *script);
    check(ahead.timelines() == 0 && ahead.world().config() == live.world().config(),
          "the lines continue the live run");
  } catch (const ContractViolation& violation) {
    return refused_with(
        {.code = Errc::Internal,
         .detail = text("{}; the request was undone: {}", sim::whose_error(), violation.what())});
  }
  if (const auto over = check_no_event_is_awaited(ahead); !over) return refused_with(over.error());
  live.conditions() = std::move(ahead.conditions());
  server.fast_forward(ahead.timeline(), ahead.idle());
  return outcome;
}

}  // namespace orrery::cli
