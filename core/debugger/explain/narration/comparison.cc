#include "explain/narration/comparison.h"

#include <algorithm>

#include "base/assert.h"
#include "explain/narration/comparisons/traced_step.h"

namespace orrery::narration {

std::int64_t Comparison::operator[](std::string_view name) const {
  const auto found = numbers.find(name);
  check(found != numbers.end(), "a comparison of this kind has this number");
  return found->second;
}

std::vector<Comparison> comparisons_of_step(const sim::World& before, const sim::Action& action,
                                            const sim::World& after) {
  // An external program's conditions are not ours to record.
  if (!before.config().program.empty()) return {};
  const TracedStep step(before, action, after);
  if (!step.runs()) return {};
  std::vector<Comparison> out;
  find_log_comparisons(step, out);
  return out;
}

const Comparison* stated_among(const std::vector<Comparison>& comparisons) {
  const auto found = std::ranges::find_if(
      comparisons, [](const Comparison& one) { return !one.sentence.empty(); });
  return found == comparisons.end() ? nullptr : &*found;
}

std::vector<const Comparison*> comparisons_in(const Evidence& evidence, Comparison::Topic topic,
                                              std::uint32_t member) {
  std::vector<const Comparison*> out;
  if (evidence.comparisons == nullptr) return out;
  for (const Comparison& one : *evidence.comparisons) {
    if (one.topic == topic && (member == 0 || one.member == member)) out.push_back(&one);
  }
  return out;
}

}  // namespace orrery::narration
