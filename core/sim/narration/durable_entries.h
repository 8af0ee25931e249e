// Disks: what of the log is on which disk, as the worlds prove it.
//   used by: sentences/log.cc, sentences/user_actions.cc    uses: step_context.h, raft's log, the raft lane
//   ideas:   raft's storage has what was synced and taken in; between the sync and that, the Ready at hand has it.
//            Of a member that is down only the leader's last knowledge counts.
#pragma once

#include <cstddef>
#include <optional>

#include "raft/log.h"
#include "sim/narration/step_context.h"

namespace orrery::narration {

// Did this step of the raft lane make what it had written durable?
bool has_synced(const StepScene& scene);

// The last entry of the log that no crash can take.
Index end_on_disk(const server::VolatileState& run);
bool is_on_disk(const server::VolatileState& run, raft::EntryId entry);
// On how many voters' disks is it for sure? requires: `leader` leads
std::size_t disks_with(const sim::World& world, const server::VolatileState& leader,
                       raft::EntryId entry);

struct Span {
  Index first;
  Index last;
};

// What a follower's log has got from this message, and what it had there before.
struct Taken {
  std::optional<Span> added;
  std::optional<Span> thrown_away;
};
Taken taken_from(const StepScene& scene, const raftpb::Message& append);

// Of the entries that the step took from its member: those that clients wanted and that are nowhere now, neither in a
// log nor on their way. Nothing is claimed while somebody is down whose disk may have them.
std::optional<Span> gone_for_good(const StepScene& scene);
// A disk that was replaced may have held what was promised; so may a member with a defect have promised too much.
bool promises_are_known(const sim::World& world);

}  // namespace orrery::narration
