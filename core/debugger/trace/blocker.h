// Blocker is a fault that is in force and keeps something waiting: a member that is down, a cut link, a held lane. It
// is read from one world, and step_behind() follows it back to the action that caused it.
//   in: blocker.cc, blocker_text.cc
//   units: a step is identified by the timeline position that it leads to
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "sim/timeline.h"

namespace orrery::trace {

struct Blocker {
  enum class Kind : std::uint8_t {
    Down,
    Paused,
    HeldLane,
    Failpoint,
    SlowDisk,
    SlowClock,
    LostDisk,  // the member's disk was wiped, damaged or replaced
    CutLink,
    HeldLink,
    DegradedLink,
    UnreadWatch,  // the client has stopped reading
    NotStarted,  // it was added to the cluster. Its number is 0 if its URL is not a simulated member's
    Defragmenting,
  };
  Kind kind = Kind::Down;
  server::Address at;        // the member or client; for a link, the sender
  server::Address to = {};   // for a link
  server::LaneId lane = {};  // for HeldLane and Failpoint

  friend bool operator==(const Blocker&, const Blocker&) = default;
};

// What stands in the way, in words and as the faults that the words name.
struct Obstacle {
  std::string text;  // empty if nothing does
  std::vector<Blocker> blockers = {};

  bool empty() const { return text.empty(); }
};

// One clause for blockers that are in force in this world: "n1 is paused and n2 and n3 are down".
std::string blockers_text(const sim::World& world, const std::vector<Blocker>& blockers);
// The blockers, with that clause.
Obstacle obstacle_of(const sim::World& world, std::vector<Blocker> blockers);
// "n1's apply loop". requires: the member is running
std::string lane_name(const sim::World& world, std::uint32_t member, const server::LaneId& lane);

// Returns "FACT: OBSTACLE." or, without an obstacle, "FACT."
Obstacle with_obstacle(const std::string& fact, Obstacle obstacle);

// Each of these returns a clause.

// The member is down or paused.
Obstacle process_obstacle(const sim::World& world, std::uint32_t member);
// The lane cannot run. If it waits for a lock, this goes on to the lane that holds the lock.
Obstacle lane_obstacle(const sim::World& world, std::uint32_t member, const server::LaneId& lane);
// Messages do not pass in one of the two directions.
Obstacle link_obstacle(const sim::World& world, const server::Address& a, const server::Address& b);
// `from` gets no Raft replies from `to`.
Obstacle peer_obstacle(const sim::World& world, std::uint32_t from, std::uint32_t to);
// The same for a member of the cluster that may never have started.
Obstacle member_obstacle(const sim::World& world, std::uint32_t from, NodeId to);
// The leader or candidate does not hear enough voters. requires: it is running
Obstacle quorum_obstacle(const sim::World& world, std::uint32_t leader);
// The member cannot reach a leader with a quorum.
Obstacle leader_obstacle(const sim::World& world, std::uint32_t member);
// The leader's heartbeats do not reach the member within its election timeout.
Obstacle heartbeat_obstacle(const sim::World& world, std::uint32_t leader, std::uint32_t member);
// The member does not apply the log up to `target`.
Obstacle apply_obstacle(const sim::World& world, std::uint32_t member, Index target);

// The directions of the link that add any latency or lose any message, however little.
std::vector<Blocker> degraded_links(const sim::World& world, const server::Address& a,
                                    const server::Address& b);
// "2 of 3 voters": a quorum, as the running member knows it.
std::string quorum_text(const sim::World& world, std::uint32_t member);
// Whether either direction of the link is cut.
bool are_apart(const sim::World& world, const server::Address& a, const server::Address& b);
// Whether its links to all other members, at least two, are cut in both directions.
bool is_isolated(const sim::World& world, const server::Address& member);

// Returns the step that caused a blocker of the world at `position`, or 0 if it was there from the start. `timeline`
// may gain checkpoints.
std::size_t step_behind(const Blocker& blocker, sim::Timeline& timeline, std::size_t position);

}  // namespace orrery::trace
