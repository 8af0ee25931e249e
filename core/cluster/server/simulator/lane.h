// Lanes: goroutines that can be stopped, copied and resumed.
//
// A goroutine that waits for a lock or for the disk just stops in the middle of a function. The simulator has to copy
// a whole cluster at such moments, in order to come back to them, and a stack cannot be copied. So each goroutine is
// cut into phases, at the points where it may wait or be overtaken. Its local variables become the fields of a struct,
// and one more field says which phase comes next:
//
//   a goroutine             the same as a lane
//
//   for {                   switch (lane.phase) {
//     batch := <-queue        case Write:  // waits for a batch
//     file.Write(batch)         file.write(take(queue));
//                               return Sync;
//     file.Sync()             case Sync:   // waits for the disk
//   }                           file.sync();
//                               return Write;
//                           }
//
// So read a lane's main function from top to bottom, and take each `return` for "and then". A phase is atomic. Other
// lanes may run, a message may arrive and the power may fail at each return, and nowhere else.
//
// A phase never blocks. What it waits for is tested beforehand, by the lane's readiness function, and the simulator
// picks one of the lanes that are ready. Readiness changes nothing, so the debugger can call it too, to explain why a
// lane is stuck. A lane that waits for several things, like a Go select, is ready as soon as one of them has happened.
//
// Only a lane's own main function chooses its next phase. Another lane can wake it in two ways:
//
//   touch it     The usual way. The waker leaves a result, and the simulator runs the woken lane in a later step. The
//                read lane wakes its readers like this.
//   run it now   The waker calls the woken lane's main function, for a phase that only looks at the result and picks
//                the next phase. The apply lane runs a put's WaitApply like this, and Answer is then a later step. See
//                run_waiting_phase_now and notify_leader_changed.
//
//   from: etcd server; each lane's header names its goroutine
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/field_reflection.h"
#include "base/strong_types.h"

namespace orrery::server {

// The parameters of a lane's functions (context.h, volatile_state.h). A Context is the lane's view of the world:
// `member` is its member, `memory` that member's VolatileState, and `effects` the simulator's clock and network.
struct Context;
struct ConstContext;
struct VolatileState;
struct HandlerLane;

// Whether a lane can run, and from when. A lane that waits for a timer or for the disk is enabled, with a later `due`.
struct Readiness {
  bool enabled = false;
  Nanos due;
};

constexpr Readiness kBlocked{};
constexpr Readiness kReady{.enabled = true, .due = Nanos(0)};
constexpr Readiness ready_at(Nanos due) {
  return {.enabled = true, .due = due};
}

constexpr Readiness ready_if(bool condition) {
  return condition ? kReady : kBlocked;
}

// The kinds of lane, each with its job. A put needs Handler, Raft and Apply.
enum class LaneKind : std::uint8_t {
  Node,          // ticks Raft's clock: writes/node_lane.h
  Raft,          // persists and sends Raft's output: writes/raft_lane.h
  Apply,         // applies committed entries: writes/apply_lane.h
  Commit,        // commits the backend every 100 ms: writes/backend_commit.h
  Compact,       // deletes the records of old revisions: maintenance/compact_lane.h
  SyncWatchers,  // catches up unsynced watchers: watches/sync_lane.h
  SyncVictims,   // retries watchers whose channel was full: watches/victim_lane.h
  Read,          // confirms linearizable reads: reads/read_lane.h
  Lease,         // revokes expired leases: leases/lease_lane.h
  Tokens,        // removes expired auth tokens: auth/token_lane.h
  Compactor,     // proposes automatic compactions: maintenance/compactor_lane.h
  Snapshot,      // saves Raft snapshots: snapshots/snapshot_lane.h
  SnapSend,      // tracks the snapshots sent to followers: snapshots/snapshot_send.h
  SnapReceive,   // saves a snapshot from the leader: snapshots/snapshot_receive.h
  Purge,         // deletes old WAL and snapshot files: snapshots/purge_lane.h
  Versions,      // decides the cluster version: membership/versions_lane.h
  Corruption,    // compares the members' hashes: maintenance/corruption_lane.h
  Handler,       // one for each call in flight: calls/handler_lane.h
  StreamRecv,    // one for each watch stream, handles its requests: watches/stream_lanes.h
  StreamSend,    // one for each watch stream, sends its responses: watches/stream_lanes.h
  Transport,     // one for each client's connection: watches/transport_lane.h
  // -- lanes of an external node
  Disk,   // writes the data that the node saves
  Timer,  // one per timer
};

constexpr std::size_t kLaneKinds = 23;
constexpr std::size_t kFixedLanes = 17;  // the kinds before Handler exist once per member

std::string_view to_text(LaneKind kind);

// -- How the simulator names and schedules lanes

// The cases of the select in a stream's send loop (watches/stream_lanes.h).
enum class SendCase : std::uint8_t { Event, Control, Response, Progress };
constexpr std::uint8_t kSendCases = 4;

struct LaneId {
  LaneKind kind = LaneKind::Node;
  std::uint64_t no = 0;     // of the handler, stream or client; 0 if the kind has one lane
  std::uint8_t choice = 0;  // a SendCase, for a stream's send loop

  SendCase send_case() const { return static_cast<SendCase>(choice); }

  ORRERY_FIELDS(kind, no, choice);
  friend auto operator<=>(const LaneId&, const LaneId&) = default;
};

// Formats a lane as "apply", "handler#7" or "stream-send#3.control".
std::string to_text(const LaneId& lane);
// Names the select case of a stream's send loop, such as "control".
std::string_view case_of(const LaneId& send_lane);

// A lane case's position in the world's event queue.
struct Slot {
  bool scheduled = false;
  Nanos due;

  ORRERY_FIELDS(scheduled, due);
  friend bool operator==(const Slot&, const Slot&) = default;
};

// Returns the first multiple of `period` after `now`, which is when a ticker with this period fires next.
Nanos next_tick_after(Nanos now, Nanos period);
// Returns the first tick at or after `at` of a loop with this period, whose next tick is `next`.
Nanos tick_for(Nanos at, Nanos next, Nanos period);

}  // namespace orrery::server
