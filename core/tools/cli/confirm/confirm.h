// Implements `orrery confirm`, which plays a script with its faults on real etcd processes and counts the runs that
// end as the script expects. Read plan.h next, then real_run.h. For a cluster that is already running,
// see cli/mirror/compare_with_etcd.h, which says what the two commands share.
//
// Exit status: 0 if a run on `etcd` reproduces it and no run on `fixed` does, 1 if none does or one on `fixed` does,
// 2 for unusable input, and 3 if it could not be checked.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace orrery::cli {

struct ConfirmOptions {
  std::string file;               // a script, or a bug of the museum
  std::string etcd;               // a binary or a release; a bug of the museum has a default
  std::string fixed;              // the same for a release with the fix; empty = no control runs
  std::vector<std::string> with;  // the same for the script's other releases
  std::uint32_t runs = 10;
  std::uint32_t jobs = 1;  // runs at a time
  std::string ports;       // "FIRST-LAST"; empty = any free ones
  std::string report;      // a new folder; empty = keep nothing
  std::string go_test;     // the file to which a confirmed script is exported; empty = none
  bool real_data = false;  // a report or a Go test may have the data of a recording
};

int confirm(const ConfirmOptions& options);

}  // namespace orrery::cli
