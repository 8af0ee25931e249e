// Records what the scenarios of a Go Raft have exercised, so that the verdict can name what was not tested.
#pragma once

#include "sim/external_node/go_raft_reports.h"
#include "sim/world.h"

namespace orrery::fuzz {

struct GoRaftTally {
  bool has_applied = false;
  bool has_restarted = false;
  bool has_snapshot = false;
  external_node::ExternalReads reads = {};

  // Adds the world at the end of a scenario.
  void add(const sim::World& world);
  void add(const GoRaftTally& other);
};

}  // namespace orrery::fuzz
