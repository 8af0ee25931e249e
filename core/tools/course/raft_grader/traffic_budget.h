// TrafficBudget stops a student's node that floods the network. A run keeps every event and reply, so a message storm
// would otherwise take minutes and gigabytes to grade. The limits count events and bytes, not CPU time, so that a
// grade is the same on every machine.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "sim/external_node_interface.h"

namespace orrery::course::raft_grader {

struct TrafficLimits {
  // Per member and run. A leader of five that sends a heartbeat every 10 ms handles 500 events a second.
  std::uint64_t events = 5'000;
  std::uint64_t events_per_second = 1'000;  // of virtual time, added to `events`
  std::uint64_t bytes = 32'000'000;         // of events and replies
  // In the whole network.
  std::uint64_t messages_in_flight = 10'000;
};

class TrafficBudget {
 public:
  explicit TrafficBudget(sim::ExternalNodeInterface programs, TrafficLimits limits = {})
      : programs_(std::move(programs)), limits_(limits) {}

  // The same programs, except that a member over a limit fails with an explanation.
  // requires: this object outlives the result and does not move
  sim::ExternalNodeInterface programs();

  // How many members were stopped so far.
  std::uint64_t stops() const { return stops_; }

 private:
  struct Used {
    // The number of the last event; a lower one means that another run has begun.
    std::uint64_t event = 0;
    std::uint64_t bytes = 0;
  };

  Result<sim::Reply> answer(const sim::World& world, std::uint32_t member);
  // Empty if no limit is exceeded.
  std::string excess(const sim::World& world, std::uint32_t member, const Used& used) const;

  sim::ExternalNodeInterface programs_;
  TrafficLimits limits_;
  std::map<std::uint32_t, Used> used_;  // by member
  std::uint64_t stops_ = 0;
};

}  // namespace orrery::course::raft_grader
