#include "narration/condition_text.h"

#include <vector>

#include "base/text.h"

namespace orrery::narration {
namespace {

// Conditions record only numbers, so server/simulator/locks.cc records a lock's owner as the number of its LaneKind.
bool tests_lock(const GuardRecord& condition) {
  return condition.file.ends_with("server/simulator/locks.cc") && !condition.facts.empty() &&
         condition.facts.front().first.ends_with(".owner");
}

// Nearly everything in the server is reached through these two.
std::string_view without_context(std::string_view name) {
  for (const std::string_view prefix : {"context.", "memory."}) {
    if (name.starts_with(prefix)) name.remove_prefix(prefix.size());
  }
  return name;
}

}  // namespace

bool is_tested_in(const GuardRecord& condition, std::string_view function) {
  return !condition.rule && condition.function.contains(text("{}(", function));
}

std::optional<server::LaneKind> lock_owner(const GuardRecord& condition) {
  if (!tests_lock(condition) || condition.held) return std::nullopt;
  return static_cast<server::LaneKind>(condition.facts.front().second);
}

std::string operands_text(const GuardRecord& condition, std::string_view separator) {
  if (const auto owner = lock_owner(condition))
    return text("held by the {} goroutine", server::to_text(*owner));
  if (tests_lock(condition)) return "no goroutine holds it";
  std::vector<std::string> operands;
  operands.reserve(condition.facts.size());
  for (const auto& [name, value] : condition.facts)
    operands.push_back(text("{}{}{}", without_context(name), separator, value));
  return joined(operands, ", ");
}

}  // namespace orrery::narration
