// Chooses the data from which a cluster without an intact majority is rebuilt: the store or the log that reaches
// furthest, of those on which the simulated server starts.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "analysis/diagnose/directory_scan.h"
#include "analysis/diagnose/repair_advice.h"

namespace orrery::diagnose {

struct RebuildSource {
  std::size_t member = 0;
  Index reach = {};          // the last entry that the rebuilt cluster has
  bool replays_log = false;  // otherwise the store is restored as a snapshot
  std::vector<std::string> in_the_way =
      {};  // paths in the directory that keep etcd from replaying the log
};

// Returns nothing if no store or log of `which` is usable.
std::optional<RebuildSource> rebuild_source(std::span<const DirectoryScan> members,
                                            const Which& which,
                                            const std::vector<Suspect>& suspects, bool has_v2_data);

}  // namespace orrery::diagnose
