// SearchRun carries out a FaultSearch in two parts. It runs jobs until one has a find. Then it looks for other
// mechanisms, first around that find and then in the jobs that are left, and measures the windows of the best.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "search/outcomes/closing_verdict.h"
#include "search/outcomes/fault_search.h"

namespace orrery::outcomes {

// What a search may spend unless it is told otherwise. units: steps
inline constexpr std::size_t kSearchBudget = 40'000'000;
inline constexpr std::size_t kMaxFinds = 4;

struct SearchLimits {
  std::size_t budget = kSearchBudget;
  std::size_t finds = kMaxFinds;
  // -- a shard takes every n-th job
  std::size_t first_job = 0;
  std::size_t job_stride = 1;
};

class SearchRun {
 public:
  // The search must outlive it. `progress` hears how much of the whole search is done.
  SearchRun(const FaultSearch& search, const SearchLimits& limits, ProgressCallback progress);
  SearchRun(const SearchRun&) = delete;
  SearchRun& operator=(const SearchRun&) = delete;
  ~SearchRun() = default;

  // -- The first part
  bool seeks_first_find() const { return list_.empty() && can_go_on(); }
  std::size_t next_job() const { return job_; }
  // How many runs it takes at most.
  std::size_t planned_runs() const { return planned_runs_; }
  void run_next_job();
  // Another process has run the next job, and found nothing.
  void skip_next_job(const SearchTally& tally);
  // Null if there is none.
  const Find* best_so_far() const { return list_.empty() ? nullptr : list_.ranked().front(); }

  // Does what is left of both parts. If the user stops it, the finds so far remain.
  void finish();

  // -- The result
  const FaultSearch& search() const { return search_; }
  const std::vector<Find>& finds() const { return finds_; }
  // How many more mechanisms fit as well.
  std::size_t unlisted() const { return list_.ranked().size() - finds_.size(); }
  // The job that had the first find.
  std::size_t first_find_job() const { return first_find_job_; }
  std::size_t jobs_done() const { return jobs_done_; }
  const SearchTally& tally() const { return tally_; }
  ClosingVerdict verdict() const;
  std::string tried_text() const;

 private:
  bool can_go_on() const;
  void leave_job();
  // Counts one of this many equal parts of the remaining work as done.
  void finish_part(std::size_t parts) { done_ += (planned_runs_ - done_) / parts; }
  void look_for_other_mechanisms();

  const FaultSearch& search_;
  SearchLimits limits_;
  ProgressCallback progress_;  // a trial's own progress never reaches the caller
  std::size_t planned_runs_ = 0;
  std::size_t passed_runs_ = 0;  // that were planned for the jobs before `job_`
  std::size_t done_ = 0;         // out of `planned_runs_`
  std::size_t job_;
  std::size_t jobs_done_ = 0;
  std::size_t first_find_job_ = 0;
  SearchTally tally_;
  FindList list_;
  std::vector<Find> finds_;
};

}  // namespace orrery::outcomes
