// Defines lanes, Orrery's model of etcd's goroutines. A lane is an explicit state machine: a struct that holds its
// next phase, a readiness function that says whether it can proceed, and a function that runs one phase. The
// simulator chooses which ready lane runs next.
// Readiness is a pure function of the member, so the same code can explain why a lane is blocked. A lane that waits
// on several things, like a Go select, has one case for each, and each ready case is an enabled action. The lanes
// themselves are in lanes/.
//   from: etcd server; each lane's header names its goroutine
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/field_reflection.h"
#include "base/strong_types.h"

namespace orrery::server {

// What a lane's functions are given: context.h, member.h.
struct Context;
struct ConstContext;
struct VolatileState;

// The kinds of lane, each with its job and its header in lanes/. A put needs Handler, Raft and Apply.
enum class LaneKind : std::uint8_t {
  Node,          // ticks Raft's clock: node_lane.h
  Raft,          // writes and sends what Raft asks for: raft_lane.h
  Apply,         // carries out committed entries in the store: apply_lane.h
  Commit,        // saves the store's file each 100 ms: backend_commit_lane.h
  Compact,       // removes the rows of old revisions: maintenance/compact_lane.h
  SyncWatchers,  // catches up watchers that are behind: watch/sync_lane.h
  SyncVictims,   // tries again what a watcher had no room for: watch/victim_lane.h
  Read,          // makes sure that a read isn't old: read_lane.h
  Lease,         // ends leases that have expired: maintenance/lease_lane.h
  Tokens,        // forgets tokens that have expired: maintenance/token_lane.h
  Compactor,     // asks for compactions by itself: maintenance/compactor_lane.h
  Snapshot,      // makes Raft's snapshot: snapshots/snapshot_lane.h
  SnapSend,      // keeps account of snapshots on their way: snapshots/snapshot_send.h
  SnapReceive,   // takes in a snapshot of the leader's: snapshots/snapshot_receive.h
  Purge,         // removes old files: snapshots/purge_lane.h
  Versions,      // finds the version that all members speak: maintenance/versions_lane.h
  Corruption,    // compares the members' data: maintenance/corruption_lane.h
  Handler,       // one for each call in flight: handler_lane.h
  StreamRecv,    // one for each watch stream, takes its requests: watch/stream_lanes.h
  StreamSend,    // likewise, sends its responses; cases: event, control, response, progress
  Transport,     // one for each client's connection: watch/transport_lane.h
  // -- lanes of an external node
  Disk,   // writes the data that the node saves
  Timer,  // one per timer
};

constexpr std::size_t kLaneKinds = 23;
constexpr std::size_t kFixedLanes = 17;  // the kinds before Handler exist once per member

std::string_view to_text(LaneKind kind);

struct LaneId {
  LaneKind kind = LaneKind::Node;
  std::uint64_t no = 0;     // handler or stream; 0 for the fixed lanes
  std::uint8_t choice = 0;  // which of its cases

  ORRERY_FIELDS(kind, no, choice);
  friend auto operator<=>(const LaneId&, const LaneId&) = default;
};

// "apply", "handler#7", "stream-send#3.control"
std::string to_text(const LaneId& lane);
// "control" of that one.
std::string_view case_of(const LaneId& send_lane);

// Whether a lane's case is enabled, and from when. A `due` of 0 means as soon as it became enabled.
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

// The next tick of a ticker of this period that started with the world, strictly after now.
Nanos next_tick_after(Nanos now, Nanos period);
// Returns the first tick at or after `at` of a loop with this period.
Nanos tick_for(Nanos at, Nanos next, Nanos period);

}  // namespace orrery::server
