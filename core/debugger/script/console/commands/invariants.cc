// Implements the commands that state and check expectations and invariants.
#include <algorithm>
#include <array>

#include "base/strings/excerpt.h"
#include "base/strings/plural.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "script/console/commands/command_groups.h"
#include "script/console/commands/time_limit.h"
#include "script/console/interpreter.h"
#include "script/console/shell/pasted_results.h"
#include "script/console/show/history_terms.h"
#include "script/language/text/duration.h"

namespace orrery::script {

namespace {

Result<void> expect_output(Interpreter& on, const Arguments& arguments) {
  std::vector<std::string> lines =
      line_texts(on.last_request().output(on.world(), arguments.text("WATCH")));
  while (!lines.empty() && lines.back().empty()) lines.pop_back();
  std::vector<std::string> expected;
  for (const SourceLine& line : arguments.lines_below()) expected.push_back(line.text);
  if (lines == expected) return {};
  const auto differ = std::ranges::mismatch(lines, expected);
  const auto shown = [](auto at, const std::vector<std::string>& all) {
    return at == all.end() ? std::string("the end") : quoted(*at);
  };
  return fail(Errc::Expectation, text("the output differs in line {}: expected {}, found {}",
                                      differ.in1 - lines.begin() + 1, shown(differ.in2, expected),
                                      shown(differ.in1, lines)));
}

Result<void> expect_pasted(Interpreter& on, const std::string& pasted) {
  const client::Call* call = on.last_request().call(on.world());
  // What these print is about the machines.
  const bool only_outcome =
      call != nullptr && (call->each || holds_alternative<rpc::ClusterRequest>(call->request) ||
                          holds_alternative<rpc::MaintenanceRequest>(call->request));
  const auto printed = [&] { return on.last_request().output(on.world(), ""); };
  // A watch gets the events of the past when its member next looks for watchers that are behind.
  if (call == nullptr && (pasted.empty() || !agrees_with_pasted(printed(), pasted, false))) {
    const auto stop = on.advance(stop_when::Never{}, on.world().now() + millis(300).value());
    if (!stop) return fail(stop.error());
  }
  const std::string own = printed();
  if (agrees_with_pasted(own, pasted, only_outcome)) return {};
  return fail(Errc::Expectation, text("differs from the pasted output: the simulator prints {}",
                                      own.empty() ? "nothing" : excerpt(trimmed(own))));
}

Result<void> expect_eventually(Interpreter& on, const Expression& invariant, Nanos within) {
  const auto stop =
      on.advance(stop_when::Holds{invariant}, time_limit_after(on.world().now(), within));
  if (!stop) return fail(stop.error());
  if (*stop == RunStop::Reached) return {};
  return fail(Errc::Expectation,
              text("{} did not become true within {}", to_text(invariant), duration_text(within)));
}

Result<void> expect(Interpreter& on, const Arguments& arguments) {
  if (arguments.has("output")) return expect_output(on, arguments);
  if (arguments.has("pasted")) return expect_pasted(on, arguments.text("VALUE"));
  const Expression invariant = arguments.expression("ASSERTION");
  if (auto checked = check_messages_in(invariant, on.world()); !checked) return checked;
  if (const auto within = eventually_within(invariant))
    return expect_eventually(on, invariant, *within);
  if (has_term(invariant, "violations") && !on.check_invariants()) return on.stopped();
  return require_holds(invariant, on.terms(invariant), "expectation failed:");
}

Result<void> always(Interpreter& on, const Arguments& arguments) {
  std::string name = arguments.text("NAME:");
  name.pop_back();
  const std::uint64_t violations = on.monitor().user_violations();
  const Result<void> added = on.add_invariant(std::move(name), arguments.expression("CONDITION"));
  const bool is_violated = on.monitor().user_violations() > violations;
  return is_violated && arguments.is_on("--violated") ? Result<void>() : added;
}

Result<void> forget(Interpreter& on, const Arguments& arguments) {
  return on.monitor().forget(arguments.text("NAME"));
}

std::string_view truth_text(std::optional<bool> truth) {
  if (!truth) return "unknown";
  return *truth ? "holds" : "does not hold";
}

void print_invariant(Interpreter& on, const WatchedInvariant& one) {
  on.print(text("always {}: {} ({}{})", one.name, to_text(one.invariant), truth_text(one.holds),
                one.broken_at ? text(", broken at step {}", *one.broken_at) : ""));
}

Result<void> invariants(Interpreter& on, const Arguments& /*none*/) {
  for (const WatchedInvariant& one : on.invariants()) print_invariant(on, one);
  return {};
}

constexpr std::array kAlwaysFlags{
    FlagRow{"violated", '\0', "", "",
            "do not fail if it is violated already, so that `why violation` can explain that"},
};

constexpr std::array kInvariantCommands{
    CommandRow{
        .name = "expect",
        .traits = {Trait::Checks},
        .usage = "(output [WATCH] | pasted VALUE | ASSERTION)",
        .block = Block::Output,
        .help = "asserts that a condition is true. `expect output` compares the following "
                "script lines with the output of WATCH or the last client command. `expect pasted` "
                "compares that with what a real cluster printed, apart from IDs and revisions",
        .example = "expect all m: m.applied == n1.applied",
        .act = expect},
    CommandRow{.name = "always",
               .usage = "NAME: CONDITION",
               .flags = kAlwaysFlags,
               .help = "adds an invariant that must hold after every later step",
               .example = "always together: not any m: m.applied > leader.commit",
               .act = always},
    CommandRow{.name = "forget",
               .usage = "NAME",
               .help = "removes the invariant NAME that `always` added",
               .example = "forget together",
               .act = forget},
    CommandRow{.name = "invariants",
               .traits = {Trait::Inspects},
               .help = "lists the invariants added with `always`, and whether they hold",
               .example = "invariants",
               .act = invariants},
};

}  // namespace

std::span<const CommandRow> invariant_commands() {
  return kInvariantCommands;
}

}  // namespace orrery::script
