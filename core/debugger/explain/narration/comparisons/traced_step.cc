#include "explain/narration/comparisons/traced_step.h"

#include <algorithm>

#include "base/assert.h"

namespace orrery::narration {

TracedStep::TracedStep(const sim::World& world_before, const sim::Action& what,
                       const sim::World& world_after)
    : StepScene(world_before, what, world_after) {
  if (runs()) conditions = before.explain(action).guards;
}

std::vector<const GuardRecord*> TracedStep::all(std::string_view sentence) const {
  std::vector<const GuardRecord*> out;
  for (const GuardRecord& record : conditions) {
    if (record.description.starts_with(sentence)) out.push_back(&record);
  }
  return out;
}

const GuardRecord* TracedStep::last(std::string_view sentence) const {
  const std::vector<const GuardRecord*> found = all(sentence);
  return found.empty() ? nullptr : found.back();
}

Comparison TracedStep::comparison(Comparison::Topic topic, std::string_view kind,
                                  const GuardRecord& record) const {
  return {.topic = topic,
          .kind = kind,
          .step = static_cast<std::size_t>(after.steps()),
          .member = member,
          .held = record.held,
          .is_ignored = record.ignored,
          .file = record.file,
          .line = record.line};
}

std::optional<std::int64_t> find_operand(const GuardRecord& record, std::string_view spelling) {
  const auto found =
      std::ranges::find(record.facts, spelling, &decltype(record.facts)::value_type::first);
  return found == record.facts.end() ? std::nullopt : std::optional(found->second);
}

std::int64_t operand_of(const GuardRecord& record, std::string_view spelling) {
  const std::optional<std::int64_t> found = find_operand(record, spelling);
  check(found.has_value(), "the condition has an operand that is spelled like this");
  return found.value_or(0);
}

}  // namespace orrery::narration
