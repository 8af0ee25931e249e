// Lists the writes that were acknowledged to clients, and whether each member has them.
#pragma once

#include <cstdint>
#include <vector>

#include "proto/mvccpb.h"
#include "sim/world.h"

namespace orrery::scene {

struct AcknowledgedWriteStatus {
  mvccpb::Event event;
  std::uint32_t via = 0;
  std::uint32_t client = 0;
};

// The latest `max_writes` acknowledged writes, ordered by revision.
std::vector<AcknowledgedWriteStatus> newest_writes(const sim::World& world, std::size_t max_writes);

enum class WriteState : std::uint8_t {
  There,
  OtherRevision,  // the same write, at another revision than its client was told
  Missing,
  NotYet,
  Compacted,
  Down,
};

struct KeptAt {
  WriteState kept = WriteState::There;
  std::int64_t revision = 0;  // Elsewhere
};

KeptAt find_write(const sim::World& world, std::uint32_t member,
                  const AcknowledgedWriteStatus& write);

// Of the latest acknowledged writes, those that the member should have by now and has no record of.
// requires: it is running
std::vector<AcknowledgedWriteStatus> lost_writes(const sim::World& world, std::uint32_t member);

// Whether every running member has every acknowledged write, possibly at a different revision than the client was
// told.
bool every_write_is_kept(const sim::World& world);

}  // namespace orrery::scene
