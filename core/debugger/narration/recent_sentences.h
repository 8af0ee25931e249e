// Finds the latest narrated steps before a timeline's cursor. It searches backward, so the cost does not depend on
// the length of the run.
#pragma once

#include <cstddef>
#include <map>
#include <string_view>
#include <vector>

#include "base/progress_callback.h"
#include "narration/branch_summary.h"
#include "sim/timeline.h"

namespace orrery::narration {

struct RecentSentences {
  std::size_t from = 0;       // only steps after this position
  std::size_t max_steps = 0;  // the maximum number of steps; the latest are kept
  Rank limit = Rank::Story;
  ProgressCallback progress_callback = {};  // if it cancels, there are no sentences
};

// Returns the steps that have a sentence of at least the given rank, oldest first.
std::vector<NarratedStep> recent_narration(const sim::Timeline& timeline,
                                           const RecentSentences& stretch);

// Remembers which glosses a reader has seen. A gloss is shown with the first two sentences of its kind.
class ShownGlosses {
 public:
  // Returns true for the first two calls with each kind.
  bool are_new(std::string_view kind) { return are_new(kind, ++call_count_); }

  // For a reader who steps back and forth: a position that once showed its gloss always shows it.
  bool are_new(std::string_view kind, std::size_t place);

 private:
  std::map<std::string_view, std::vector<std::size_t>> positions_;  // positions by kind
  std::size_t call_count_ = 0;
};

}  // namespace orrery::narration
