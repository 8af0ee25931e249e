#include "base/probes/condition_probe.h"

#include <algorithm>
#include <cstddef>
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

// It exists only while a condition is being evaluated, because the browser's runtime cannot destroy a thread's objects.
std::vector<WaitingOperand>*& waiting_operands() {
  thread_local constinit std::vector<WaitingOperand>* operands = nullptr;
  return operands;
}

std::vector<WaitingOperand> take_operands_from(std::size_t first) {
  std::vector<WaitingOperand>*& waiting = waiting_operands();
  if (waiting == nullptr) return {};
  std::vector<WaitingOperand> taken(waiting->begin() + static_cast<std::ptrdiff_t>(first),
                                    waiting->end());
  waiting->resize(first);
  if (waiting->empty()) delete std::exchange(waiting, nullptr);
  return taken;
}

}  // namespace

void push_operand(std::size_t position, const char* name, std::int64_t value) {
  std::vector<WaitingOperand>*& waiting = waiting_operands();
  if (waiting == nullptr) waiting = new std::vector<WaitingOperand>();
  waiting->push_back({position, name, value});
}

std::size_t operand_count() {
  return waiting_operands() == nullptr ? 0 : waiting_operands()->size();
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
  std::vector<WaitingOperand> operands = take_operands_from(first_operand);
  std::ranges::stable_sort(operands, {}, &WaitingOperand::position);
  for (const auto& [position, name, number] : operands) {
    const std::pair<std::string, std::int64_t> fact(name, number);
    if (std::ranges::find(out.facts, fact) == out.facts.end()) out.facts.push_back(fact);
  }
  ConditionTrace::records()->push_back(std::move(out));
}

}  // namespace orrery::probes
