// The server: how a member turns Raft's log into a database. Start here.
//
// Raft gives every member the same log, and does nothing else. It never touches a disk, a socket or a key. The server
// saves and sends what Raft asks for, executes the committed entries against the store, answers clients, and finds its
// place again after a crash. In doing so it must keep four promises:
// 1. A member acknowledges an entry, or grants a vote, only after its disk has it.
// 2. A client gets the result of a write only after its entry is committed and applied.
// 3. Every member applies every committed entry exactly once, across crashes, and with the same outcome.
// 4. A linearizable read sees every write that was acknowledged before the read began.
//
// etcd divides the work among goroutines, and most of its bugs lie in how they interleave. Here each goroutine is a
// lane (simulator/lane.h), which runs in short atomic phases. The simulator chooses which lane runs next, and may crash
// the member between any two phases. These five lanes matter most:
//
//   client --> handler --propose--> Raft --Ready--> Raft lane --> WAL, peers
//                ^  |                ^                  |
//                |  +--> read lane --+ (ReadIndex)      | committed entries
//                |                                      v
//                +------------- response ---------- apply lane --> store, watchers
//                                                       |
//                                                       v
//                                                backend's batch --commit lane--> bbolt file
//
// A Ready is what Raft wants saved, sent and applied next, and ReadIndex asks it how recent a read must be. The store
// is the database of keys and values, and watchers are clients that want to hear of its changes.
//
// Everything is written to disk twice. The write-ahead log (WAL) holds Raft's entries. It is cheap to append to, so a
// majority syncs an entry before its client is answered. The backend holds the store's records, in the B+tree of a
// library named bbolt. A tree is costly to sync, so its changes gather in a batch in memory, which goes to disk every
// 100 ms. That is called a backend commit, and has nothing to do with Raft's commit. A crash loses the batch, and the
// restart makes up for it from the WAL. The consistent index, which the backend stores with its data, names the last
// entry that it already has.
//
// The declarations below can wait. Read simulator/lane.h next, and then follow a request:
// - A put: writes/write_call.cc, writes/raft_lane.h and .cc, writes/apply_lane.h and .cc,
//   writes/apply_plan.cc, consistent_index.h.
// - A linearizable read: reads/read_lane.h and .cc, reads/serve_read.cc.
// - A restart: startup/restart.cc, startup/recover.cc.
// volatile_state.h lists all that a member has in memory, and simulator/locks.h its locks. The rest can wait.
//
// A few marks in the code are for the debugger. On a first reading, take them like this:
// - A comment with three slashes is the sentence that the debugger shows for the condition below it.
// - follows(RULE) is true, and by_rule(RULE, condition) is just the condition. An unsafe_ function runs only if a user
//   has switched the rule off, to see what it prevents.
// - has_bug() is false, unless a user has asked for one of etcd's historical bugs.
// - release_does() marks where etcd's releases differ, and has_correction() is true except in old saved runs.
// - A note_ function only writes a log line, and a touch_ function has the simulator check whether a lane can now run.
//
//   also in: the sources that are named at the end
//   from: etcd server/etcdserver/server.go (EtcdServer), bootstrap.go
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/containers/copy_on_write.h"
#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "compat/legacy/panic_text.h"
#include "compat/release_behavior.h"
#include "disk/disk.h"
#include "server/simulator/effects.h"
#include "server/simulator/external_node_state.h"
#include "server/simulator/injected_faults.h"
#include "server/simulator/lane.h"
#include "server/simulator/select_choice.h"
#include "server/startup/cluster_plan.h"
#include "server/volatile_state.h"

namespace orrery::server {

enum class Status : std::uint8_t { Down, Running, Panicked };
std::string_view to_text(Status status);

// One simulated etcd server: a disk, which survives a crash, and its memory, which does not.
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
  Status status() const { return status_; }
  bool up() const { return status_ == Status::Running; }
  // The last message of a process that has ended by itself, and its reason.
  const std::string& panic_text() const { return panic_text_.message; }
  StopReason stop_reason() const { return stop_reason_; }

  const disk::Disk& disk() const { return disk_; }
  disk::Disk& edit_disk() { return disk_; }
  // Its memory, which is meaningful only while up().
  const VolatileState& running() const { return running_; }
  VolatileState& edit_running() { return running_; }

 private:
  std::uint32_t no_ = 0;
  ClusterPlan plan_;
  Behavior behavior_;
  Status status_ = Status::Down;
  PanicText panic_text_;
  StopReason stop_reason_ = StopReason::Other;  // not in digests
  disk::Disk disk_;
  VolatileState running_;

  // -- The rest of this class is the simulator's bookkeeping, which etcd does not have.

  SelectChoices select_choices_;
  InjectedFaults faults_;
  std::uint64_t restarts_ = 0;
  std::uint64_t installs_ = 0;
  std::uint64_t draws_ = 0;
  std::array<Slot, kFixedLanes> fixed_slots_{};
  OrderedMap<LaneId, Slot> slots_;  // of handlers, streams and connections
  std::vector<LaneId> touched_;     // empty between two steps
  // has one element for an external node, else none
  std::vector<CopyOnWrite<ProgramState>> program_;

