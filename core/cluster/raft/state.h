// State holds all of one Raft node's state, following Figure 2 of the paper. Term, vote and log are persistent, the
// commit and applied indexes are in the log, and nextIndex and matchIndex are in the Leader role.
//
// Raft makes all members apply the same entries in the same order. The argument has four steps, and each rests on the
// ones before it (Figure 3):
// 1. Election Safety: a term has at most one leader, because a member votes once per term and any two majorities
//    overlap (election.h).
// 2. Log Matching: logs that share an entry are identical up to it, because a follower appends only after an entry that
//    matches the leader's (follower.h).
// 3. Leader Completeness: every later leader has each committed entry, because the majority that stored it overlaps the
//    majority that votes, and voters refuse an older log (replication.h, rules/vote.cc).
// 4. State Machine Safety: members apply only committed entries, so no two apply different entries at one index.
// All four assume that a member remembers after a crash what it has told others (ready.h). None depends on timing:
// timeouts decide only whether the cluster makes progress.
//
// Unlike the paper, the code has no RPCs. A request and its reply are separate messages, and either may be lost,
// delayed or duplicated. Each protocol rule is a free function that edits a State and queues messages in it, without
// blocking, printing or randomness. Time advances through tick() (step.h), every 100 ms in etcd. The raftpb types are
// etcd's own (proto/raftpb.h).
//
// Reading order: this file and step.h; election.h and rules/vote.cc; replication.h, follower.h, log.h, rules/repair.cc
// and rules/commit.cc; then raft.h and ready.h, through which the server uses it. reads.h, membership.h, tracker/ and
// quorum/ can wait.
//
//   invariant: the term never decreases, and within a term the vote changes only from unset to set.
//   invariant: a message in `after_append` must not be sent until the state that it reports is on disk.
//   from: raft paper Figure 2; etcd raft raft.go (raft)
#pragma once

#include <vector>

#include "base/field_reflection.h"
#include "raft/config.h"
#include "raft/io.h"
#include "raft/log.h"
#include "raft/quorum/cluster_config.h"
#include "raft/tracker/roles.h"

namespace orrery::raft {

using raftpb::Message;
using raftpb::MessageType;

struct State {
  // This member's id, timeouts and limits (config.h). The paper's "configuration" is `cluster`.
  Config config;
  Term term;    // latest seen; 0 on first boot
  NodeId vote;  // votedFor in this term; 0 = kNobody
  Log log;  // with commitIndex and lastApplied; its end is "unstable" until it is on disk (log.h)
  ClusterConfig cluster;  // voters and learners; changed by a ConfChange
  Role role;              // tracker/roles.h

  // Ticks since hearing from a leader, voting, or (leader) a quorum check
  int election_elapsed = 0;
  // In [election_ticks, 2 * election_ticks), set at each reset
  int randomized_election_timeout = 0;

  std::vector<Message> messages;         // may be sent at once
  std::vector<Message> after_append;     // replies and votes, sent once the state is on disk
  std::vector<ReadState> read_states;    // reads that may be served, and from which index (reads.h)
  std::vector<Message> postponed_reads;  // arrived before the leader's first commit in its term

  NodeId id() const { return config.id; }
  bool has_bug(Bug bug, const std::source_location& where = std::source_location::current()) const {
    return config.bugs.set.has_bug(bug, where);
  }

  bool is_leader() const { return holds_alternative<Leader>(role); }

  // requires: is_leader()
  Leader& leader() { return get<Leader>(role); }

  const Leader& leader() const { return get<Leader>(role); }

  // Returns the leader of this term, or 0 if none is known.
  NodeId known_leader() const {
    if (const auto* follower = get_if<Follower>(&role)) return follower->leader;
    return is_leader() ? id() : kNobody;
  }

  raftpb::HardState hard_state() const { return {term, vote, log.committed()}; }

  // Only a voter with no snapshot awaiting installation may become leader.
  bool is_promotable() const { return cluster.is_voter(id()) && !log.unstable().has_snapshot(); }

  bool past_election_timeout() const { return election_elapsed >= randomized_election_timeout; }

  ORRERY_FIELDS(config, term, vote, log, cluster, role, election_elapsed,
                randomized_election_timeout, messages, after_append, read_states, postponed_reads);
  friend bool operator==(const State&, const State&) = default;
};

// Queues a message with its sender and term set, and returns it for the caller to fill in. The reference is valid
// until the next send. Replies to appends and votes wait for the disk; all other messages may leave at once, so a
// leader writes in parallel with its followers (thesis 10.2.1). For vote messages, the caller sets the term.
Message& send(State& raft, MessageType type, NodeId to);

// -- transitions (paper Figure 4). Each restarts the election timer but become_pre_candidate.

void become_follower(State& raft, const Io& io, Term term, NodeId leader);
// Changes neither term nor vote.
void become_pre_candidate(State& raft, const Io& io);
void become_candidate(State& raft, const Io& io);
// Appends the empty entry of the new term.
void become_leader(State& raft, const Io& io);

}  // namespace orrery::raft
