// Member is one simulated etcd server: its disk, which survives a crash, its VolatileState, which does not, and its
// lanes. As in etcd, a leadership change reaches three components in turn: Raft, then the server one Ready later, and
// then the lessor, which expires leases only on the leader.
//   invariant: applied <= Raft's commit index, and the consistent index never decreases while the member runs.
//   invariant: a lock's owner is a lane that is in a phase that needs the lock.
//   also in: the sources that are named at the end
//   from: etcd server/etcdserver/server.go (EtcdServer), bootstrap.go
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "auth/auth_store.h"
#include "backend/backend.h"
#include "base/containers/copy_on_write.h"
#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "compat/panic_text.h"
#include "compat/release_behavior.h"
#include "disk/disk.h"
#include "lease/lessor.h"
#include "mvcc/store.h"
#include "raft/raft.h"
#include "server/alarms.h"
#include "server/cluster_plan.h"
#include "server/effects.h"
#include "server/external_node_state.h"
#include "server/http2.h"
#include "server/injected_faults.h"
#include "server/lane.h"
#include "server/lanes/apply_lane.h"
#include "server/lanes/backend_commit_lane.h"
#include "server/lanes/handler_lane.h"
#include "server/lanes/maintenance/compact_lane.h"
#include "server/lanes/maintenance/compactor_lane.h"
#include "server/lanes/maintenance/corruption_lane.h"
#include "server/lanes/maintenance/lease_lane.h"
#include "server/lanes/maintenance/token_lane.h"
#include "server/lanes/maintenance/versions_lane.h"
#include "server/lanes/node_lane.h"
#include "server/lanes/raft_lane.h"
#include "server/lanes/read_lane.h"
#include "server/lanes/snapshots/purge_lane.h"
#include "server/lanes/snapshots/snapshot_lane.h"
#include "server/lanes/snapshots/snapshot_receive.h"
#include "server/lanes/snapshots/snapshot_send.h"
#include "server/lanes/watch/stream_lanes.h"
#include "server/lanes/watch/sync_lane.h"
#include "server/lanes/watch/victim_lane.h"
#include "server/membership.h"
#include "server/select_choice.h"
#include "v2watch/watcher_hub.h"
#include "wal/wal.h"
#include "watch/store.h"

namespace orrery::server {

enum class Status : std::uint8_t { Down, Running, Panicked };
std::string_view to_text(Status status);

// A lane case's position in the world's event queue.
struct Slot {
  bool scheduled = false;
  Nanos due;

  ORRERY_FIELDS(scheduled, due);
  friend bool operator==(const Slot&, const Slot&) = default;
};

// A mutex of etcd's, as a value.
struct Lock {
  std::optional<LaneKind> owner;

  bool free() const { return !owner; }

  ORRERY_FIELDS(owner);
  friend bool operator==(const Lock&, const Lock&) = default;
};

// A member's memory.
struct VolatileState {
  raft::Raft raft;
  wal::Wal wal;
  raftpb::HardState saved_hard_state;  // as last written to the WAL
  backend::Backend backend;  // the store's file, and the batch that is not yet saved in it
  mvcc::Store store;         // the index over its rows
  watch::WatchStore watches;
  lease::Lessor lessor;
  auth::AuthStore auth;
  Membership membership;
  // What the log alone has made of the members, since its snapshot or its beginning (etcd keeps this in etcd 2's form,
  // the "v2 store"): a change is judged by it, so that every member and every replay judges alike.
  Membership logged;
  Alarms alarms;

  Index applied;  // server's applied index; moves whatever the outcome
  Term applied_term;
  // The applied index from before a snapshot was installed, until the next entry is applied. Only Status reads it, so
  // it reaches the digest through that response.
  std::optional<Index> applied_before_snapshot;
  Index consistent;  // the last entry that the store contains; reaches the file with its changes
  Term consistent_term;
  Index applying;  // of the entry being applied
  Term applying_term;
  Index consistent_in_tx;    // the value in the open batch, or else in the file
  Index consistent_on_disk;  // as of the last finished commit
  Index snapshot_index;      // of the newest snapshot on disk
  Index memory_snapshot;     // of the newest one in raft's storage
  raftpb::ConfState conf_state;

  // The server's own view: as of the Ready that the raft lane took last. Raft may have gone on meanwhile.
  raft::RoleName seen_role = raft::RoleName::Follower;
  NodeId seen_leader;
  Nanos leader_since;  // when a leader other than the one before was seen; 0 = never
  // The connected peers and when they connected (etcd's rafthttp peerStatus). A peer is active from its first message
  // until a message to it is lost.
  OrderedMap<NodeId, Nanos> active_since;
  // Where senders listen that this member's configuration does not know yet: members that joined after the last entry
  // it has applied. Without an answer to them it would never hear of them (etcd: rafthttp's remotes).
  OrderedMap<NodeId, std::uint32_t> remotes;
  std::vector<raft::ReadState> read_states;  // handed over by the raft lane, for the read lane

