// Defines what a scenario can wait for, and finds the conditions that are about to come true. The fuzzer injects most
// faults at such moments, because random times rarely hit a window that is a few steps wide.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "server/simulator/crash_points.h"
#include "sim/world.h"

namespace orrery::fuzz {

enum class WaitKind : std::uint8_t {
  None,
  Time,   // the line's limit passes
  Steps,  // `count` steps are performed
  Settled,
  Elected,   // there is a new leader, whichever member it is
  Campaign,  // any member becomes a candidate in a later term
  // -- of `member`:
  Candidate,
  Term,  // this and the next three wait until that number grows
  Last,
  Commit,
  Applied,
  Message,  // one of type `name` is in flight to `peer`
  Point,    // the next step is the crash point `name`
};

struct WaitCondition {
  WaitKind kind = WaitKind::None;
  std::uint32_t member = 0;
  std::uint32_t peer = 0;
  std::string name = {};
  std::uint64_t count = 0;
};

// Evaluates a condition relative to the world in which the wait began. It is met at the same step as the script
// command that text() returns, and much faster to evaluate.
class WaitTest {
 public:
  WaitTest(WaitCondition condition, const sim::World& start);

  // False if the condition names a member or crash point that does not exist.
  bool is_possible() const { return is_possible_; }
  // Reports whether the crash point comes one step after is_met() first holds.
  bool needs_one_more_step() const { return point_.is_after_phase; }
  bool is_met(const sim::World& world) const;
  // For Campaign, the member that meets the condition; 0 = none.
  std::uint32_t new_candidate(const sim::World& world) const;
  // requires: is_met(world), unless the kind is Time; the kind is not Point
  std::string text_at(const sim::World& world, Nanos limit) const;

 private:
  WaitCondition condition_;
  bool is_possible_ = true;
  std::uint64_t before_ = 0;          // the watched number when the wait began
  std::vector<std::uint64_t> terms_;  // the same for Campaign, by member
  std::uint32_t leader_ = 0;
  server::CrashPoint point_;
};

struct UpcomingMoment {
  WaitCondition condition;
  server::LaneKind lane = {};  // of a Point
  bool is_routine = false;     // every put or heartbeat passes it
};

// Runs a copy of the world for a while, and lists each condition that comes true. Adds the steps to `work`.
std::vector<UpcomingMoment> upcoming_moments(sim::World world, Nanos horizon, std::uint64_t& work);

}  // namespace orrery::fuzz
