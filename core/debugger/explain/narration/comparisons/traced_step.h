// A step together with the conditions that it evaluated, and the functions that turn those into comparisons.
//   in: traced_step.cc, and one file for each view
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "explain/narration/comparison.h"
#include "explain/narration/step_context.h"

namespace orrery::narration {

struct TracedStep : StepScene {
  TracedStep(const sim::World& world_before, const sim::Action& what,
             const sim::World& world_after);

  std::vector<GuardRecord> conditions;

  // The records whose sentence, which is their `///` comment without its opening words, begins like this.
  std::vector<const GuardRecord*> all(std::string_view sentence) const;
  // The last of them, or null.
  const GuardRecord* last(std::string_view sentence) const;
  // A comparison with this step's number and member, and the record's outcome and line.
  Comparison comparison(Comparison::Topic topic, std::string_view kind,
                        const GuardRecord& record) const;
};

// An operand as the source spells it. Nothing if `&&` or `||` skipped it.
std::optional<std::int64_t> find_operand(const GuardRecord& record, std::string_view spelling);
// requires: the record has it
std::int64_t operand_of(const GuardRecord& record, std::string_view spelling);

// Each appends the comparisons for its view. requires: step.runs()
void find_log_comparisons(const TracedStep& step, std::vector<Comparison>& out);

}  // namespace orrery::narration
