// The Raft lane does Raft's input and output: it saves entries and sends messages, in an order that survives a crash.
//
// When Raft gets a proposal or a message, it only changes its own memory, and collects what should happen next in a
// Ready (raft/ready.h): new entries and a hard state (term, vote and commit index) to save, messages to send, and
// committed entries to apply. This lane carries out one Ready at a time. Whatever arrives meanwhile goes into the next
// one, so under load many puts share one fsync. Here is the whole loop, with its phases on the left:
//
//   TakeReady   wait for a Ready, and pass its committed entries to the apply lane
//   LeaderSend  on a leader, send the messages
//   WalWrite    write the new entries and the hard state to the WAL
//   WalSync     fsync the WAL, unless only the commit index has changed
//   Append      add the entries to the log that Raft reads; on any other member, send the messages
//   Advance     tell Raft that the Ready is saved, and begin again
//
// All depends on when the messages leave. A follower's reply says "I have this entry", and the leader will commit on
// the strength of it, so the reply must wait for the fsync (Figure 2). A leader's AppendEntries promises nothing. It
// can leave first, so that all disks work at the same time, provided that the leader does not count its own copy
// before Advance (thesis 10.2.1).
//
// Example: in a cluster of three, a put becomes entry 5. One follower is stalled, so the leader needs the other. "Log"
// is the last entry in memory, and "disk" the last that would survive a power failure.
//
//                                 leader's log  disk  follower's log  disk  copies counted  commit index
//   the put is proposed           5             4     4               4     0               4
//   the leader's message arrives  5             4     5               4     0               4
//   the leader syncs              5             5     5               4     0               4
//   the leader advances           5             5     5               4     1               4
//   the follower syncs            5             5     5               5     1               4
//   its reply arrives             5             5     5               5     2               5
//
// The leader's next Ready lists entry 5 as committed, and its next message tells the follower. So an entry normally
// passes through this loop twice on each member, once to be saved and once to be applied. A follower that lags may get
// both in one Ready. Arriving messages do not pass through it at all: deliver() in receive.cc gives them to Raft.
//
// Three rare events add phases: a full WAL segment (WalCut), a lost leadership (Demote), and a snapshot from the
// leader. raft_lane_detours.cc has them, and a put needs none.
//
//   also in: raft_lane_detours.cc, simulator/lane.cc, legacy/digests.cc
//   from: etcd server/etcdserver/raft.go (raftNode.start)
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/containers/copy_on_write.h"
#include "base/field_reflection.h"
#include "raft/ready.h"
#include "server/simulator/lane.h"
#include "wal/wal.h"

namespace orrery::server {

struct RaftLane {
  enum class [[nodiscard]] Phase : std::uint8_t {
    TakeReady,
    LeaderSend,
    WalWrite,
    WalSync,
    Append,
    Advance,
    // A lost leadership, and a full WAL segment
    Demote,
    WalCut,
    // A snapshot from the leader
    SaveSnap,
    SyncSnap,
    RecordSnap,
    SyncRecord,
    SyncState,
    StoreSnap,
    Release
  };
  Phase phase = Phase::TakeReady;
  CopyOnWrite<raft::Ready> ready;  // the one that is being carried out
  bool leader = false;             // this member led when the Ready was taken
  Nanos taken_at;                  // when that was
  Nanos due;                       // when the running fsync ends
  // The apply job with a membership change that the Append phase must wait for, or 0.
  std::uint64_t wait_conf_job = 0;

  // -- Only for the detours
  wal::CutPhase cut = wal::CutPhase::Done;
  std::string snap_path;            // of the .snap file that is being saved
  std::uint64_t persisted_job = 0;  // the newest apply job whose snapshot is on disk

  bool has_something_to_save() const { return !ready->entries.empty() || ready->hard_state; }
  bool has_snapshot() const { return !ready->snapshot.empty(); }

  ORRERY_FIELDS(phase, cut, ready, leader, due, taken_at, snap_path, wait_conf_job, persisted_job);
  Digest digest() const;
  friend bool operator==(const RaftLane&, const RaftLane&) = default;
};
using RaftPhase = RaftLane::Phase;
std::string_view to_text(RaftLane::Phase phase);

// Runs one phase, and returns the next.
RaftPhase raft_loop(Context& context, RaftLane& lane);
Readiness raft_readiness(const ConstContext& context);

// -- The detours. Each function returns the lane's next phase, and in the end leads back to WalWrite or Append.

RaftPhase demote(Context& context, const RaftLane& lane);
RaftPhase wal_cut(Context& context, RaftLane& lane);
RaftPhase begin_leader_snapshot(const Context& context, const RaftLane& lane);
RaftPhase save_leader_snapshot(Context& context, RaftLane& lane);
// Returns Append, unless a snapshot is still being saved.
RaftPhase after_wal_write(const Context& context, RaftLane& lane);

}  // namespace orrery::server
