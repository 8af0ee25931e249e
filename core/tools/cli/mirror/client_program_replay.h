// ProgramCalls collects the requests of simulated client programs (locks, elections, agents and lease keep-alives),
// so that they can be repeated against a real cluster. Each answered call is returned once, in response order. The
// program's logic runs only in the simulation, and its watches merely tell it when to continue.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/client/calls.h"
#include "sim/client/programs/program.h"
#include "sim/world.h"

namespace orrery::cli {

class ProgramCalls {
 public:
  struct RecordedCall {
    std::string program;  // "lock mutex"
    client::Call call;
  };

  // Returns the calls answered up to `until` that were not returned before.
  std::vector<RecordedCall> take(const sim::World& world, Nanos until);

 private:
  std::set<std::pair<std::uint32_t, std::uint64_t>> taken_;  // client and call
};

}  // namespace orrery::cli
