#include "explain/fault_comparison.h"

#include <algorithm>
#include <iterator>

#include "base/strings/plural.h"
#include "base/text.h"
#include "explain/narration/list_format.h"

namespace orrery::explain {
namespace {

// Puts back each fault that the other result survives. Each of the rest brings the recorded result back by itself.
void find_substitutes(Trials& trials, FaultComparison& out) {
  std::vector<ComparedFault> group = out.with_role(FaultRole::Irrelevant);
  out.without_substitutes = trials.result_of(change_without(group));
  if (!is_different(out.without_substitutes)) return;
  for (ComparedFault& one : out.faults) {
    if (one.role != FaultRole::Irrelevant) continue;
    std::vector<ComparedFault> rest = group;
    std::erase_if(rest, [&](const ComparedFault& f) { return f.what.steps == one.what.steps; });
    const OutcomeCheck check = trials.result_of(change_without(rest));
    if (is_different(check)) {
      group = std::move(rest);
      out.without_substitutes = check;
    } else {
      one.role = FaultRole::Substitute;
    }
  }
}

std::string fault_list(const std::vector<ComparedFault>& some, std::string_view last) {
  constexpr std::size_t kMaxNamed = 4;
  std::string out;
  for (std::size_t i = 0; i < std::min(some.size(), kMaxNamed); ++i) {
    if (i > 0) out += i + 1 == some.size() ? text(" {} ", last) : ", ";
    out += name_of(some[i].what);
  }
  if (some.size() <= kMaxNamed) return out;
  return text("{} {} {}", out, last, count_text(some.size() - kMaxNamed, "other fault"));
}

std::string test_of(const ComparedFault& one) {
  return text("Without {}, {}.", name_of(one.what), one.without.clause);
}

bool have_one_clause(const std::vector<ComparedFault>& some) {
  return std::ranges::all_of(some, [&](const ComparedFault& one) {
    return one.without.clause == some.front().without.clause;
  });
}

}  // namespace

std::vector<ComparedFault> FaultComparison::with_role(FaultRole role) const {
  std::vector<ComparedFault> out = faults;
  std::erase_if(out, [&](const ComparedFault& one) { return one.role != role; });
  return out;
}

std::vector<ComparedFault> FaultComparison::causes() const {
  std::vector<ComparedFault> needed = with_role(FaultRole::Needed);
  return needed.empty() ? with_role(FaultRole::Substitute) : needed;
}

RunChange change_without(const std::vector<ComparedFault>& faults) {
  RunChange out;
  for (const ComparedFault& one : faults)
    std::ranges::copy(one.what.steps, std::back_inserter(out.omitted));
  std::ranges::sort(out.omitted);
  return out;
}

FaultComparison compare_faults(Trials& trials, const std::vector<Intervention>& faults) {
  FaultComparison out;
  for (const Intervention& fault : faults) {
    ComparedFault& one = out.faults.emplace_back(fault);
    one.without = trials.result_of({.omitted = fault.steps});
    if (is_different(one.without)) one.role = FaultRole::Needed;
    if (is_same(one.without)) one.role = FaultRole::Irrelevant;
  }
  if (faults.size() < 2) return out;
  out.without_all = trials.result_of(change_without(out.faults));
  find_substitutes(trials, out);
  return out;
}

std::string verdict_on_causes(const FaultComparison& comparison) {
  const std::vector<ComparedFault> causes = comparison.causes();
  const bool are_two = causes.size() == 2;
  if (causes.front().role == FaultRole::Substitute) {
    return text("{} would be enough by itself, {}: only without {}, {}.",
                are_two ? "Either fault" : "Any of these faults", fault_list(causes, "or"),
                are_two ? "both" : "all of them", comparison.without_substitutes.clause);
  }
  if (causes.size() == 1) return test_of(causes.front());
  const std::string all = are_two ? "both faults" : count_text(causes.size(), "fault");
  if (!have_one_clause(causes)) return text("It took {}, {}.", all, fault_list(causes, "and"));
  return text("It took {}: without {} {}, {}.", all, are_two ? "either" : "any one of",
              fault_list(causes, "or"), causes.front().without.clause);
}

std::vector<std::string> further_verdicts(const FaultComparison& comparison) {
  constexpr std::size_t kMaxTests = 4;
  std::vector<std::string> out;
  const std::vector<ComparedFault> needed = comparison.with_role(FaultRole::Needed);
  for (std::size_t i = 0; !have_one_clause(needed) && i < std::min(needed.size(), kMaxTests); ++i)
    out.push_back(test_of(needed[i]));
  if (const auto spare = comparison.with_role(FaultRole::Substitute);
      !spare.empty() && !needed.empty()) {
    out.push_back(text("It also took one of {}: without all of them, {}.", fault_list(spare, "or"),
                       comparison.without_substitutes.clause));
  }
  // One fault can decide how a request fails, while another would make it fail anyway.
  const auto is_still_bad = [](const ComparedFault& one) { return one.without.result.is_bad(); };
  if (!needed.empty() && std::ranges::all_of(needed, is_still_bad) && comparison.without_all &&
      is_different(*comparison.without_all) && !comparison.without_all->result.is_bad())
    out.push_back(text("Without any fault, {}.", comparison.without_all->clause));
  if (const auto open = comparison.with_role(FaultRole::Untested); !open.empty())
    out.push_back(text("The replays did not decide about {}.", fault_list(open, "and")));
  return out;
}

// A fault that is not needed by itself can still be enough for the result once another one is gone.
std::string verdict_on_others(const FaultComparison& comparison) {
  const auto others = comparison.with_role(FaultRole::Irrelevant);
  if (others.empty()) return {};
  const bool is_same_without_all = others.size() == comparison.faults.size() &&
                                   comparison.without_all && is_same(*comparison.without_all);
  return text("The result is the same without {}{}.", fault_list(others, "or"),
              is_same_without_all ? ", and without any fault at all" : "");
}

TriggerFindings as_triggers(const FaultComparison& comparison) {
  TriggerFindings out;
  for (const ComparedFault& one : comparison.faults) {
    if (one.role == FaultRole::Needed) out.triggers.push_back({one.what, test_of(one)});
    if (one.role == FaultRole::Substitute) {
      out.triggers.push_back(
          {one.what, text("Without {} together, {}.",
                          fault_list(comparison.with_role(FaultRole::Substitute), "and"),
                          comparison.without_substitutes.clause)});
    }
    if (one.role == FaultRole::Irrelevant) out.non_causes.push_back(one.what);
    if (one.role == FaultRole::Untested) out.untested.push_back(one.what);
  }
  return out;
}

}  // namespace orrery::explain
