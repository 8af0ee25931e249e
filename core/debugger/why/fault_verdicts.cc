// Words what the replays without faults have shown. "It took" is kept for faults without which the outcome is gone.
#include <algorithm>

#include "base/strings/plural.h"
#include "base/text.h"
#include "why/fault_comparison.h"

namespace orrery::explain {
namespace {

bool have_one_clause(const ComparedFaults& some) {
  return std::ranges::all_of(some, [&](const ComparedFault& one) {
    return one.without.clause == some.front().without.clause;
  });
}

ComparedFaults needed_faults(const FaultComparison& comparison, bool are_decisive) {
  ComparedFaults out = comparison.with_role(FaultRole::Needed);
  std::erase_if(out, [&](const ComparedFault& one) { return one.is_decisive != are_decisive; });
  return out;
}

// "either `crash n1` or `crash n2`, the put succeeds". requires: there are several, with one clause
std::string shared_test(const ComparedFaults& some) {
  return text("{} {}, {}", some.size() == 2 ? "either" : "any one of", fault_list(some, "or"),
              some.front().without.clause);
}

std::string verdict_on_decisive(const ComparedFaults& some, bool are_all) {
  if (some.size() == 1) return test_of(some.front());
  const std::string count =
      some.size() == 2 && are_all ? "both faults" : count_text(some.size(), "fault");
  return have_one_clause(some) ? text("It took {}: without {}.", count, shared_test(some))
                               : text("It took {}, {}.", count, fault_list(some, "and"));
}

std::string verdict_on_lesser(const ComparedFaults& some) {
  if (some.size() == 1) return test_of(some.front());
  if (have_one_clause(some)) return text("Without {}.", shared_test(some));
  const bool is_timing = std::ranges::all_of(some, is_same, &ComparedFault::without);
  return text("{} each change {}.", fault_list(some, "and"),
              is_timing ? "only the timing" : "the result in another way");
}

}  // namespace

std::string fault_list(const ComparedFaults& some, std::string_view conjunction) {
  constexpr std::size_t kMaxNamed = 4;
  std::string out;
  for (std::size_t i = 0; i < std::min(some.size(), kMaxNamed); ++i) {
    if (i > 0) out += i + 1 == some.size() ? text(" {} ", conjunction) : ", ";
    out += name_of(some[i].what);
  }
  if (some.size() <= kMaxNamed) return out;
  return text("{} {} {}", out, conjunction, count_text(some.size() - kMaxNamed, "other fault"));
}

std::string test_of(const ComparedFault& one) {
  return text("Without {}, {}.", name_of(one.what), one.without.clause);
}

std::string verdict_on_substitutes(const FaultComparison& comparison) {
  const ComparedFaults all = comparison.substitutes();
  const std::string names = fault_list(all, "or");
  const std::string& clause = comparison.without_substitutes.clause;
  if (all.size() == 1) return text("Without {}, {}.", names, clause);
  if (!comparison.with_role(FaultRole::Needed).empty())
    return text("It also took one of {}: without all of them, {}.", names, clause);
  return text("{} would be enough by itself, {}: only without {}, {}.",
              all.size() == 2 ? "Either fault" : "Any of these faults", names,
              all.size() == 2 ? "both" : "all of them", clause);
}

std::string verdict_on_causes(const FaultComparison& comparison) {
  const ComparedFaults decisive = needed_faults(comparison, true);
  const ComparedFaults lesser = needed_faults(comparison, false);
  if (decisive.empty()) {
    return lesser.empty() ? verdict_on_substitutes(comparison)
                          : as_sentence(verdict_on_lesser(lesser));
  }
  const std::string first = verdict_on_decisive(decisive, lesser.empty());
  return lesser.empty() ? first : first + " " + as_sentence(verdict_on_lesser(lesser));
}

std::vector<std::string> further_verdicts(const FaultComparison& comparison) {
  constexpr std::size_t kMaxTests = 4;
  std::vector<std::string> out;
  for (const bool are_decisive : {true, false}) {
    const ComparedFaults some = needed_faults(comparison, are_decisive);
    for (std::size_t i = 0; !have_one_clause(some) && i < some.size() && out.size() < kMaxTests;
         ++i)
      out.push_back(test_of(some[i]));
  }
  const ComparedFaults needed = comparison.with_role(FaultRole::Needed);
  if (!comparison.substitutes().empty() && (!needed.empty() || comparison.causes().empty()))
    out.push_back(verdict_on_substitutes(comparison));
  // One fault can decide how a request fails or how long it takes, while another would make it fail or wait anyway.
  const std::optional<OutcomeCheck>& all = comparison.without_all;
  const auto says_the_same = [&](const ComparedFault& one) {
    return one.is_decisive || one.without.clause == all->clause;
  };
  if (!needed.empty() && all && is_different(*all) && !all->result.is_bad() &&
      std::ranges::none_of(needed, says_the_same))
    out.push_back(text("Without any fault, {}.", all->clause));
  if (const auto open = comparison.with_role(FaultRole::Untested); !open.empty())
    out.push_back(text("The replays did not decide about {}.", fault_list(open, "and")));
  return out;
}

// A fault that is not needed by itself can still be enough for the result once another one is gone.
std::string verdict_on_others(const FaultComparison& comparison) {
  const auto others = comparison.with_role(FaultRole::Irrelevant);
  if (others.empty()) return {};
  if (comparison.has_groups()) {
    return text("The result is the same without {}, which were left out in groups.",
                fault_list(others, "and"));
  }
  const bool is_same_without_all = others.size() == comparison.faults.size() &&
                                   comparison.without_all && is_same(*comparison.without_all);
  return text("The result is the same without {}{}.", fault_list(others, "or"),
              is_same_without_all ? ", and without any fault at all" : "");
}

}  // namespace orrery::explain
