#include "search/outcomes/search_run.h"

#include <algorithm>
#include <utility>

#include "base/strings/plural.h"
#include "base/text.h"

namespace orrery::outcomes {
namespace {

// After the first find, the user is waiting for an answer that already exists. units: steps
constexpr std::size_t kStepsAroundAFind = 600'000;
constexpr std::size_t kStepsForMoreFinds = 200'000;
// While every find also changes other results.
constexpr std::size_t kStepsForAnExactFind = 1'500'000;

}  // namespace

SearchRun::SearchRun(const FaultSearch& search, const SearchLimits& limits,
                     ProgressCallback progress)
    : search_(search),
      limits_(limits),
      progress_{[this, caller = std::move(progress)](std::uint64_t, std::uint64_t) {
        return caller.lasts(done_, planned_runs_);
      }},
      job_(limits.first_job) {
  for (std::size_t job = job_; job < search.job_count(); job += limits.job_stride)
    planned_runs_ += search.most_runs(job);
}

bool SearchRun::can_go_on() const {
  return job_ < search_.job_count() && tally_.steps < limits_.budget && progress_.lasts(0, 0);
}

// The search ends with its plan or with its budget, so the one that is nearer to its end counts.
void SearchRun::leave_job() {
  passed_runs_ += search_.most_runs(job_);
  job_ += limits_.job_stride;
  if (!list_.empty()) return;
  const std::uint64_t spent = std::min(tally_.steps, limits_.budget);
  const auto by_budget =
      static_cast<std::size_t>(planned_runs_ * spent / std::max<std::uint64_t>(limits_.budget, 1));
  done_ = std::max(passed_runs_, by_budget);
}

void SearchRun::skip_next_job(const SearchTally& tally) {
  tally_ += tally;
  leave_job();
  ++jobs_done_;
}

void SearchRun::run_next_job() {
  const bool had_find = !list_.empty();
  tally_ += search_.run_job(job_, list_, progress_);
  if (!had_find && !list_.empty()) {
    // The rest of this job is still to be tried.
    first_find_job_ = job_;
    ++jobs_done_;
  } else if (progress_.lasts(0, 0)) {
    leave_job();
    if (!had_find) ++jobs_done_;
  }
}

void SearchRun::look_for_other_mechanisms() {
  const auto is_exact = [&] { return best_so_far()->changes.empty(); };
  const auto look_around = [&] {
    if ((limits_.finds == 1 && is_exact()) || tally_.steps >= limits_.budget) return;
    const std::size_t steps = std::min(kStepsAroundAFind, limits_.budget - tally_.steps);
    // A copy, because the list may drop it.
    tally_ += search_.try_alternatives(Find(*best_so_far()), steps, list_, progress_);
  };
  const auto go_on = [&](std::size_t steps, const auto& is_enough) {
    for (const std::size_t end = tally_.steps + steps;
         can_go_on() && tally_.steps < end && !is_enough();) {
      const bool is_needless = search_.is_of_pairs(job_) && best_so_far()->faults.size() == 1;
      is_needless ? leave_job() : run_next_job();
    }
  };
  look_around();
  if (!is_exact()) {
    const std::size_t changes = best_so_far()->changes.size();
    go_on(kStepsForAnExactFind, is_exact);
    if (best_so_far()->changes.size() < changes) look_around();
  }
  if (is_exact()) go_on(kStepsForMoreFinds, [&] { return list_.ranked().size() >= limits_.finds; });
}

void SearchRun::finish() {
  while (seeks_first_find()) run_next_job();
  if (list_.empty()) return;
  // The first find, the other mechanisms and the windows count alike.
  finish_part(3);
  if (best_so_far()->needs_fault()) look_for_other_mechanisms();
  finish_part(2);
  const std::vector<const Find*> ranked = list_.ranked();
  const std::size_t count = std::min(ranked.size(), limits_.finds);
  for (std::size_t i = 0; i < count; ++i) {
    finds_.push_back(search_.completed(*ranked[i], progress_));
    finish_part(count - i);
  }
}

std::string SearchRun::tried_text() const {
  // After a find, the search leaves its plan.
  return list_.empty() ? search_.tried_text(job_, tally_)
                       : text("Tried {}.", count_text(tally_.runs, "run"));
}

ClosingVerdict SearchRun::verdict() const {
  using enum TriedRuns::Extent;
  TriedRuns tried{.runs = tally_.runs, .has_find = !list_.empty()};
  if (job_ < search_.job_count()) tried.extent = progress_.lasts(0, 0) ? OutOfBudget : Interrupted;
  const std::optional<Goal>& goal = search_.report().goal;
  if (goal && goal->kind == Goal::Kind::BrokenGuarantee) {
    tried.has_unsettled_run = tally_.stuck > 0;
    tried.ends_unsettled = !search_.baseline().is_judged();
  }
  return closing_verdict(tried);
}

}  // namespace orrery::outcomes
