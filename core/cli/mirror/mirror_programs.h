// ProgramCalls: what the programs of a model's script have asked: locks, candidates, agents, renewals of leases.
//   used by: mirror_script.cc    uses: client, sim
//   ideas:   a program is its calls. Each that the model has answered is handed out once, in the order of the answers,
//            so that a real cluster can be asked the same at the same moment; whatever the program makes of the
//            answers, it makes in the model. Its watches only tell it when to ask on.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "sim/client/calls.h"
#include "sim/client/program.h"
#include "sim/world.h"

namespace orrery::cli {

// Crashes members, which a cluster outside cannot be asked for.
inline bool is_beyond_calls(const client::Work& work) {
  return holds_alternative<client::Monkey>(work);
}

class ProgramCalls {
 public:
  struct Asked {
    std::string program;  // "lock mutex"
    client::Call call;
  };

  // Those that were answered by then, and are new.
  std::vector<Asked> take(const sim::World& world, Nanos until);

 private:
  std::set<std::pair<std::uint32_t, std::uint64_t>> taken_;  // client and call
};

}  // namespace orrery::cli
