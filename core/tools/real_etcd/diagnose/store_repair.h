// Finds the faulty members that need only a new store, because their logs are intact. Such a member has kept its
// promises to Raft, so it can vote again. A majority then commits the entries that are in its logs but not known to be
// committed, which `snapshot restore` and --force-new-cluster would discard although they may have been acknowledged.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "real_etcd/diagnose/directory_scan.h"

namespace orrery::diagnose {

struct StoreRepair {
  std::size_t member = 0;
  // The member whose store is copied. Without one, etcd rebuilds the store from the member's own log.
  std::optional<std::size_t> donor = {};
  std::vector<std::string> in_the_way = {};  // paths in the directory to move aside first
};

std::vector<StoreRepair> store_repairs(std::span<const DirectoryScan> members, const Which& faulty,
                                       const Which& intact);

}  // namespace orrery::diagnose
