#include "base/condition_trace.h"

#include "base/text.h"

namespace orrery {

std::string_view path_from_core(std::string_view file) {
  const auto core = file.rfind("core/");
  return core == std::string_view::npos ? file : file.substr(core);
}

bool are_conditions_traced() {
  return ORRERY_PROBES != 0;
}

void record_omitted_rule(SafetyRule which, const std::source_location& where) {
  if (ConditionTrace::records() == nullptr) return;
  ConditionTrace::records()->push_back({.description = "the safety rule on this line is followed",
                                        .facts = {},
                                        .file = std::string(path_from_core(where.file_name())),
                                        .function = where.function_name(),
                                        .line = where.line(),
                                        .rule = which,
                                        .ignored = true});
}

std::string to_text(const GuardRecord& record) {
  std::string numbers;
  for (const auto& [name, value] : record.facts) {
    numbers += text("{}{} {}", numbers.empty() ? "" : ", ", name, value);
  }
  const std::string_view no = record.ignored ? "no, but the rule is off" : "no";
  return text("{}: {}{}  [{}:{}]", record.held ? std::string_view("yes") : no, record.description,
              numbers.empty() ? "" : " (" + numbers + ")", record.file, record.line);
}

}  // namespace orrery
