// Implements the commands that inspect the world without changing it.
#include <algorithm>
#include <array>

#include "base/text.h"
#include "debugger/lines/field_path.h"
#include "debugger/lines/line_debugger.h"
#include "script/console/commands/command_groups.h"
#include "script/console/commands/name_lookup.h"
#include "script/console/commands/why.h"
#include "script/console/debugger/line_session.h"
#include "script/console/interpreter.h"
#include "script/console/show/describe.h"
#include "script/console/show/server_log.h"
#include "script/console/show/show.h"
#include "script/console/show/show_program.h"
#include "script/console/show/show_story.h"
#include "script/labs/hidden_rule.h"
#include "script/language/expression/evaluate.h"
#include "script/language/text/duration.h"

namespace orrery::script {

namespace {

Result<void> show_violations(Interpreter& on) {
  if (!on.check_invariants()) return on.stopped();
  std::string out;
  for (const Violation& one : on.found_violations()) {
    out += text("{}: {}\n", one.invariant, one.sentence);
  }
  on.say_prose(Piece::Wording::Labeled, out.empty() ? "no invariant is violated\n" : out);
  return {};
}

Result<void> show_server_log(Interpreter& on, const std::string& name) {
  const auto member = name.empty() ? Result<std::uint32_t>(0) : member_of(on.world(), name);
  if (!member) return fail(member.error());
  ServerLog& log = on.monitor().server_log();
  if (!log.catch_up(on.timeline(), on.progress_callback())) return on.stopped();
  for (const ServerLogLine& line : log.lines(on.timeline(), *member)) {
    on.print(text("{:>6} {}  n{} {:<5} {}", line.position, clock_text(line.when), line.member,
                  to_text(line.level), line.text));
  }
  return {};
}

Result<void> show(Interpreter& on, const Arguments& arguments) {
  if (arguments.has("me")) {
    on.demand(Guidance::ShowMe);
    return {};
  }
  const ShowTarget target = what_to_show(arguments);
  if (target.party.empty() && target.aspect == "violations") return show_violations(on);
  if (arguments.has("server-log")) return show_server_log(on, arguments.text("MEMBER"));
  if (target.aspect == "server-log") return show_server_log(on, target.party);
  if (arguments.has("story")) {
    const std::string story =
        show_story(on.timeline(), arguments.count("N", 20), on.progress_callback());
    if (!on.progress_callback().lasts(0, 0)) return on.stopped();
    on.say_prose(Piece::Wording::Narration, story);
    return {};
  }
  auto of_program = show_program(on.world(), target, on.tracer());
  auto output = of_program ? *std::move(of_program) : shown(on.world(), target);
  if (!output) return fail(output.error());
  const auto hide = [&](std::string_view fact) {
    const std::size_t line = output->find(text("\n{} {}: ", target.party, fact));
    if (line != std::string::npos) output->erase(line, output->find('\n', line + 1) - line);
  };
  if (hides_rules(on)) hide("without");
  if (on.in_lab()) hide("quirks");
  on.say(Piece::Kind::Output, std::move(*output));
  return {};
}

Result<void> print_variable(Interpreter& on, const Capture& path) {
  const Result<debugger::ShownValue> value =
      debugger::LineDebugger(step_to_debug(on)).variable_at(path.text);
  if (value) {
    on.say_prose(Piece::Wording::Free, printed_value(*value));
    return {};
  }
  if (value.error().code != Errc::NotFound) return fail_at(path.place, value.error().detail);
  return fail(Errc::Syntax,
              text("{} ({})", why_not_a_term(path.place, path.text).detail, value.error().detail));
}

Result<void> print(Interpreter& on, const Arguments& arguments) {
  const Expression expression = arguments.expression("EXPR");
  if (expression.empty()) return print_variable(on, *arguments.find("EXPR"));
  if (has_term(expression, "violations") && !on.check_invariants()) return on.stopped();
  const auto value = evaluate(expression, on.terms(expression));
  if (!value) return fail(value.error());
  on.print(to_text(*value));
  return {};
}

Result<void> history(Interpreter& on, const Arguments& arguments) {
  const std::size_t end = on.timeline().position();
  std::size_t at = end - std::min<std::size_t>(end, arguments.count("N", 20));
  sim::World world_then = on.world_at(at);
  for (; at < end; ++at) {
    if (!on.progress_callback().lasts(at, end)) return on.stopped();
    const sim::Action& action = on.timeline().action_before(at + 1);
    const std::string what = describe(world_then, action);
    const auto done = world_then.perform(action);
    if (!done) return done;
    on.print(text("{:>6} {}  {}", at + 1, clock_text(world_then.now()), what));
  }
  return {};
}

Result<void> diff(Interpreter& on, const Arguments& arguments) {
  const std::size_t end = on.timeline().position();
  const std::uint64_t count = arguments.count("N", 1);
  if (count > end) {
    return fail(Errc::InvalidArgument, text("there are only {} steps before the current one", end));
  }
  auto before = state_lines(on.world_at(end - count));
  auto after = state_lines(on.world());
  if (hides_rules(on)) {
    const auto names_rules = [](const StateLine& line) { return line.first.ends_with(" without"); };
    std::erase_if(before, names_rules);
    std::erase_if(after, names_rules);
  }
  auto old = before.begin();
  for (const auto& [name, value] : after) {
    for (; old != before.end() && old->first < name; ++old) {
      on.print(text("- {}: {}", old->first, old->second));
    }
    const bool known = old != before.end() && old->first == name;
    if (!known) {
      on.print(text("+ {}: {}", name, value));
    } else if (old->second != value) {
      on.print(text("  {}: {} -> {}", name, old->second, value));
    }
    if (known) ++old;
  }
  for (; old != before.end(); ++old) on.print(text("- {}: {}", old->first, old->second));
  return {};
}

Result<void> counters(Interpreter& on, const Arguments& /*none*/) {
  client::WatchCost old;
  client::WatchCost now;
  for (const auto& [no, client] : on.world().clients()) {
    old += client->old_traffic();
    now += client->new_traffic();
  }
  on.print(text("{:<16}{:>12}{:>12}", "", "v2 polls", "v3 streams"));
  const auto row = [&](std::string_view name, std::uint64_t a, std::uint64_t b) {
    on.print(text("{:<16}{:>12}{:>12}", name, a, b));
  };
  row("connections", old.connections, now.connections);
  row("opened", old.opened, now.opened);
  row("requests", old.requests, now.requests);
  row("bytes sent", old.bytes_sent, now.bytes_sent);
  row("bytes received", old.bytes_received, now.bytes_received);
  row("events", old.events, now.events);
  row("lost events", old.lost, now.lost);
  return {};
}

constexpr std::array kWhyFlags{
    FlagRow{"details", '\0', "", "",
            "add step numbers, source lines and every remedy that was tried"},
    FlagRow{"json", '\0', "", "", "print the answer as JSON"},
    FlagRow{"report", '\0', "", "",
            "print the answer as a Markdown report, with a script that reproduces the run"},
    FlagRow{"real-data", '\0', "", "",
            "keep a real cluster's keys, values and names in the report"},
};

constexpr std::array kLookCommands{
    CommandRow{
        .name = "why",
        .usage = "[QUESTION]",
        .flags = kWhyFlags,
        .help = "answers a question about a thing (`w1`, `key a`, `leader`, `violation`) or about "
                "step N, and tests each cause by replaying the run without it. Other words, or a "
                "pasted error, search the questions that the run can answer. `why not CONDITION` "
                "explains why a condition is "
                "false. For an action that cannot run yet, explains what it is waiting for",
        .example = "why did my watch stop",
        .act = why_command},
    CommandRow{.name = "show",
               .usage = "[me | story [N] | server-log [MEMBER] | [PARTY] [ASPECT]]",
               .help = "shows the state of the cluster, a member or a client. `show story` "
                       "describes the last N events in words. `show server-log` prints the server "
                       "logs. `show me` gives a solution to the lab's task",
               .example = "show n2 log",
               .default_arguments = "20",
               .act = show},
    CommandRow{.name = "print",
               .usage = "EXPR",
               .help = "prints the value of an expression, or of a variable that `source` shows, "
                       "as in `print progress[n2].match`",
               .example = "print n1.applied - n2.applied",
               .act = print},
    CommandRow{.name = "history",
               .usage = "[N]",
               .help = "lists the last N steps of the simulation",
               .example = "history 10",
               .default_arguments = "20",
               .act = history},
    CommandRow{.name = "diff",
               .usage = "[N]",
               .help = "shows how the last N steps changed the cluster's state",
               .example = "diff 5",
               .default_arguments = "1",
               .act = diff},
    CommandRow{.name = "counters",
               .help = "compares etcd v2 long polling with v3 watch streams by counting the "
                       "requests, bytes and connections that each used",
               .example = "counters",
               .act = counters},
};

}  // namespace

std::span<const CommandRow> look_commands() {
  return kLookCommands;
}

}  // namespace orrery::script
