// Compares two branches of a timeline: the narration of each since their last common step, and the differences in a
// member's store at their ends.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "sim/narration/narration.h"
#include "sim/timeline.h"

namespace orrery::scene {

struct ForkLine {
  std::size_t position = 0;
  std::string words;
  narration::Tone tone = narration::Tone::Neutral;

  friend bool operator==(const ForkLine&, const ForkLine&) = default;
};

// A change that a branch's backend file has or lacks.
struct ForkChange {
  std::int64_t revision = 0;
  std::string words;  // "k1", "k1 deleted"
  bool is_there = true;

  friend bool operator==(const ForkChange&, const ForkChange&) = default;
};

struct BranchComparison {
  std::size_t shared = 0;       // the last position that both have
  std::vector<ForkLine> own;    // of the branch with the cursor
  std::vector<ForkLine> other;  // the first few narrated steps, then only main events
  // The first member whose store differs between the branches (0 if none does), and its latest changes on each.
  std::uint32_t member = 0;
  std::vector<ForkChange> own_store;
  std::vector<ForkChange> other_store;
};

// requires: the timeline has the branch
BranchComparison fork_between(const sim::Timeline& timeline, const std::string& other);

}  // namespace orrery::scene
