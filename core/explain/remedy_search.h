// RemedySearch finds out what would have prevented an outcome. It tries each row of remedy_table.h that bears on it,
// with larger and larger values, in as many slices as the caller likes.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "explain/remedy_trial.h"

namespace orrery::explain {

class RemedySearch {
 public:
  // `suspects` are the steps of the answer's links.
  RemedySearch(const sim::Timeline& timeline, const WhyQuestion& question,
               std::vector<std::size_t> suspects);
  // Its trials point into it.
  RemedySearch(const RemedySearch&) = delete;
  RemedySearch& operator=(const RemedySearch&) = delete;
  RemedySearch(RemedySearch&&) = delete;
  RemedySearch& operator=(RemedySearch&&) = delete;
  ~RemedySearch() = default;

  bool is_done() const { return !source_ || (is_planned_ && !trial_); }
  // Works for at most this many steps, and returns how many it took.
  std::size_t advance(std::size_t steps);
  // Those that help come first.
  std::vector<Remedy> remedies() const;
  std::size_t replays() const { return replays_; }

 private:
  struct Candidate {
    RemedyChange change;
    std::int64_t current = 0;
    std::vector<std::int64_t> values = {};  // those still to try after `change`
    std::size_t restarts = 0;               // at a later step, after a replay went its own way
    RemedyResult result = {};
  };

  void plan();
  void find_deposed_leader();
  std::size_t first_step_for(const RemedyRow& row) const;
  std::size_t request_step_for(const RemedyRow& row) const;
  void add_candidate(const RemedyRow& row);
  void take(RemedyResult result);
  void next_candidate();
  void begin_trial(const RemedyChange& change);

  RemedyGoal goal_;
  std::vector<std::size_t> suspects_;
  sim::World asked_;                    // at the question's position
  std::optional<ReplaySource> source_;  // absent if the outcome has no symptom
  bool is_planned_ = false;
  std::vector<Candidate> candidates_;
  std::size_t at_ = 0;
  std::optional<RemedyTrial> trial_;
  bool is_control_ = false;
  std::optional<bool> ends_by_itself_;  // what the control has shown
  std::size_t replays_ = 0;
};

}  // namespace orrery::explain
