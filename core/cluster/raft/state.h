// Raft: how the members of a cluster agree on one log, although some of them crash and messages get lost.
//
// One member, the leader, decides the order of the entries and copies them to the others, its followers. An entry is
// committed once nothing can take it back, and every member then applies it to its store. When the leader falls silent,
// the others elect a new one, for a new term. Four facts make this safe, and each rests on those before it (Figure 3):
// 1. Election Safety: a term has at most one leader, because a member votes once per term and any two majorities
//    overlap (election.h).
// 2. Log Matching: logs that share an entry are identical up to it, because a follower appends only after an entry that
//    matches the leader's (log.h).
// 3. Leader Completeness: every later leader has each committed entry, because the majority that stored it overlaps the
//    majority that votes, and voters refuse an older log (replication.h).
// 4. State Machine Safety: members apply only committed entries, so no two apply different entries at one index.
// All four assume that a member remembers after a crash what it has told others. None depends on timing: timeouts
// decide only whether the cluster makes progress.
//
// The code has no RPCs, threads, clock or disk. A request and its reply are separate messages, and either may be lost,
// delayed or duplicated. Each rule of the paper's Figure 2 is a function that edits one State and queues messages in
// it. The server collects what has piled up as a Ready, and does the writing and the sending:
//
//   a message -------> step() ---+                      +--> write the term, the vote and new entries to disk,
//   every 100 ms ----> tick() ---+--> State --> Ready --+--> then send the messages,
//   a client's put --> propose() +                      +--> and apply the committed entries.
//
// Most functions take `raft`, which is that State, and `io`, which has only a random number and a logger. The message
// being handled is `m`. Its types and fields have etcd's names (proto/raftpb.h):
//
//   in the paper      request     reply            fields of the request
//   RequestVote       Vote        VoteResp         index, log_term = lastLogIndex, lastLogTerm
//   AppendEntries     App         AppResp          index, log_term = prevLogIndex, prevLogTerm; commit = leaderCommit
//   (without entries) Heartbeat   HeartbeatResp    commit
//   InstallSnapshot   Snap        AppResp          snapshot
//   a client's write  Prop        none             entries
//
// For all of Figure 2, read this file and then step, election, replication and log, each header before its source file.
// ready.h and raft.h show how the server drives them. Later come reads.h, membership.h, and extensions.h with
// everything else that etcd adds. You can skip invariants/, log_lines.cc, async_storage.cc and bugs.cc.
//
// This code runs in a simulator, under a debugger that explains each step. Four marks serve that debugger:
// - A comment with three slashes is what it says about the condition below, when a user asks why something happened.
// - Read `follows(rule)` as true, and `by_rule(rule, condition)` as the condition. A user can switch the rule off to
//   see what it prevents.
// - Read `has_bug(...)` as false. It brings back a mistake that etcd once made. Read `has_correction(...)` as true.
// - A `note_...` call only writes a line of etcd's diagnostic output.
//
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

// Everything that one member knows.
//   invariant: the term never decreases, and within a term the vote changes only from unset to set.
struct State {
  Config config;          // this member's ID, timeouts and limits
  Term term;              // currentTerm
  NodeId vote;            // votedFor in this term, or kNobody
  Log log;                // log[], with commitIndex and lastApplied
  ClusterConfig cluster;  // the voters, and the learners, which get entries but do not count
  Role role;              // a Follower, a Candidate with its votes, or a Leader (tracker/roles.h)

  int election_elapsed = 0;             // ticks since the election timer was last reset
  int randomized_election_timeout = 0;  // the number of ticks at which it fires

  std::vector<Message> messages;         // to be sent, with no need to wait for the disk
  std::vector<Message> after_append;     // to be sent once the term, vote and log are on disk
  std::vector<ReadState> read_states;    // reads that may be served (reads.h)
  std::vector<Message> postponed_reads;  // reads that wait for the leader's first commit

  NodeId id() const { return config.id; }

  bool is_leader() const { return holds_alternative<Leader>(role); }

  // requires: is_leader()
  Leader& leader() { return get<Leader>(role); }
  const Leader& leader() const { return get<Leader>(role); }

  // Returns the leader of this term, or kNobody if none is known.
  NodeId known_leader() const {
    if (const auto* follower = get_if<Follower>(&role)) return follower->leader;
    return is_leader() ? id() : kNobody;
  }

  // Only a voter may become leader, and not while a snapshot waits to replace its log.
  bool is_promotable() const { return cluster.is_voter(id()) && !log.unstable().has_snapshot(); }

  // What goes to disk beside the entries.
  raftpb::HardState hard_state() const { return {term, vote, log.committed()}; }

  bool has_bug(Bug bug, const std::source_location& where = std::source_location::current()) const {
    return config.bugs.set.has_bug(bug, where);
  }
  bool has_correction(Correction which) const { return !config.lacked_corrections.has(which); }

  ORRERY_FIELDS(config, term, vote, log, cluster, role, election_elapsed,
                randomized_election_timeout, messages, after_append, read_states, postponed_reads);
  friend bool operator==(const State&, const State&) = default;
};

// Queues a message from this member in its current term, and returns it for the caller to fill in. The reference is
// valid until the next send.
Message& send(State& raft, MessageType type, NodeId to);

// Passes on a request that only the leader can serve, and returns the copy, which keeps the original sender.
// requires: a follower that knows its leader
Message& forward_to_leader(State& raft, const Message& m);

}  // namespace orrery::raft
