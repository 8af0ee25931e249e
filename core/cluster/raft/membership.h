// Updates a Raft node's cluster membership after a committed configuration change, a restart or a snapshot.
//
// Members cannot all switch configuration at the same moment, so for a while some count majorities among the old voters
// and some among the new. That is safe only while every old majority overlaps every new one. It holds if the two differ
// by one voter (thesis 4.1), or if decisions need a majority of both (joint consensus, section 6).
//
// In the paper, a configuration takes effect when its entry is appended. In etcd it takes effect when the entry is
// applied, so it never has to be undone. Two rules keep members from acting on configurations that are too far apart: a
// leader accepts one change at a time (leader.cc), and a member does not campaign while a committed change is unapplied
// (election.cc).
//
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
