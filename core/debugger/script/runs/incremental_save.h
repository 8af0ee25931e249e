// IncrementalSave records a timeline as it grows. It performs each step once, on a private world, whenever the caller
// has time.
//   requires: one IncrementalSave for one timeline
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <utility>
#include <vector>

#include "script/runs/saved_run.h"
#include "sim/timeline.h"

namespace orrery::script {

// Records the steps of one branch from a position on, including those that it shares with its ancestors.
class BranchRecorder {
 public:
  // `world` is the world at position `from`.
  BranchRecorder(sim::BranchId branch, std::size_t from, sim::World world)
      : branch_(branch), from_(from), position_(from), world_(std::move(world)) {}

  std::size_t position() const { return position_; }
  bool has_caught_up(const sim::Timeline& timeline) const {
    return position_ == timeline.branches()[branch_].length();
  }
  // These require: !has_caught_up(timeline)
  sim::Action next_action(const sim::Timeline& timeline) const;
  void record_step(const sim::Timeline& timeline);

  // The commands recorded so far. A run's first branch has at least one.
  std::vector<RecordedCommand> commands() const;

 private:
  const sim::Branch& owner_of_next(const sim::Timeline& timeline) const;

  sim::BranchId branch_;
  std::size_t from_;
  std::size_t position_;
  sim::World world_;
  RunRecorder recorder_;
};

class IncrementalSave {
 public:
  IncrementalSave() = default;
  // Recording stops before a step that loads a disk larger than this.
  explicit IncrementalSave(std::uint64_t largest_disk) : largest_disk_(largest_disk) {}

  // Records up to `max_steps` more steps, of any branch. Returns true if it has caught up or given up.
  bool follow(const sim::Timeline& timeline, std::size_t max_steps);
  // The number of steps recorded, on all branches.
  std::size_t position() const { return recorded_; }
  // Whether recording stopped at a disk that was too large.
  bool has_given_up() const { return has_given_up_; }
  // All branches, the cursor and this setup, in the oldest format that holds them.
  // requires: follow() has caught up with this timeline
  SavedRun run(const sim::Timeline& timeline, RecordedSetup setup) const;

 private:
  std::vector<BranchRecorder> branches_;
  std::size_t recorded_ = 0;
  std::uint64_t largest_disk_ = std::numeric_limits<std::uint64_t>::max();  // units: bytes
  bool has_given_up_ = false;
};

// The number of steps on all branches, counting shared ones once.
std::size_t total_steps(const sim::Timeline& timeline);

}  // namespace orrery::script
