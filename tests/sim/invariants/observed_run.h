// ObservedRun is a world in which the invariants are checked after every step.
//   used by: tests/sim/invariants    uses: check, tests/sim/cluster.h, inside.h
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "sim/invariants/world_checks.h"
#include "tests/sim/cluster.h"
#include "tests/sim/invariants/inside.h"

namespace orrery::invariants {

// Returns a member's volatile state, so that a test can corrupt it.
// requires: the member is up
inline server::VolatileState& running(sim::World& world, std::uint32_t no) {
  auto& members = inside<std::vector<CopyOnWrite<server::Member>>>(world, "members");
  return members[no - 1].edit().edit_running();
}

// Client 1 asks for it.
inline sim::Submit asks(std::string line, rpc::Request request) {
  return {1, client::BeginCall{.line = std::move(line), .via = 0, .request = std::move(request)}};
}

// Configures one member with these etcd bugs.
inline sim::WorldConfig alone(server::BugSet bugs = {}) {
  sim::WorldConfig out;
  out.members = 1;
  out.bugs = {bugs};
  return out;
}

struct ObservedRun {
  explicit ObservedRun(const sim::WorldConfig& config = {})
      : world(sim::testing::elected(config)) {}

  void perform(const sim::Action& action) {
    const sim::World before = world;
    ASSERT_TRUE(world.perform(action));
    const Violations more = checks.observe(before, world);
    found.insert(found.end(), more.begin(), more.end());
  }

  void go_on(Nanos time) {
    for (const Nanos end = world.now() + time.value(); world.now() < end;) perform(*world.next());
  }

  // Asks, and goes on until the answer is everywhere and in the files.
  void settle(const sim::Action& action) {
    perform(action);
    go_on(millis(300));
  }

  sim::World world;
  WorldChecks checks;
  Violations found;  // by steps
};

}  // namespace orrery::invariants
