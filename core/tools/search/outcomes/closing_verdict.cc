#include "search/outcomes/closing_verdict.h"

#include "base/text.h"

namespace orrery::outcomes {
namespace {

std::string_view why_cut_short(TriedRuns::Extent extent) {
  switch (extent) {
    case TriedRuns::Extent::Whole: return {};
    case TriedRuns::Extent::Unfinished: return "some faults haven't been tried";
    case TriedRuns::Extent::OutOfBudget: return "the budget of steps ran out";
    case TriedRuns::Extent::Interrupted: return "it was interrupted";
  }
  return {};
}

}  // namespace

ClosingVerdict closing_verdict(const TriedRuns& tried) {
  using enum ClosingVerdict::Status;
  const bool is_map = tried.purpose == TriedRuns::Purpose::Map;
  if (tried.has_find)
    return {Found, is_map ? "A fault here breaks a guarantee of etcd." : "Found."};
  if (tried.extent != TriedRuns::Extent::Whole) {
    return {Open, text("{}, because {}.", is_map ? "No verdict" : "Not found, but not ruled out",
                       why_cut_short(tried.extent))};
  }
  if (tried.runs == 0)
    return {Open, "Nothing was checked, because none of these faults can strike in this scenario."};
  const std::string not_found = "Not found, which does not prove that it cannot happen.";
  if (!tried.ends_unsettled && !tried.has_unsettled_run)
    return {Clear, is_map ? "etcd allows these." : not_found, true};
  const std::string caveat =
      tried.ends_unsettled
          ? "The scenario does not end idle with all members up, so some guarantees are unchecked."
          : "Where the cluster does not settle, some guarantees are unchecked.";
  return {Clear, is_map ? caveat : not_found + " " + caveat};
}

std::string_view to_text(ClosingVerdict::Status status) {
  if (status == ClosingVerdict::Status::Found) return "found";
  return status == ClosingVerdict::Status::Clear ? "clear" : "open";
}

}  // namespace orrery::outcomes
