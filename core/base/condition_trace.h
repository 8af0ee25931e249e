// Collects the conditions that decided a step, for Why? and the Source view. The member's code does nothing for this
// but comment on them, with three slashes:
//
//   /// Go on only if the lease exists.
//   if (!leases_.contains(id)) return fail(Errc::LeaseNotFound);
//
// The build turns such a comment into a probe (debugger/code_outline/marked_conditions.h). While a ConditionTrace
// exists, the probe adds a GuardRecord to it, with the sentence, the outcome and the value of `id`.
//   invariant: tracing never changes what happens.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/safety_rule_set.h"

namespace orrery {

struct GuardRecord {
  // A sentence that is true when `held`, e.g. "the candidate's log is up to date"
  std::string description;
  bool held = false;
  // The operands that are numbers, as the source spells them.
  std::vector<std::pair<std::string, std::int64_t>> facts;
  std::string file;      // from core/ on, e.g. "core/cluster/raft/election.cc"
  std::string function;  // as the compiler names it
  unsigned line = 0;
  std::optional<SafetyRule> rule = {};  // set if the condition is a safety rule
  bool ignored = false;  // it did not hold, but the member went on because the rule is off
};

std::string to_text(const GuardRecord& record);

// The path of a source file from core/ on, or the whole path if it lies elsewhere.
std::string_view path_from_core(std::string_view file);

// While it exists, the conditions that the calling thread evaluates go to `records`, or nowhere if that is null.
class ConditionTrace {
 public:
  explicit ConditionTrace(std::vector<GuardRecord>* records)
      : outer_(std::exchange(current, records)) {}
  ConditionTrace(const ConditionTrace&) = delete;
  ConditionTrace& operator=(const ConditionTrace&) = delete;
  ~ConditionTrace() { current = outer_; }

  static std::vector<GuardRecord>* records() { return current; }

 private:
  // Why? and the server step worlds on several threads.
  static inline thread_local constinit std::vector<GuardRecord>* current = nullptr;  // not state
  std::vector<GuardRecord>* outer_;                                                  // not state
};

// Returns what `work` returns, and appends the conditions that it evaluates to `records`.
template <class Work>
auto with_conditions(std::vector<GuardRecord>& records, Work work) {
  const ConditionTrace trace(&records);
  return work();
}

// False in a build without probes, where no comment becomes a record.
bool are_conditions_traced();
inline constexpr std::string_view kConditionsUnavailable =
    "Conditions are unavailable, because Orrery was built without probes.";

}  // namespace orrery
