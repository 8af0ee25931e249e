// Implements `orrery mirror-script`, a differential test that runs a script's client commands in the simulator and
// against a real cluster, and compares the responses.
//
// Each command first completes in the simulator. The real cluster then gets the same requests and the same elapsed
// time. Some commands advance or inspect only the simulator (cluster, until, settle, step, run, show). A script with
// any other command (crash, cut, tick, ...) is refused. Watch events are compared when a watch is canceled and at the
// end.
//
// `orrery confirm` shares the client (real_cluster_client.h) and the classification of commands. It needs its own
// driver, because it starts the members itself, plans ahead to arm failpoints, and lets calls overlap with faults.
// This command uses a cluster that it does not control, and follows client programs, which `confirm` cannot.
//
// Exit status: 0 if everything matches, 1 on a difference, 2 if the script is missing or no endpoint answers, and
// 3 if a line cannot be played or nothing was compared.
#pragma once

#include <string>
#include <vector>

namespace orrery::cli {

struct MirrorOptions {
  std::string file;
  std::vector<std::string> endpoints;
  std::string user;    // NAME:PASSWORD, for calls that the script makes without a user
  bool quiet = false;  // print only differences, skipped lines and the summary
};

int mirror_script(const MirrorOptions& options);

}  // namespace orrery::cli
