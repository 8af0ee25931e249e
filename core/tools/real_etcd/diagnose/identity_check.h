// Checks the identity of data directories, detecting copies of one member and separate clusters restored from one
// snapshot. Such directories must not run together, because etcd trusts the identity in the WAL. Their contents are
// still compared, to help the operator choose.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "real_etcd/diagnose/agreement_groups.h"
#include "real_etcd/diagnose/directory_scan.h"
#include "real_etcd/diagnose/repair_advice.h"

namespace orrery::diagnose {

// Reports whether its db file was written by `snapshot restore`, and its log was not.
bool has_restored_store_only(const DirectoryScan& one);

// Reports whether its store came from a snapshot instead of the entries that it shares with the other member. Running
// together, it would apply those entries again.
bool was_restored_beside(const DirectoryScan& one, const DirectoryScan& other);

// Describes directories that are copies of one member, or that belong to different clusters.
struct IdentityMismatch {
  std::string summary = {};
  std::string why = {};
  AgreementGroups agreement_groups = {};  // grouped by store content; one group = no difference
  Advice advice = {};
};

// Returns the directories of the cluster that has the most, without any that is one of several copies of a member.
Which largest_cluster(std::span<const DirectoryScan> members);

// Returns nothing if all directories are distinct members of one cluster.
std::optional<IdentityMismatch> strangers_in(std::span<const DirectoryScan> members);

}  // namespace orrery::diagnose
