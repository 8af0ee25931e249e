#include "gui/scene/comparisons/comparison.h"

#include <algorithm>
#include <ranges>
#include <utility>

#include "gui/scene/base/memo.h"
#include "gui/scene/comparisons/comparing_step.h"
#include "sim/replay.h"

namespace orrery::scene {
namespace {

template <class Test>
const GuardRecord* last_condition(const std::vector<GuardRecord>& conditions, const Test& test) {
  const auto found = std::ranges::find_if(conditions | std::views::reverse, test);
  return found == conditions.rend() ? nullptr : &*found;
}

const std::int64_t* find_recorded_operand(const GuardRecord& condition, std::string_view name) {
  for (const auto& [spelling, value] : condition.facts) {
    if (spelling == name) return &value;
  }
  return nullptr;
}

}  // namespace

ComparingStep::ComparingStep(const narration::StepScene& step)
    : StepScene(step), conditions(before.explain(action).guards) {}

const GuardRecord* ComparingStep::last_of(SafetyRule rule) const {
  return last_condition(conditions, [&](const GuardRecord& one) { return one.rule == rule; });
}

const GuardRecord* ComparingStep::last_with(std::string_view operand) const {
  return last_condition(conditions, [&](const GuardRecord& one) {
    return find_recorded_operand(one, operand) != nullptr;
  });
}

Comparison ComparingStep::comparison(ChangeView view, Comparison::Detail detail, bool held,
                                     const GuardRecord* condition) const {
  Comparison out{.detail = std::move(detail), .view = view, .member = member, .held = held};
  if (condition == nullptr) return out;
  out.is_rule_off = condition->ignored;
  out.file = condition->file;
  out.line = condition->line;
  return out;
}

std::int64_t signed_operand(const GuardRecord& condition, std::string_view name) {
  const std::int64_t* found = find_recorded_operand(condition, name);
  return found == nullptr ? 0 : *found;
}

std::uint64_t unsigned_operand(const GuardRecord& condition, std::string_view name) {
  return static_cast<std::uint64_t>(signed_operand(condition, name));
}

std::optional<Comparison> comparison_of_step(const sim::World& before, const sim::Action& action,
                                             const sim::World& after) {
  // An external program's conditions are not Orrery's to record.
  if (!before.config().program.empty()) return std::nullopt;
  const narration::StepScene step(before, action, after);
  const bool runs_code = step.lane != nullptr || step.is_arrival();
  if (!step.runs() || !runs_code || sim::reads_large_store(before, action)) return std::nullopt;
  const ComparingStep traced(step);
  return find_log_comparison(traced)
      .or_else([&] { return find_store_comparison(traced); })
      .or_else([&] { return find_watch_comparison(traced); });
}

std::shared_ptr<const Comparison> last_comparison(const sim::Timeline& timeline,
                                                  const sim::World* before) {
  const std::size_t at = timeline.position();
  if (at == 0) return nullptr;
  const sim::Action action = timeline.action_before(at);
  // The headline and each of the four views ask for it.
  static Memo<std::optional<Comparison>, 2, std::pair<Digest, std::string>> memo;
  const auto found = memo.get({timeline.world().digest(), sim::to_text(action)}, [&] {
    return comparison_of_step(
        before != nullptr ? *before : sim::Timeline(timeline).world_at(at - 1), action,
        timeline.world());
  });
  return *found ? std::shared_ptr<const Comparison>(found, &**found) : nullptr;
}

}  // namespace orrery::scene
