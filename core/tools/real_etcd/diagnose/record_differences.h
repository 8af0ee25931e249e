// Compares the leases, users, roles and member records of two stores, and names the records that differ. These
// records have no revisions, so only stores with the same applied index can be compared.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "real_etcd/diagnose/directory_scan.h"

namespace orrery::diagnose {

struct RecordDifference {
  std::string kind = {};     // "roles"
  std::string names = {};    // of the first few records that differ
  std::string details = {};  // sentences on what each store has for them
};

// A member as it was found, and after the replay of its log. The two are equal if nothing was replayed.
struct ReplayedMember {
  const DirectoryScan* found = nullptr;
  const DirectoryScan* replayed = nullptr;
};

// Returns one difference for each kind of record that differs. `all` supplies the logs.
// requires: both replayed stores are readable, and have the same applied index
std::vector<RecordDifference> record_differences(const ReplayedMember& one,
                                                 const ReplayedMember& other,
                                                 std::span<const DirectoryScan> all);

}  // namespace orrery::diagnose
