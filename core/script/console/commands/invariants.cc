// Commands that state what must hold, and look whether it does.
#include <algorithm>
#include <array>

#include "base/text.h"
#include "script/console/commands/command_groups.h"
#include "script/console/interpreter.h"
#include "script/language/text/duration.h"
#include "sim/narration/naming.h"

namespace orrery::lang {

namespace {

Result<void> expect_output(Interpreter& on, const Arguments& arguments) {
  std::vector<std::string> lines = line_texts(on.last_output(arguments.text("WATCH")));
  while (!lines.empty() && lines.back().empty()) lines.pop_back();
  std::vector<std::string> wanted;
  for (const SourceLine& line : arguments.lines_below()) wanted.push_back(line.text);
  if (lines == wanted) return {};
  const auto differ = std::ranges::mismatch(lines, wanted);
  const auto shown = [](auto at, const std::vector<std::string>& all) {
    return at == all.end() ? std::string("the end") : quoted(*at);
  };
  return fail(Errc::Expectation, text("the output differs in line {}: expected {}, found {}",
                                      differ.in1 - lines.begin() + 1, shown(differ.in2, wanted),
                                      shown(differ.in1, lines)));
}

Result<void> expect_eventually(Interpreter& on, const Expression& invariant, Nanos within) {
  const auto stop = on.advance(Interpreter::Holds{invariant}, on.world().now() + within.value());
  if (!stop) return fail(stop.error());
  if (*stop == Interpreter::Stop::Reached) return {};
  return fail(Errc::Expectation,
              text("it did not come to {} within {}", to_text(invariant), duration_text(within)));
}

Result<void> expect(Interpreter& on, const Arguments& arguments) {
  if (arguments.has("output")) return expect_output(on, arguments);
  const Expression invariant = arguments.expression("CLAIM");
  if (const auto within = eventually_within(invariant))
    return expect_eventually(on, invariant, *within);
  return on.require(invariant, "it does not hold that");
}

Result<void> always(Interpreter& on, const Arguments& arguments) {
  std::string name = arguments.text("NAME:");
  name.pop_back();
  return on.add_invariant(std::move(name), arguments.expression("CONDITION"));
}

Result<void> break_when(Interpreter& on, const Arguments& arguments) {
  on.add_breakpoint(arguments.expression("CONDITION"), arguments.count("N", 1));
  return {};
}

Result<void> forget(Interpreter& on, const Arguments& arguments) {
  if (!arguments.has("N")) return on.forget_invariant(arguments.text("NAME"));
  return on.forget_invariant(std::to_string(arguments.count("N", 0)));
}

Result<void> invariants(Interpreter& on, const Arguments& /*none*/) {
  for (const WatchedInvariant& one : on.invariants()) {
    const std::string light = !one.light ? "unknown" : *one.light ? "holds" : "does not hold";
    std::string more = one.broken_at ? text(", broken at step {}", *one.broken_at) : std::string();
    if (one.is_break) more = ", met " + narration::count_words(one.hits, "time");
    if (one.stops_from > 1) more += text(", stops from time {} on", one.stops_from);
    on.print(text("{} {}: {} ({}{})", one.is_break ? "break" : "always", one.name,
                  to_text(one.invariant), light, more));
  }
  return {};
}

constexpr std::array kInvariantCommands{
    CommandRow{
        .name = "expect",
        .usage = "(output [WATCH] | CLAIM)",
        .block = Block::Output,
        .help = "states what holds here; expect output: what was printed, in the lines that follow",
        .example = "expect all m: m.applied == n1.applied",
        .act = expect},
    CommandRow{.name = "always",
               .usage = "NAME: CONDITION",
               .help = "states what must hold after every step from here on",
               .example = "always together: not any m: m.applied > leader.commit",
               .act = always},
    CommandRow{.name = "break",
               .usage = "[hit N] CONDITION",
               .help = "stops running when a condition becomes true; hit N: from the Nth time on",
               .example = "break n2.role == leader",
               .act = break_when},
    CommandRow{.name = "forget",
               .usage = "(N | NAME)",
               .help = "takes an always claim or a breakpoint away",
               .example = "forget together",
               .act = forget},
    CommandRow{.name = "claims",
               .help = "lists the claims and breakpoints with their lights",
               .example = "claims",
               .act = invariants},
};

}  // namespace

std::span<const CommandRow> invariant_commands() {
  return kInvariantCommands;
}

}  // namespace orrery::lang
