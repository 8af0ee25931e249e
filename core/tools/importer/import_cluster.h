// Opens real data directories and snapshot files as a simulated cluster that continues from their state. The files
// are read once and never written. Differences between members are detected before they start, because startup
// repairs some of them.
#pragma once

#include <string>
#include <vector>

#include "base/progress_callback.h"
#include "base/result.h"
#include "disk/disk.h"
#include "platform/sandbox/free_memory.h"
#include "sim/world.h"
#include "tools/diagnose/diagnosis.h"

namespace orrery::lab {

struct FoundMember {
  std::string path = {};
  disk::Disk disk = {};
  datadir::DirectoryScan directory_scan = {};
};

struct FoundCluster {
  std::vector<FoundMember> members = {};  // n1 first; only those that can be started, or tried
  datadir::Account account = {};
  std::string table = {};    // one row per directory
  std::string refusal = {};  // why they can't be started beside each other; empty = they can
  sim::WorldConfig config = {};
};

// Errors: nothing of the kind, a file that can't be read, or more in them than fits into the memory.
Result<FoundCluster> find_members(const std::vector<std::string>& paths,
                                  const ProgressCallback& progress_callback = {},
                                  std::uint64_t free_memory = platform::free_memory());

// All of it as text: the headline, the story, the keys, what to do, the table.
std::string to_text(const FoundCluster& found);

}  // namespace orrery::lab
