// Lists the data from which a cluster without an intact majority can be rebuilt. The store or the log that reaches
// furthest is the best, and a trial of the repair decides whether it works (repair_trial.h).
#pragma once

#include <span>
#include <string>
#include <vector>

#include "real_etcd/diagnose/directory_scan.h"
#include "real_etcd/diagnose/repair_advice.h"

namespace orrery::diagnose {

struct RebuildSource {
  std::size_t member = 0;
  Index reach = {};          // the last entry that the rebuilt cluster has
  bool replays_log = false;  // otherwise the store is restored as a snapshot
  std::vector<std::string> in_the_way =
      {};  // paths in the directory that keep etcd from replaying the log
};

// Returns the .snap files that keep etcd from starting this member on a store that has applied this entry. It starts
// from an older snapshot if they are moved aside.
std::vector<std::string> snapshots_in_the_way(const DirectoryScan& one, Index applied);

// Returns the stores and logs of `which`, the best first.
std::vector<RebuildSource> rebuild_sources(std::span<const DirectoryScan> members,
                                           const Which& which, const std::vector<Suspect>& suspects,
                                           bool has_v2_data);

// Starts the source's member as the repair steps would leave its directory. Unlike a trial of the whole repair, this
// works for a store of any size.
bool can_start_from(std::span<const DirectoryScan> members, const RebuildSource& source,
                    const Which& which);

}  // namespace orrery::diagnose
