#include "script/console/debugger/counterexample_run.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "compat/safety_rule_table.h"
#include "script/console/debugger/history_scan.h"
#include "script/console/syntax/script.h"
#include "sim/invariants/member_names.h"

namespace orrery::script {
namespace {

std::optional<Finding> violation_in(Interpreter& played, std::string_view invariant) {
  std::vector<Finding> all;
  for (const Finding& one : played.report(false).steps) all.push_back(one);
  // Violations found in a settled cluster belong to no step, so they are placed at the end of the run.
  for (const Violation& one : played.found_violations()) {
    all.push_back({played.timeline().position(), one});
  }
  const auto own = std::ranges::find_if(
      all, [&](const Finding& one) { return one.what.invariant == invariant; });
  if (own != all.end()) return *own;
  return all.empty() ? std::nullopt : std::optional(all.front());
}

Result<std::vector<Command>> counterexample_commands(SafetyRule rule,
                                                     rule_catalog::RuleState state) {
  const auto script = read_script(text("{}.crank", server::row_of(rule).name),
                                  rule_catalog::counterexample_of(rule, state));
  if (!script) return fail(script.error());
  std::vector<Command> out;
  for (const ScriptBlock& block : script->blocks) {
    out.insert(out.end(), block.commands.begin(), block.commands.end());
  }
  return out;
}

}  // namespace

Result<CounterexampleRun> run_counterexample(SafetyRule rule, rule_catalog::RuleState state) {
  const auto commands = counterexample_commands(rule, state);
  if (!commands) return fail(commands.error());
  // The story refers to lines of the script with the rule off. The other one has the same commands, except for `rule`.
  auto numbered = counterexample_commands(rule, rule_catalog::RuleState::Off);
  if (!numbered) return fail(numbered.error());
  if (numbered->size() != commands->size()) {
    std::erase_if(*numbered,
                  [](const Command& one) { return arguments_of(one.body, "rule") != nullptr; });
  }
  const std::vector<rule_catalog::StoryStep> steps = rule_catalog::story_of(rule);
  std::vector<StoryMoment> story;
  story.reserve(steps.size());
  for (const rule_catalog::StoryStep& step : steps) story.push_back({step.sentence});
  Interpreter played;
  for (std::size_t at = 0; at < commands->size(); ++at) {
    const Outcome outcome = played.execute((*commands)[at]);
    if (outcome.error) return fail(*outcome.error);
    const std::size_t line = (*numbered)[std::min(at, numbered->size() - 1)].place.line;
    for (std::size_t i = 0; i < steps.size(); ++i) {
      if (line <= steps[i].last_line) story[i].position = played.timeline().position();
    }
  }
  std::optional<Finding> found = violation_in(played, server::row_of(rule).invariant);
  if (found)
    found->what.sentence = invariants::with_member_names(found->what.sentence, played.world());
  return CounterexampleRun{played.timeline(), std::move(story), std::move(found)};
}

void adopt_keeping_line_breakpoints(Interpreter& on, sim::Timeline timeline) {
  const std::vector<Breakpoint> breakpoints = on.breakpoints();
  on.adopt(std::move(timeline));
  for (const Breakpoint& one : breakpoints) {
    const bool is_kept =
        one.trigger.kind == Trigger::Kind::Line && one.trigger.member <= on.world().member_count();
    if (is_kept) add_breakpoint(on, one.trigger, one.stops_from);
  }
}

}  // namespace orrery::script
