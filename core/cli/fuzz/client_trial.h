// ClientTrial: a program from outside, run once against a cluster of ours with faults that wait for their moments.
//   used by: fuzz_client.h    uses: door (LiveServer), console (Conditions)
//   ideas:   the program finds the cluster in ETCDCTL_ENDPOINTS, as etcdctl does, and prints what its own clients asked
//            and were told, in any of the ways that `orrery check-history` reads.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "base/result.h"
#include "script/console/runs/saved_run.h"
#include "sim/world.h"

namespace orrery::cli {

struct TriedClient {
  std::string printed = {};              // by the program
  std::vector<std::string> faults = {};  // that came, as "now: partition n1"
  std::vector<std::pair<std::string, std::string>> puts =
      {};                   // keys and values, in the store's order
  lang::SavedRun run = {};  // of the cluster
  bool has_ended = true;    // false: it was ended after kMostSeconds
};

inline constexpr int kMostSeconds = 60;  // for one run of the program

// `lines`: of the command `when`. Errors: a line, an address, a program that can't be started.
Result<TriedClient> try_client(const std::string& program, const sim::WorldConfig& config,
                               const std::vector<std::string>& lines);

}  // namespace orrery::cli
