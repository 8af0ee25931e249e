// Runs an external client program once against an Orrery cluster with conditional faults. The program finds the
// cluster in ETCDCTL_ENDPOINTS, as etcdctl does, and prints its history in any format that `orrery check-history`
// reads.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "base/result.h"
#include "script/runs/saved_run.h"
#include "sim/world.h"

namespace orrery::cli {

struct TriedClient {
  std::string printed = {};              // the program's output
  std::vector<std::string> faults = {};  // the injected faults, such as "now: partition n1"
  std::vector<std::pair<std::string, std::string>> puts =
      {};                     // keys and values, in the store's order
  script::SavedRun run = {};  // the cluster's run
  bool has_ended = true;      // false = killed after kMaxSeconds
  int exit_status = 0;        // as a shell reports it: 128 + N for signal N
};

inline constexpr int kMaxSeconds = 60;  // for one run of the program

// `lines` are `when` commands. Errors: an invalid line, an unusable address, or a program that fails to start.
Result<TriedClient> try_client(const std::string& program, const sim::WorldConfig& config,
                               const std::vector<std::string>& lines);

}  // namespace orrery::cli
