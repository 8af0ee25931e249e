// Works out how far the shown member's compaction has come: what each batch deleted, and where a crash interrupted it.
//
// A member keeps no record of its batches, and a restart begins the compaction again with a count of zero. But a batch
// is simply the next few old records. So the batches follow from the records that the backend had when the compaction
// began or resumed, and what each one deleted follows from the records that are left.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "gui/scene/base/scene.h"

namespace orrery::scene {

struct ShownBatch {
  enum class State : std::uint8_t {
    Done,
    Committing,  // a crash would bring its records back
    Next,
    Later,
    AwaitsRestart,  // stands for all that a member that is down has left to do
  };

  State state = State::Later;
  std::int64_t last_revision = 0;  // that it reads
  std::uint64_t deleted = 0;
  std::size_t crashes_before = 0;  // since the previous batch
};

struct CompactionProgress {
  std::int64_t revision = 0;
  std::uint32_t member = 0;
  std::size_t begin = 0;  // the position at which it was scheduled; set if there are batches
  bool is_finished = false;
  // An earlier state of the backend, which still has the records to draw as ghosts.
  std::optional<backend::Backend> origin = {};
  std::uint64_t gone = 0;
  std::uint64_t left = 0;                // of the records up to `revision`
  std::vector<ShownBatch> batches = {};  // empty if the run does not tell
};

// The compaction at `revision`, if it is unfinished or is still news. `backend` is the shown member's, or the one on
// its disk if it is down.
std::optional<CompactionProgress> compaction_progress(const Scene& scene,
                                                      const backend::Backend& backend,
                                                      std::int64_t revision);

// Whether the member is compacting, or is down and will go on with a compaction when it restarts.
bool has_unfinished_compaction(const sim::World& world, std::uint32_t member);

}  // namespace orrery::scene