  Lock batch_tx;     // held while changing or committing the batch
  Lock watch_mutex;  // protects `watches`

  NodeLane node;
  RaftLane raft_lane;
  ApplyLane apply;
  CommitLane commit;
  CompactLane compact;
  SyncLane sync;
  VictimLane victims;
  ReadLane read;
  LeaseLane lease_lane;
  TokenLane token_lane;
  CompactorLane compactor;
  SnapshotLane snapshot;
  SnapSendLane snap_send;
  SnapReceiveLane snap_receive;
  PurgeLane purge;
  VersionsLane versions;
  CorruptionLane corruption;
  OrderedMap<std::uint64_t, HandlerLane> handlers;
  OrderedMap<std::uint64_t, StreamLane> streams;  // by watch::StreamId
  OrderedMap<std::pair<Address, std::uint64_t>, std::uint64_t> stream_numbers;
  OrderedMap<std::uint32_t, Http2Connection> connections;  // by client
  v2watch::Hub old_watches;                                // etcd 2's
  OrderedMap<std::uint64_t, bool> waiting_streams;         // the streams whose inbox is not empty
  OrderedMap<std::uint64_t, std::uint64_t> waiters;        // request id -> handler

  std::vector<std::uint64_t>
      waiting_tokens;  // handlers whose token, or lease, apply has yet to make
  std::vector<std::uint64_t> waiting_defrags;  // handlers that wait for the batch tx lock
  std::uint64_t next_handler = 1;
  std::uint64_t next_stream = 1;
  std::uint64_t next_request_id = 0;

  ORRERY_FIELDS(raft, wal, saved_hard_state, backend, store, watches, lessor, auth, membership,
                logged, alarms, applied, applied_term, consistent, consistent_term, applying,
                applying_term, consistent_in_tx, consistent_on_disk, snapshot_index,
                memory_snapshot, conf_state, seen_role, leader_since, active_since, remotes,
                seen_leader, read_states, batch_tx, watch_mutex, node, raft_lane, apply, commit,
                compact, sync, victims, read, lease_lane, token_lane, compactor, snapshot,
                snap_send, snap_receive, purge, versions, corruption, handlers, streams,
                stream_numbers, connections, old_watches, waiting_streams, waiters, waiting_tokens,
                waiting_defrags, next_handler, next_stream, next_request_id);
  friend bool operator==(const VolatileState&, const VolatileState&) = default;
};

class Member {
 public:
  Member() = default;
  Member(std::uint32_t no, ClusterPlan plan) : no_(no), plan_(std::move(plan)) {}

  std::uint32_t no() const { return no_; }
  NodeId id() const { return plan_.peers.empty() ? NodeId(0) : plan_.peers[no_ - 1].id; }
  const std::string& name() const { return plan_.peers[no_ - 1].name; }
  const ClusterPlan& plan() const { return plan_; }
  // The behavior of the release with which this member last started.
  const Behavior& behavior() const { return behavior_; }
  void set_behavior(const Behavior& behavior) { behavior_ = behavior; }
  // Takes effect at once, and lasts across restarts.
  void switch_rule(SafetyRule rule, bool on) {
    plan_.omitted_rules.set(rule, !on);
    behavior_.omitted_rules = plan_.omitted_rules;
  }
  // Lasts across restarts.
  const SelectChoices& select_choices() const { return select_choices_; }
  void choose_case(Select select, std::uint8_t choice) { select_choices_.set(select, choice); }
  Status status() const { return status_; }
  bool up() const { return status_ == Status::Running; }
  const std::string& panic_text() const { return panic_text_.message; }
  std::uint64_t restarts() const { return restarts_; }
  // How often it was given another disk.
  std::uint64_t installs() const { return installs_; }

  const disk::Disk& disk() const { return disk_; }
  disk::Disk& edit_disk() { return disk_; }
  const InjectedFaults& faults() const { return faults_; }
  InjectedFaults& edit_faults() { return faults_; }
  void set_plan(ClusterPlan plan) { plan_ = std::move(plan); }
  // The state of the external program that stands in for this member, or null for etcd. The server never reads it; it
  // is stored here because it is copied, compared and digested with the member. See sim/external_node/dispatch.h.
  const ProgramState* program() const { return program_.empty() ? nullptr : &*program_.front(); }
  ProgramState& edit_program() {
    if (program_.empty()) program_.emplace_back();
    return program_.front().edit();
  }
  // Meaningful only while up().
  const VolatileState& running() const { return running_; }
  VolatileState& edit_running() { return running_; }

