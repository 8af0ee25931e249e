// RemedySearch finds out what would have prevented an outcome. It tries each row of remedy_table.h that bears on it,
// with larger and larger values, in as many slices as the caller likes. A remedy that helps is then replayed to the
// run's end, where it must still help, and with other seeds if timers decide.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "replay/side_effects.h"
#include "why/remedy_trial.h"

namespace orrery::explain {

class RemedySearch {
 public:
  // `suspects` are the steps of the answer's links. `known` must be done, and outlive the search.
  RemedySearch(const ReplaySource& known, const WhyQuestion& question,
               std::vector<std::size_t> suspects);
  // Its trials point into it.
  RemedySearch(const RemedySearch&) = delete;
  RemedySearch& operator=(const RemedySearch&) = delete;
  RemedySearch(RemedySearch&&) = delete;
  RemedySearch& operator=(RemedySearch&&) = delete;
  ~RemedySearch() = default;

  bool is_done() const { return source_ == nullptr || (is_planned_ && at_ == candidates_.size()); }
  // Works for at most this many steps, and returns how many it took.
  std::size_t advance(std::size_t steps);
  // Those that help come first, and of these the safe ones.
  std::vector<Remedy> remedies() const;
  std::size_t replays() const { return replays_; }

 private:
  struct Candidate {
    RemedyChange change;
    std::int64_t current = 0;
    std::vector<std::int64_t> values = {};  // those still to try after `change`
    std::size_t restarts = 0;               // at a later step, after a replay went its own way
    RemedyResult result = {};
    std::vector<std::string> worse = {};
    std::size_t other_seeds = 0;
    std::size_t helped_seeds = 0;
    bool is_skipped = false;
  };

  // What the running trial is for. A control has no remedy, and shows whether the outcome is there without one.
  enum class Purpose : std::uint8_t { Remedy, Control, SeedControl, SeedRemedy };

  void plan();
  void find_deposed_leader();
  std::size_t first_step_for(const RemedyRow& row) const;
  std::size_t request_step_for(const RemedyRow& row) const;
  void add_candidate(const RemedyRow& row);
  void take(RemedyResult result);
  void take_of_seed(const RemedyResult& result);
  void take_of_whole_run(std::vector<std::string> worse);
  void next_value();
  void end_values();
  void next_seed();
  void begin_candidate(std::size_t index);
  void begin_trial(Purpose purpose, const RemedyChange& change);
  std::uint32_t member_concerned() const;
  std::size_t setup_step_for(const RemedyRow& row) const;
  std::optional<std::int64_t> current_value(const RemedyRow& row, std::size_t step) const;
  Remedy remedy_of(const Candidate& one) const;

  RemedyGoal goal_;
  std::vector<std::size_t> suspects_;
  sim::World world_;                        // at the question's position
  std::optional<ReplaySource> own_source_;  // if the known one is too short
  const ReplaySource* source_ = nullptr;    // not state: null if the outcome has no symptom
  bool is_planned_ = false;
  std::vector<Candidate> candidates_;
  std::size_t at_ = 0;
  std::optional<RemedyTrial> trial_;
  Purpose purpose_ = Purpose::Remedy;
  std::optional<SideEffectTrial> side_effects_;
  std::uint64_t seeds_tried_ = 0;       // for this candidate
  std::size_t seed_steps_ = 0;          // that they took
  std::optional<bool> ends_by_itself_;  // what the control has shown
  std::size_t replays_ = 0;
};

}  // namespace orrery::explain
