// MarginSearch finds margins by bisection. Each trial plays the scenario with another amount in the fault's line.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "replay/margin.h"
#include "replay/trials.h"

namespace orrery::explain {

class MarginSearch {
 public:
  // `causes` are the faults without which the goal's outcome is gone. The source must be done, and outlive the search.
  // Without the lines of a scenario, there are no margins.
  MarginSearch(const ReplaySource& source, TrialGoal goal, std::vector<Intervention> causes);

  bool is_done() const { return !trials_.is_pending(); }
  // Works for about this many steps, and returns how many it took.
  std::size_t advance(std::size_t steps);
  // In the order of their lines. requires: is_done()
  const std::vector<Margin>& margins() const { return margins_; }

 private:
  struct VariedCause {
    Margin margin;
    std::size_t line = 0;
    RunChange without = {};
    bool adds_period = false;
  };

  void add_candidates(const Intervention& cause);
  void search();
  void try_other_seeds(const VariedCause& one, Margin& margin);
  std::optional<MarginBounds> bisect(const VariedCause& one, std::optional<std::uint64_t> seed,
                                     const MarginBounds& guess);
  std::optional<bool> survives(const VariedCause& one, const RunChange& change);
  static RunChange change_to(const VariedCause& one, std::int64_t amount,
                             std::optional<std::uint64_t> seed);

  const ReplaySource* source_;  // not state
  Trials trials_;
  std::vector<VariedCause> candidates_;
  std::vector<Margin> margins_;
};

}  // namespace orrery::explain
