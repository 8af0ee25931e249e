// Lately: the last things that were told before a run's cursor, found backwards, so that a long past costs nothing.
//   used by: console (show story), lab (what a command came to), gui (story line), branch_summary.cc    uses: narration.h,
//            sim's Timeline
#pragma once

#include <cstddef>
#include <map>
#include <string_view>
#include <vector>

#include "sim/narration/branch_summary.h"
#include "sim/timeline.h"

namespace orrery::narration {

struct Lookback {
  std::size_t from = 0;  // only what happened behind this position
  std::size_t most = 0;  // so many of them, the last ones
  Rank limit = Rank::Story;
};

// The oldest first. Each has a sentence of this rank or one before it, first or beside.
std::vector<Told> told_lately(const sim::Timeline& timeline, const Lookback& stretch);

// What a reader has been told already: a reason goes with the first two sentences of a kind.
class Reasons {
 public:
  // True the first two times that it is asked about a kind.
  bool are_new(std::string_view kind) { return are_new(kind, ++asked_); }

  // For a reader who goes back and forth: a sentence that had its reason once, at some place of the run, has it there
  // whenever it is read again.
  bool are_new(std::string_view kind, std::size_t place);

 private:
  std::map<std::string_view, std::vector<std::size_t>> told_;  // places
  std::size_t asked_ = 0;
};

}  // namespace orrery::narration
