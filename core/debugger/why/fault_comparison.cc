#include "why/fault_comparison.h"

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <span>
#include <utility>

#include "base/text.h"

namespace orrery::explain {
namespace {

// Below this, groups save few replays, and each fault should have a result of its own.
constexpr std::size_t kMaxTestedSingly = 8;

// How much earlier than in the run the replay has the outcome, or its lease ends. 0 unless that is notable.
std::int64_t notable_shift(const OutcomeCheck& control, const OutcomeCheck& check) {
  // Leaving out any fault can shift a timer of the lessor, which runs every 500 ms.
  constexpr Nanos kLeastShift = seconds(1);
  if (control.changes_at == Nanos(0) || check.changes_at == Nanos(0)) return 0;
  const std::int64_t shift = control.changes_at - check.changes_at;
  // A fault that holds up an earlier line delays everything after it, which says nothing about this outcome.
  return std::min(std::abs(shift), std::abs(shift + check.delay)) < kLeastShift.value() ? 0 : shift;
}

// A fault that moves the end of a lease or a key is a cause of that, although the end comes without it too.
bool is_retimed(Trials& trials, const OutcomeCheck& check) {
  const OutcomeCheck control = trials.control();
  const bool stops_countdown =
      holds_alternative<LeaseAliveOutcome>(trials.goal().question.outcome) &&
      (control.changes_at == Nanos(0)) != (check.changes_at == Nanos(0));
  return stops_countdown || notable_shift(control, check) != 0;
}

bool ends_outcome(const WhyOutcome& outcome, const OutcomeCheck& check) {
  using Kind = result::ClientResult::Kind;
  const auto* in_question = get_if<ResultOutcome>(&outcome);
  if (in_question == nullptr || !is_different(check)) return is_different(check);
  const bool is_only_delay =
      in_question->result.kind == Kind::Ok && in_question->result.content == check.result.content;
  return check.result.kind == Kind::Ok &&
         (!is_only_delay || check.result.latency < result::kNotableDelay);
}

// The check of a replay without these faults, if that makes a difference to the outcome or to its time.
std::optional<OutcomeCheck> difference_without(Trials& trials, const ComparedFaults& faults) {
  OutcomeCheck check = trials.result_of(change_without(faults));
  if (is_different(check)) return check;
  if (!is_same(check) || !is_retimed(trials, check)) return std::nullopt;
  const OutcomeCheck control = trials.control();
  const std::int64_t shift = notable_shift(control, check);
  if (can_come_late(trials.goal().question.outcome) &&
      check.is_yet_to_come == control.is_yet_to_come) {
    check.clause +=
        text(" about {} s {}", (std::abs(shift) + millis(500).value()) / seconds(1).value(),
             shift > 0 ? "earlier" : "later");
  }
  return check;
}

void test_alone(Trials& trials, ComparedFault& fault) {
  const std::optional<OutcomeCheck> difference = difference_without(trials, {fault});
  fault.without = difference.value_or(trials.result_of(change_without({fault})));
  fault.is_decisive = ends_outcome(trials.goal().question.outcome, fault.without);
  if (is_same(fault.without)) fault.role = FaultRole::Irrelevant;
  if (difference) fault.role = FaultRole::Needed;
}

void test_group(Trials& trials, std::span<ComparedFault> group) {
  if (trials.is_pending()) return;
  if (group.size() <= kMaxTestedSingly) {
    for (ComparedFault& one : group) test_alone(trials, one);
    return;
  }
  const OutcomeCheck check = trials.result_of(change_without({group.begin(), group.end()}));
  const bool is_about_to_come = check.is_yet_to_come != trials.control().is_yet_to_come;
  if (!is_same(check) || is_about_to_come || is_retimed(trials, check)) {
    test_group(trials, group.first(group.size() / 2));
    test_group(trials, group.subspan(group.size() / 2));
    return;
  }
  for (ComparedFault& one : group) {
    one.role = FaultRole::Irrelevant;
    one.without = check;
    one.is_of_group = true;
  }
}

bool is_among(const ComparedFault& fault, std::span<const ComparedFault> some) {
  return std::ranges::any_of(some, [&](const ComparedFault& one) {
    return one.idle_line == fault.idle_line && one.what.steps == fault.what.steps;
  });
}

// Takes those of `some` out of `omitted` that the other result survives. `check` follows `omitted`.
void put_back(Trials& trials, std::span<const ComparedFault> some, ComparedFaults& omitted,
              OutcomeCheck& check) {
  if (trials.is_pending()) return;
  ComparedFaults rest = omitted;
  std::erase_if(rest, [&](const ComparedFault& one) { return is_among(one, some); });
  if (auto difference = difference_without(trials, rest)) {
    omitted = std::move(rest);
    check = *std::move(difference);
  } else if (some.size() > 1) {
    put_back(trials, some.first(some.size() / 2), omitted, check);
    put_back(trials, some.subspan(some.size() / 2), omitted, check);
  }
}

// Each fault that cannot be put back brings the recorded result back by itself.
void find_substitutes(Trials& trials, const ComparedFaults& idle, FaultComparison& out) {
  ComparedFaults all = out.with_role(FaultRole::Irrelevant);
  all.insert(all.end(), idle.begin(), idle.end());
  auto difference = difference_without(trials, all);
  if (!difference) return;
  out.without_substitutes = *std::move(difference);
  ComparedFaults omitted = all;
  put_back(trials, all, omitted, out.without_substitutes);
  for (ComparedFault& one : out.faults) {
    if (is_among(one, omitted)) one.role = FaultRole::Substitute;
  }
  std::ranges::copy_if(idle, std::back_inserter(out.stand_ins),
                       [&](const ComparedFault& one) { return is_among(one, omitted); });
}

ComparedFaults idle_lines(const ScenarioReplays& scenario, std::size_t end) {
  ComparedFaults out;
  const std::span<const ReplayedLine> lines = scenario.lines();
  for (std::size_t i = 0; i < lines.size() && lines[i].steps.begin < end; ++i) {
    if (!lines[i].is_fault || lines[i].acts.begin != lines[i].acts.end) continue;
    const LineOfFault& row = lines[i].row;
    out.push_back({.what = {.is_fault = true, .line = row, .place = " in line " + row.label},
                   .role = FaultRole::Substitute,
                   .idle_line = i});
  }
  return out;
}

}  // namespace

ComparedFaults FaultComparison::with_role(FaultRole role) const {
  ComparedFaults out = faults;
  std::erase_if(out, [&](const ComparedFault& one) { return one.role != role; });
  return out;
}

ComparedFaults FaultComparison::substitutes() const {
  ComparedFaults out = with_role(FaultRole::Substitute);
  out.insert(out.end(), stand_ins.begin(), stand_ins.end());
  return out;
}

ComparedFaults FaultComparison::causes() const {
  ComparedFaults needed = with_role(FaultRole::Needed);
  std::ranges::stable_sort(needed, {}, &ComparedFault::is_decisive);
  return needed.empty() ? with_role(FaultRole::Substitute) : needed;
}

bool FaultComparison::has_groups() const {
  return std::ranges::any_of(faults, &ComparedFault::is_of_group);
}

RunChange change_without(const ComparedFaults& faults) {
  RunChange out;
  for (const ComparedFault& one : faults) {
    std::ranges::copy(one.what.steps, std::back_inserter(out.omitted));
    if (one.idle_line) out.idle_lines.push_back(*one.idle_line);
  }
  std::ranges::sort(out.omitted);
  return out;
}

FaultComparison compare_faults(Trials& trials, const std::vector<Intervention>& faults,
                               const ScenarioReplays* scenario, std::size_t end) {
  FaultComparison out{.control = trials.control()};
  for (const Intervention& fault : faults) {
    const auto line = scenario == nullptr ? std::nullopt : scenario->line_of(fault.step());
    out.faults.push_back(
        {.what = fault, .period = line ? scenario->lines()[*line].period : Nanos(0)});
  }
  test_group(trials, out.faults);
  const ComparedFaults idle =
      scenario == nullptr || faults.empty() ? ComparedFaults() : idle_lines(*scenario, end);
  if (faults.size() + idle.size() < 2 || trials.is_pending()) return out;
  ComparedFaults all = out.faults;
  all.insert(all.end(), idle.begin(), idle.end());
  out.without_all = trials.result_of(change_without(all));
  find_substitutes(trials, idle, out);
  return out;
}

TriggerFindings as_triggers(const FaultComparison& comparison) {
  TriggerFindings out;
  for (const ComparedFault& one : comparison.faults) {
    if (one.role == FaultRole::Needed) out.triggers.push_back({one.what, test_of(one)});
    if (one.role == FaultRole::Substitute) {
      out.triggers.push_back(
          {one.what, text("Without {} together, {}.", fault_list(comparison.substitutes(), "and"),
                          comparison.without_substitutes.clause)});
    }
    if (one.role == FaultRole::Irrelevant) out.non_causes.push_back(one.what);
    if (one.role == FaultRole::Untested) out.untested.push_back(one.what);
  }
  return out;
}

}  // namespace orrery::explain
