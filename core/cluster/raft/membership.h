// Updates a Raft node's cluster membership after a committed configuration change, a restart or a snapshot.
//   from: raft paper section 6, 7; etcd raft raft.go (applyConfChange, switchToConfig, restore)
#pragma once

#include "raft/quorum/conf_change.h"
#include "raft/state.h"

namespace orrery::raft {

// Applies a committed configuration change. Panics if the change is invalid here, since the members must then have
// diverged.
raftpb::ConfState apply_change(State& raft, const Io& io, const raftpb::ConfChangeV2& change);

// Drops the progress of removed members. An added member starts as active, so that a quorum check does not depose the
// leader before that member can reply.
void adapt_progress(ProgressMap& progress, const Reconfiguration& next, Index last_index,
                    const Inflights& window);

// Switches to a configuration. A leader commits what the new majorities already have and starts replicating to added
// members.
void switch_to(State& raft, const Io& io, const Reconfiguration& next);

// Replaces the log with the leader's snapshot. Returns false if the snapshot is not needed.
bool restore(State& raft, const Io& io, const raftpb::Snapshot& snapshot);

// Records that entries up to `index` are applied. A leader then leaves a joint configuration with auto_leave set.
void on_applied(State& raft, const Io& io, Index index, std::uint64_t bytes);
void on_snapshot_applied(State& raft, const Io& io, Index index);

}  // namespace orrery::raft
