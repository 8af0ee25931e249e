// FaultSearch looks for the faults that lead a scenario to a goal: the most promising single ones first, and then pairs
// and the other single ones in turn. Its work is a fixed list of jobs, so workers and shards can share it, and the
// first find does not depend on their number.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "analysis/outcomes/goal.h"
#include "analysis/outcomes/search_plan.h"

namespace orrery::outcomes {

// What a search may spend unless it is told otherwise. units: steps
inline constexpr std::size_t kSearchBudget = 40'000'000;

struct Find {
  scenario::UserLines lines;  // the scenario with its faults, and any waits that the goal needs
  std::vector<std::string>
      faults;  // the added lines; none if the scenario reaches the goal as it is
  std::string evidence;
  std::string invariant = {};  // the first that it breaks, if any
  std::string window = {};     // between which events the last fault works, as a sentence
};

struct SearchTally {
  std::size_t trials = 0;
  std::size_t steps = 0;
  std::size_t stuck = 0;  // trials that did not settle, in which not every guarantee was checked

  SearchTally& operator+=(const SearchTally& other);
};

struct JobResult {
  std::optional<Find> find = {};
  SearchTally tally = {};
  bool is_stopped = false;
};

class FaultSearch {
 public:
  // `faults` is 1 or 2. Errors: those of Baseline::play() and check_goal().
  static Result<FaultSearch> plan(const sim::WorldConfig& config, scenario::UserLines lines,
                                  Goal goal, std::size_t faults, std::vector<FaultKind> kinds,
                                  const ProgressCallback& progress);

  const Baseline& baseline() const { return baseline_; }
  const Goal& goal() const { return goal_; }
  std::size_t job_count() const { return 1 + jobs_.size(); }
  JobResult run_job(std::size_t job, const ProgressCallback& progress) const;
  // What the jobs before `next_job` have covered, as a sentence.
  std::string tried_text(std::size_t next_job, const SearchTally& tally) const;

 private:
  struct PlannedJob {
    bool is_pair = false;
    std::size_t first = 0;  // an index into singles_ or firsts_
  };

  FaultSearch(Baseline baseline, Goal goal, std::vector<FaultKind> kinds);
  JobResult try_pairs(const FaultCandidate& first, const ProgressCallback& progress) const;
  void try_all(const Baseline& on, std::span<const FaultCandidate> candidates, JobResult& out,
               const ProgressCallback& progress) const;
  Find simplest(const Baseline& on, const FaultCandidate& found,
                const ProgressCallback& progress) const;

  Baseline baseline_;
  Goal goal_;
  std::vector<FaultKind> kinds_;
  std::vector<FaultCandidate> singles_;
  std::vector<FaultCandidate> firsts_;
  std::vector<PlannedJob> jobs_;  // after the one without a fault
};

// The find as a script that ends by expecting what its clients see. found_script.cc
std::string script_of(const Find& find, const FaultSearch& search);

}  // namespace orrery::outcomes
