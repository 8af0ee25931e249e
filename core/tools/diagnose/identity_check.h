// Checks the identity of data directories, detecting a WAL and backend that do not belong together, copies of one
// member, and separate clusters restored from one snapshot. Such directories must not run together, because etcd
// trusts the identity in the WAL. Their contents are still compared, to help the operator choose.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "tools/diagnose/agreement_groups.h"
#include "tools/diagnose/directory_scan.h"
#include "tools/diagnose/repair_advice.h"

namespace orrery::datadir {

// Its log knows none of the members that its store knows: it is another cluster's.
bool has_anothers_log(const DirectoryScan& one);
// The member that its store is of, as the others know; such a log counts for nothing. requires: has_anothers_log(one)
DirectoryScan with_own_store_alone(const DirectoryScan& one, std::span<const DirectoryScan> others);

// Its store came from a snapshot, and not from the entries that it has in common with the other: beside it it would
// apply once more what it has.
bool was_restored_beside(const DirectoryScan& one, const DirectoryScan& other);

// Directories of one member, or of different clusters.
struct Strangers {
  std::string words = {};
  std::string why = {};
  AgreementGroups agreement_groups =
      {};  // by what their stores hold; one side = nothing to compare
  Advice advice = {};
};

// None = each is another member of the same cluster.
std::optional<Strangers> strangers_in(std::span<const DirectoryScan> members);

}  // namespace orrery::datadir
