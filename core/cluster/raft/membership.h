// Membership changes: how voters are added and removed while the cluster runs (section 6).
//
// A change, a "conf change" in etcd's words, is an entry in the log. Members cannot all switch to the new configuration
// at the same moment, so for a while some count majorities among the old voters and some among the new. That is safe
// only while every old majority overlaps every new one:
//
//   old voters   new voters       an old majority   a new majority
//   n1 n2 n3     n1 n2 n3 n4      n1 n2             any three include n1 or n2
//   n1 n2 n3     n1 n2 n3 n4 n5   n1 n2             n3 n4 n5, which can elect a second leader
//
// So a change adds or removes one voter (thesis 4.1). A larger one passes through a joint configuration, in which each
// decision needs a majority of the old voters and one of the new (quorum/conf_change.h).
//
// In the paper, a configuration takes effect when its entry is appended. In etcd it takes effect when the entry is
// applied, so it never has to be undone. Two rules then keep members from acting on configurations that are two changes
// apart: a leader admits one change at a time, and a member does not campaign while a committed change is unapplied.
//
//   from: raft paper section 6, thesis 4; etcd raft raft.go (stepLeader, applyConfChange, switchToConfig, appliedTo)
#pragma once

#include <vector>

#include "raft/quorum/conf_change.h"
#include "raft/state.h"

namespace orrery::raft {

// The first rule. Among proposed entries, replaces each conf change that is not allowed now with an empty entry. Fails
// if one cannot be decoded.
Result<void> admit_conf_changes(State& raft, const Io& io, std::vector<raftpb::Entry>& entries);

// The second rule.
bool has_unapplied_conf_change(const State& raft);

// Applies a committed change. Panics if it is invalid here, since the members must then have diverged.
raftpb::ConfState apply_change(State& raft, const Io& io, const raftpb::ConfChangeV2& change);

// Takes on a configuration, after a change, a restart or a snapshot.
void switch_to(State& raft, const Io& io, const Reconfiguration& next);

// Gives the leader a Progress for each member of the next configuration, and for no other.
void adapt_progress(ProgressMap& progress, const Reconfiguration& next, Index last_index,
                    const Inflights& window);

// Called when entries have been applied. A leader proposes to leave a joint configuration that was meant to be brief.
void leave_joint_if_due(State& raft, const Io& io);

}  // namespace orrery::raft
