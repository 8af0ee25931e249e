// The lines that etcd's Raft writes to its log, kept here so that they do not interrupt the algorithm. None changes any
// state. Their words must stay exactly etcd's, because raft_test compares them with the output of etcd's own scripts.
//   from: etcd raft raft.go, log.go (the calls of the logger)
#pragma once

#include <cstddef>
#include <string_view>

#include "raft/state.h"

namespace orrery::raft {

// ---- Terms and roles

void note_higher_term(const State& raft, const Io& io, const Message& m);
void note_lower_term(const State& raft, const Io& io, const Message& m);
void note_new_role(const State& raft, const Io& io, std::string_view role);
void note_no_leader(const State& raft, const Io& io, std::string_view dropped);
void note_unknown_member(const State& raft, const Io& io, const Message& m);

// ---- Elections

void note_already_leader(const State& raft, const Io& io);
void note_unpromotable(const State& raft, const Io& io);
void note_if_no_longer_promotable(const State& raft, const Io& io);
void note_conf_change_pending(const State& raft, const Io& io);
void note_election_starts(const State& raft, const Io& io);
void note_vote_requested(const State& raft, const Io& io, const Message& m);
void note_vote_answered(const State& raft, const Io& io, const Message& m, bool granted);
void note_vote_ignored(const State& raft, const Io& io, const Message& m);
void note_vote_counted(const State& raft, const Io& io, const Message& m, std::size_t granted,
                       std::size_t rejected);
void note_leader_forgotten(const State& raft, const Io& io);
void note_leader_not_forgotten(const Io& io);
void note_quorum_lost(const State& raft, const Io& io);

// ---- Replication

void note_not_forwarded(const State& raft, const Io& io);
void note_backlog_full(const State& raft, const Io& io);
void note_conflict(const Log& log, const Io& io, const raftpb::Entry& entry);
void note_append_rejected(const State& raft, const Io& io, const Message& m);
void note_rejection_received(const State& raft, const Io& io, const Message& m);
void note_next_decreased(const State& raft, const Io& io, NodeId member, const Progress& progress);
void note_unreachable(const State& raft, const Io& io, NodeId member, const Progress& progress);
void note_write_outdated(const State& raft, const Io& io, Term written);

// ---- Snapshots

void note_snapshot_not_wanted(const Io& io, NodeId to);
void note_snapshot_unavailable(const State& raft, const Io& io, NodeId to);
void note_snapshot_sent(const State& raft, const Io& io, const raftpb::Snapshot& snapshot,
                        NodeId to, const Progress& progress);
void note_replication_paused(const State& raft, const Io& io, NodeId to, const Progress& progress);
void note_snapshot_outcome(const State& raft, const Io& io, std::string_view outcome, NodeId to,
                           const Progress& progress);
void note_not_in_snapshot(const State& raft, const Io& io, const raftpb::ConfState& members);
void note_log_meets_snapshot(const State& raft, const Io& io, std::string_view action,
                             const raftpb::Snapshot& snapshot);
void note_snapshot_received(const State& raft, const Io& io, const raftpb::Snapshot& snapshot,
                            bool restored);

// ---- Leadership transfer

void note_transfer_ignored(const State& raft, const Io& io, std::string_view reason);
void note_if_transfer_under_way(const State& raft, const Io& io, NodeId to);
void note_transfer_starts(const State& raft, const Io& io, NodeId to);
void note_dropped_for_transfer(const State& raft, const Io& io);
void note_timeout_now_at_once(const State& raft, const Io& io, NodeId to);
void note_timeout_now_after_catch_up(const State& raft, const Io& io, NodeId to);
void note_timeout_now_received(const State& raft, const Io& io, const Message& m);
void note_timeout_now_ignored(const State& raft, const Io& io, const Message& m);

// ---- Reads and membership

void note_malformed_read_answer(const State& raft, const Io& io, const Message& m);
void note_reads_released_early(const Io& io);
void note_conf_change_ignored(const State& raft, const Io& io, const raftpb::Entry& entry,
                              std::string_view reason);
void note_new_configuration(const State& raft, const Io& io);
void note_leaving_joint(const State& raft, const Io& io, const Result<void>& proposed);

}  // namespace orrery::raft