 public:
  void set_status(Status status, std::string panic_text = {},
                  StopReason reason = StopReason::Other);
  void set_behavior(const Behavior& behavior) { behavior_ = behavior; }
  // Takes effect at once, and lasts across restarts.
  void switch_rule(SafetyRule rule, bool on) {
    plan_.omitted_rules.set(rule, !on);
    behavior_.omitted_rules = plan_.omitted_rules;
  }
  // The same for its bugs, in every module that has a copy of them.
  void switch_bugs(const BugSet& bugs);
  // Lasts across restarts.
  const SelectChoices& select_choices() const { return select_choices_; }
  void choose_case(Select select, std::uint8_t choice) { select_choices_.set(select, choice); }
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
  std::uint64_t restarts() const { return restarts_; }
  // The number of times that its disk was replaced.
  std::uint64_t installs() const { return installs_; }
  void count_restart() { ++restarts_; }
  void count_install() { ++installs_; }
  // Returns the sequence number of this member's next seeded random value.
  std::uint64_t next_draw() { return draws_++; }

  // When each lane case is scheduled in the event queue.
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
  friend void hash_prose(Member& member);  // for old saved runs (legacy/digests.cc)
  friend bool operator==(const Member&, const Member&) = default;
};

// Two things happen to a running member: a packet arrives, or a lane runs one phase.

// -- receive.cc

// Hands a packet to a running member, which handles it, answers it with an error, or drops it.
void deliver(Effects& effects, Member& member, const Packet& packet);

// -- simulator/dispatch.cc

// Returns the member's lanes, with one entry for each case of a lane that waits for several things.
std::vector<LaneId> lanes(const Member& member);
// Returns whether and from when the lane can run. It changes nothing.
Readiness readiness(const Member& member, const LaneId& lane);
// Runs one phase of the lane.
// requires: readiness(...).enabled
void run(Effects& effects, Member& member, const LaneId& lane);
// Names the lane's next phase: "wal-sync", "commit: write-meta", "idle".
std::string position_of(const Member& member, const LaneId& lane);

// -- startup/bootstrap.cc

// Creates the data directory of one of a new cluster's initial members, and starts the member.
void boot(Effects& effects, Member& member);
// The same for a member that is added to a running cluster. Its log is empty, and the leader fills it. `cluster` is
// what a running peer reports, if one answers. Throws MemberPanic if etcd would refuse to join.
void join(Effects& effects, Member& member, const std::optional<Membership>& cluster);
// Initializes the backend file of a member that is down, if its size is 0. etcd reads the cluster version from its log
// again. A simulated log lacks that entry, so the caller supplies it.
void recreate_empty_backend(Effects& effects, Member& member, const std::string& cluster_version);

// -- startup/restart.cc

// Starts the member from its disk, as etcd opens a data directory. Throws MemberPanic if it cannot.
void restart(Effects& effects, Member& member);
// Updates a running member's copies of its settings: pre-vote, the election timeout, the token TTL and whether it
// compacts automatically. Any other setting that it reads only at its start has to wait for the next one.
void adopt_settings(Effects& effects, Member& member);
// Does to the disk what --force-new-cluster does before the member starts. Returns the index of the last removal.
// Throws MemberPanic like restart().
Index force_new_cluster(Effects& effects, Member& member);

// -- startup/shutdown.cc

// Cuts the power. Memory is lost, and the disk keeps what was synced and the unsynced writes that `survivors` names.
void crash(Member& member, const disk::CrashOutcome& survivors);
// Ends the process with this message. The machine stays up, so unsynced writes are not lost.
void panic(Member& member, const std::string& text, StopReason reason = StopReason::Other);
// Handles SIGTERM. A leader first hands its leadership to another voter, so the member runs on until may_exit().
void begin_shutdown(Effects& effects, Member& member);
bool may_exit(const Member& member, Nanos now);
// Syncs the WAL, commits the backend and ends the process. Throws MemberPanic if it cannot write.
void exit_cleanly(Effects& effects, Member& member);
// Returns the disk as a clean shutdown would leave it, with the WAL synced and the backend committed. Errors: Io.
Result<disk::Disk> close(Member member, const Settings& settings);
// Stops the member, and gives it another disk and the identity in `plan`.
void install(Member& member, disk::Disk disk, ClusterPlan plan);

// -- snapshots/snapshot_send.cc

// Tells Raft that a packet to a peer could not be sent.
void peer_unreachable(Effects& effects, Member& member, const Packet& packet);
// Fails the snapshot transfers to a peer whose process has ended.
void peer_ended(Effects& effects, Member& member, std::uint32_t no);

// -- membership/membership.cc

// Returns the address number of a member that runs in another process, and assigns one if it has none yet.
std::uint32_t meet(Member& member, NodeId id);

}  // namespace orrery::server

extern template class orrery::CopyOnWrite<orrery::server::Member>;
