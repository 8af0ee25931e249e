// Works out which log entries are durable on which member, and which entries a step has lost.
// An entry is durable if it is in Raft's storage, or in the current Ready after the WAL fsync. For a member that is
// down, only the leader's matchIndex counts.
#pragma once

#include <cstddef>
#include <optional>

#include "narration/step_context.h"
#include "raft/log.h"

namespace orrery::narration {

// Whether this step of the Raft lane completed a WAL fsync.
bool has_synced(const StepScene& scene);

// Returns the index of the last entry that would survive a crash.
Index end_on_disk(const server::VolatileState& memory);
bool is_on_disk(const server::VolatileState& memory, raft::EntryId entry);
// Counts the voters that certainly have the entry on disk. `leader` must be a leader.
std::size_t disks_with(const sim::World& world, const server::VolatileState& leader,
                       raft::EntryId entry);

// The same, but no more than the leader knows of by their matchIndex. That is the count by which it commits.
std::size_t confirmed_disks(const sim::World& world, const server::VolatileState& leader,
                            raft::EntryId entry);

struct EntrySpan {
  Index first;
  Index last;
};

// The entries that an AppendEntries added to a follower's log, and those that it truncated.
struct AppendedEntries {
  std::optional<EntrySpan> added;
  std::optional<EntrySpan> thrown_away;
};
AppendedEntries taken_from(const StepScene& scene, const raftpb::Message& append);

// Returns the client entries that the step removed from its member and that no log or message still holds. Returns
// nothing while another member is down, because its disk may have them.
std::optional<EntrySpan> gone_for_good(const StepScene& scene);
// Whether an uncommitted entry is certain not to have been acknowledged. This does not hold once a disk has been
// replaced or a safety rule omitted, or while a bug is on.
bool promises_are_known(const sim::World& world);

}  // namespace orrery::narration
