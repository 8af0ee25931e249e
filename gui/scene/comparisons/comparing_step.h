// ComparingStep is a step together with the conditions that it evaluated. A condition is known by its safety rule or by
// the name of an operand, so that its comment can be reworded.
//   in: comparison.cc
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "base/condition_trace.h"
#include "base/safety_rules.h"
#include "gui/scene/comparisons/comparison.h"
#include "narration/step_context.h"

namespace orrery::scene {

struct ComparingStep : narration::StepScene {
  // requires: step.runs()
  explicit ComparingStep(const narration::StepScene& step);

  // The last such condition, or null.
  const GuardRecord* last_of(SafetyRule rule) const;
  const GuardRecord* last_with(std::string_view operand) const;
  // A comparison of this step's member, at the line of `condition` unless that is null.
  Comparison comparison(ChangeView view, Comparison::Detail detail, bool held,
                        const GuardRecord* condition) const;

  std::vector<GuardRecord> conditions;
};

// An operand as the source spells it; 0 if `&&` or `||` skipped it.
std::int64_t signed_operand(const GuardRecord& condition, std::string_view name);
std::uint64_t unsigned_operand(const GuardRecord& condition, std::string_view name);

std::optional<Comparison> find_log_comparison(const ComparingStep& step);
std::optional<Comparison> find_store_comparison(const ComparingStep& step);
std::optional<Comparison> find_watch_comparison(const ComparingStep& step);

}  // namespace orrery::scene