  void set_status(Status status, std::string panic_text = {});
  void count_restart() { ++restarts_; }
  void count_install() { ++installs_; }
  // Returns the sequence number of this member's next seeded random value.
  std::uint64_t next_draw() { return draws_++; }

  // -- for the event queue: when each lane case is scheduled, and which handlers and streams to recheck
  const Slot* find_slot(const LaneId& lane) const {
    const auto kind = static_cast<std::size_t>(lane.kind);
    return kind < kFixedLanes ? &fixed_slots_[kind] : slots_.find(lane);
  }
  Slot& edit_slot(const LaneId& lane);
  void drop_slot(const LaneId& lane);
  void clear_slots();
  // After each step the event queue rechecks the fixed lanes, but handlers and streams, of which there may be
  // thousands, only if they were touched. Code that changes what one of them waits for must touch it, or it never
  // wakes.
  void touch(LaneId lane) { touched_.push_back(lane); }
  void touch_stream(std::uint64_t stream);
  std::vector<LaneId> take_touched() { return std::exchange(touched_, {}); }
  // Returns every slot that is in the event queue.
  std::vector<std::pair<LaneId, Slot>> slots() const;

  template <class F>
  void fields(F&& f) const {
    f("no", no_), f("plan", plan_), f("status", status_), f("panic_text", panic_text_);
    f("restarts", restarts_), f("draws", draws_), f("disk", disk_), f("running", running_);
    f("fixed_slots", fixed_slots_), f("slots", slots_), f("touched", touched_);
    if (!select_choices_.are_default()) f("select_choices", select_choices_);
    if (installs_ != 0) f("installs", installs_);
    if (faults_ != InjectedFaults{}) f("faults", faults_);
    if (!program_.empty()) f("program", program_);
  }
  friend bool operator==(const Member&, const Member&) = default;

 private:
  std::uint32_t no_ = 0;
  ClusterPlan plan_;
  Behavior behavior_;
  SelectChoices select_choices_;
  Status status_ = Status::Down;
  PanicText panic_text_;
  std::uint64_t restarts_ = 0;
  std::uint64_t installs_ = 0;
  std::uint64_t draws_ = 0;
  disk::Disk disk_;
  InjectedFaults faults_;
  VolatileState running_;
  std::array<Slot, kFixedLanes> fixed_slots_{};
  OrderedMap<LaneId, Slot> slots_;                  // of handlers and streams
  std::vector<LaneId> touched_;                     // empty between two steps
  std::vector<CopyOnWrite<ProgramState>> program_;  // one, or none
};

// -- what the world calls. lifecycle.cc: start and end

// A new member with an empty disk: data directory, WAL and backend are made and synced, raft is bootstrapped.
void boot(Effects& step, Member& member);
// A member that was added later: its log is empty, and the leader fills it.
void join(Effects& step, Member& member);
// Memory is gone, the disk keeps what was synced and what `survivors` says.
void crash(Member& member, const disk::CrashOutcome& survivors);
void panic(Member& member, const std::string& text);
// The disk that a member leaves which is asked to end: log and store hold all that it knew. Errors: Io.
Result<disk::Disk> close(Member member, const Settings& settings);
// Another disk in the member's machine: memory is gone, and who the member is follows from `plan`.
void install(Member& member, disk::Disk disk, ClusterPlan plan);
// Opens the disk as etcd opens a data directory. Throws MemberPanic when it cannot.
void restart(Effects& step, Member& member);
// Does to the disk what --force-new-cluster does before the member starts. Returns the index of the last removal.
// Throws MemberPanic like restart().
Index force_new_cluster(Effects& step, Member& member);

// -- member.cc: while it runs

// A packet reaches a running member. Errors are the member's own affair (answers, drops).
void deliver(Effects& step, Member& member, const Packet& packet);
// May this case of this lane go on? Pure; explains itself through `guards`.
Readiness readiness(const Member& member, const LaneId& lane, const Guards& guards);
// One phase. requires: readiness(...).enabled
void run(Effects& step, Member& member, const LaneId& lane);
// Every case of every lane the member has now.
std::vector<LaneId> lanes(const Member& member);
// What the lane does next, in a few words: "wal-sync", "commit: write-meta", "idle".
std::string position_of(const Member& member, const LaneId& lane);

// -- lanes/snapshots/snapshot_send.cc

// A packet to a peer could not be sent.
void peer_unreachable(Effects& step, Member& member, const Packet& packet);
// The peer's process has ended, and with it every connection to it.
void peer_ended(Effects& step, Member& member, std::uint32_t no);

// -- membership.cc

// The number under which this member speaks with one in another process; a new one at the first time.
std::uint32_t meet(Member& member, NodeId id);

}  // namespace orrery::server

extern template class orrery::CopyOnWrite<orrery::server::Member>;
