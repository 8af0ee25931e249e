// IncrementalSave builds a saved run incrementally as its timeline grows. It performs each step once, on a private world,
// whenever the caller has time. Switching to another branch makes it start over.
//   requires: one IncrementalSave for one timeline
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>

#include "script/console/runs/saved_run.h"
#include "sim/timeline.h"

namespace orrery::script {

class IncrementalSave {
 public:
  IncrementalSave() = default;
  // Recording stops before a step that loads a disk larger than this.
  explicit IncrementalSave(std::uint64_t largest_disk) : largest_disk_(largest_disk) {}

  // Processes up to `most` more steps of the current branch. Returns true if it has caught up.
  bool follow(const sim::Timeline& timeline, std::size_t most);
  std::size_t position() const { return position_; }
  // Whether recording stopped at a disk that was too large.
  bool has_given_up() const { return has_given_up_; }
  // Returns the run as far as it has been processed.
  SavedRun run() const;

 private:
  void begin(const sim::Timeline& timeline);

  std::optional<sim::World> world_;  // none = no step processed yet
  sim::BranchNo branch_ = 0;
  std::size_t position_ = 0;
  std::uint64_t largest_disk_ = std::numeric_limits<std::uint64_t>::max();  // units: bytes
  bool has_given_up_ = false;
  RunRecorder recorder_;
};

}  // namespace orrery::script
