// Compares the leases, users, roles and member records of two stores, and names the records that differ. These
// records have no revisions, so only stores with the same applied index can be compared.
#pragma once

#include <string>
#include <vector>

#include "analysis/diagnose/directory_scan.h"

namespace orrery::diagnose {

struct RecordDifference {
  std::string kind = {};     // "roles"
  std::string names = {};    // of the first few records that differ
  std::string details = {};  // sentences on what each store has for them
};

// Returns one difference for each bucket that differs. requires: both stores are readable
std::vector<RecordDifference> record_differences(const DirectoryScan& one,
                                                 const DirectoryScan& other);

}  // namespace orrery::diagnose
