// Makes a Go Raft see the same environment variables and files in a replay as in the recorded run. Its replies hold a
// record of each read, and the bridge gets those back in the start event (core/tools/own_raft/go_raft/reads).
#pragma once

#include <cstdint>
#include <string>

#include "sim/external_node/go_raft_reports.h"
#include "sim/world.h"

namespace orrery::node_runner {

class RecordedReads {
 public:
  // From now on, a run with this world's program and seed gets its reads in place of whatever no longer exists.
  void adopt(const sim::World& world);
  // Returns the fields to add to the member's start event, each after a comma. Other programs get none.
  std::string start_fields(const sim::World& world, std::uint32_t member) const;

 private:
  Digest run_ = 0;
  external_node::ExternalReads adopted_;
};

}  // namespace orrery::node_runner
