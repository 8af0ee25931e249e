#include "base/probes/condition_probe.h"

#include <algorithm>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace orrery::probes {
namespace {

struct WaitingOperand {
  std::size_t position;
  const char* name;
  std::int64_t value;
};

std::vector<WaitingOperand>& waiting_operands() {
  thread_local std::vector<WaitingOperand> operands;
  return operands;
}

}  // namespace

void push_operand(std::size_t position, const char* name, std::int64_t value) {
  waiting_operands().push_back({position, name, value});
}

std::size_t operand_count() {
  return waiting_operands().size();
}

void Evaluation::record(std::size_t first_operand, bool value, const ConditionText& text,
                        std::source_location where) {
  GuardRecord out{.description = text.sentence,
                  .held = value == text.holds_when,
                  .facts = {},
                  .file = std::string(path_from_core(where.file_name())),
                  .function = where.function_name(),
                  .line = text.line,
                  .rule = text.rule};
  out.ignored = !out.held && text.rule && RuleScope::omits(*text.rule);
  const std::span operands = std::span(waiting_operands()).subspan(first_operand);
  std::ranges::stable_sort(operands, {}, &WaitingOperand::position);
  for (const auto& [position, name, number] : operands) {
    const std::pair<std::string, std::int64_t> fact(name, number);
    if (std::ranges::find(out.facts, fact) == out.facts.end()) out.facts.push_back(fact);
  }
  waiting_operands().resize(first_operand);
  ConditionTrace::records()->push_back(std::move(out));
}

}  // namespace orrery::probes
