#include "course/open_goal.h"

#include <algorithm>
#include <string>

#include "base/text.h"
#include "script/console/syntax/parser.h"
#include "script/language/expression/evaluate.h"

namespace orrery::course {

namespace {

// The front ends ask after every command, so the search must not delay the next one.
constexpr std::size_t kMaxStepsBack = 20'000;
constexpr std::size_t kMaxCallbacksAhead = 400;  // one for every 16 steps

bool meets_all(const script::Interpreter& run, const std::vector<TaskCondition>& conditions) {
  return std::ranges::all_of(conditions, [&](const TaskCondition& one) {
    return script::holds(one.expression, run.terms(one.expression)).value_or(false);
  });
}

std::size_t step_run_past(script::Interpreter run, std::size_t task_start,
                          const std::vector<TaskCondition>& conditions) {
  const sim::Timeline& timeline = run.timeline();
  const auto& commands = timeline.branches()[timeline.branch()].commands;
  std::size_t from =
      std::max(task_start, timeline.position() - std::min(timeline.position(), kMaxStepsBack));
  if (!commands.empty()) from = std::max(from, commands.back().at);
  const std::size_t step = last_step_meeting(run, from, conditions);
  // The search leaves out the checks of a settled cluster, so the run has the last word.
  return step != 0 && run.go_to(step) && meets_all(run, conditions) ? step : 0;
}

// 0 = waiting is not enough.
std::size_t step_met_by_waiting(script::Interpreter run,
                                const std::vector<TaskCondition>& conditions) {
  std::vector<std::string> goals;
  goals.reserve(conditions.size());
  for (const TaskCondition& one : conditions)
    goals.push_back(text("({})", script::to_text(one.expression)));
  std::size_t callbacks = 0;
  run.set_look_up([&] { return ++callbacks <= kMaxCallbacksAhead; });
  run.breakpoint_set() = {};
  const auto wait =
      script::parse_command_text("", text("until {} within 10s", joined(goals, " and ")));
  if (wait) run.execute(*wait);
  return meets_all(run, conditions) ? run.timeline().position() : 0;
}

// What the term `violations` counts at an earlier position of the branch. An `always` that holds again still counts.
std::vector<std::string> violated_until(const script::Interpreter& run, const sim::World& world,
                                        std::size_t at, const Sequence<script::Finding>& findings) {
  std::vector<std::string> out = run.monitor().violated_at(world, at, findings, run.tracer());
  std::erase(out, "always");
  for (const script::WatchedInvariant& one : run.invariants()) {
    if (one.broken_at && *one.broken_at <= at) out.emplace_back("always");
  }
  return out;
}

}  // namespace

std::size_t last_step_meeting(script::Interpreter& run, std::size_t from,
                              const std::vector<TaskCondition>& conditions) {
  const bool counts_violations = std::ranges::any_of(conditions, [](const TaskCondition& one) {
    return script::has_term(one.expression, "violations");
  });
  const auto findings =
      counts_violations ? run.monitor().log().findings(run.timeline(), run.timeline().position())
                        : Sequence<script::Finding>();
  std::size_t out = 0;
  sim::World world = run.world_at(from);
  for (std::size_t at = from;; ++at) {
    const script::WorldTerms terms(world, counts_violations
                                              ? violated_until(run, world, at, findings)
                                              : std::vector<std::string>());
    const auto holds = [&](const TaskCondition& one) {
      return script::holds(one.expression, terms).value_or(false);
    };
    if (std::ranges::all_of(conditions, holds)) out = at;
    if (at == run.timeline().position()) return out;
    if (!world.perform(run.timeline().action_before(at + 1))) return out;
  }
}

OpenGoal examine_open_goal(LabProgress& course) {
  const script::Interpreter& run = course.session().interpreter();
  const std::size_t task_start = course.setup().position();
  if (!run.timeline().at_tip() || run.timeline().position() <= task_start) return {};
  // A copy of the run shares its external nodes, which looking ahead would advance.
  if (!run.world().config().program.empty()) return {};
  const std::vector<TaskCondition> conditions = course.conditions();
  if (meets_all(run, conditions)) return {};
  const std::size_t held_at = step_run_past(run, task_start, conditions);
  const std::size_t due_at = held_at == 0 ? step_met_by_waiting(run, conditions) : 0;
  return {.held_at = held_at, .is_pending = due_at != 0, .due_at = due_at};
}

}  // namespace orrery::course
