// FaultSearch is the plan for finding the faults that explain a report: the most promising single ones first, and then
// pairs and the other single ones in turn. It is a fixed list of jobs, so workers and shards can share it, and the
// finds do not depend on their number. SearchRun carries it out.
#pragma once

#include <cstddef>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "search/outcomes/fault_window.h"
#include "search/outcomes/search_plan.h"

namespace orrery::outcomes {

struct SearchTally {
  std::size_t trials = 0;
  std::size_t runs = 0;  // trials in which the fault struck
  std::size_t steps = 0;
  std::size_t stuck = 0;  // runs that did not settle, in which not every guarantee was checked

  SearchTally& operator+=(const SearchTally& other);
};

class FaultSearch {
 public:
  // `faults` is 1 or 2. Errors: those of Baseline::play() and check_goal(), or there is no `expect` to use.
  static Result<FaultSearch> plan(const sim::WorldConfig& config, scenario::UserLines lines,
                                  UserReport report, std::size_t faults, FaultLimits limits,
                                  const ProgressCallback& progress);

  const Baseline& baseline() const { return *baseline_; }
  const UserReport& report() const { return check_.report(); }
  // Job 0 tries the scenario without a fault.
  std::size_t job_count() const { return 1 + jobs_.size(); }
  bool is_of_pairs(std::size_t job) const { return job > 0 && jobs_.at(job - 1).is_pair; }
  // How many runs the job takes at most.
  std::size_t most_runs(std::size_t job) const;
  // If `finds` is empty, it returns at the first.
  SearchTally run_job(std::size_t job, FindList& finds, const ProgressCallback& progress) const;
  // Tries other faults in the place of a find's last one, until they have taken this many steps.
  SearchTally try_alternatives(const Find& find, std::size_t steps, FindList& finds,
                               const ProgressCallback& progress) const;
  // The find with its window and its account.
  Find completed(const Find& find, const ProgressCallback& progress) const;
  // What the jobs before `next_job` have covered, as a sentence.
  std::string tried_text(std::size_t next_job, const SearchTally& tally) const;

 private:
  struct PlannedJob {
    bool is_pair = false;
    std::size_t first = 0;  // an index into singles_
  };

  FaultSearch(Baseline baseline, UserReport report, FaultLimits limits);
  // Its baseline is null if that cannot be played.
  FaultStage stage_after(const PlacedFault& first, const ProgressCallback& progress) const;
  FaultStage stage_of(const Find& find, const ProgressCallback& progress) const;
  SearchTally try_all(const FaultStage& stage, std::span<const FaultCandidate> candidates,
                      std::size_t steps, FindList& finds, const ProgressCallback& progress) const;
  void offer(const Find& find, FindList& finds, const ProgressCallback& progress) const;

  std::shared_ptr<const Baseline> baseline_;  // never compared
  FindCheck check_;
  FaultLimits limits_;
  std::vector<FaultCandidate> singles_;
  std::vector<PlannedJob> jobs_;  // after the one without a fault
};

}  // namespace orrery::outcomes
