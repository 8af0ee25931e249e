// Groups members whose data directories agree, and finds where the groups diverge. Two members diverge at the first
// entry that both consider committed and that differs. If their logs are equal or no longer overlap, their stores are
// compared instead. A member that has not reached that point is merely behind, and a larger group is not assumed to
// be the correct one.
//   from:    the Raft paper, Figure 3: Log Matching, State Machine Safety
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "real_etcd/diagnose/directory_scan.h"

namespace orrery::diagnose {

struct DivergencePoint {
  Index entry = {};             // the first entry that differs; 0 = the logs show none
  bool is_in_one_term = false;  // both have the same term, which implies two leaders
  std::int64_t revision = 0;    // the first at which the stores differ; 0 = none yet
};

// Returns the first revision at which the stores differ, among those that both have reached, or 0. requires: both
// stores are readable
std::int64_t difference_of_stores(const DirectoryScan& a, const DirectoryScan& b);

// Returns nothing if the two agree on everything that both have.
std::optional<DivergencePoint> parting_of(const DirectoryScan& a, const DirectoryScan& b);

struct AgreementGroups {
  std::vector<Which> sides = {};  // most advanced member first; one group means no divergence
  Which behind = {};              // members that have not reached the point of divergence
  DivergencePoint parting = {};   // where the first two groups diverge
  bool differ_in_keys = true;     // false = only in leases, users, roles or member records
};

// requires: the stores are readable
AgreementGroups agreement_groups_of(std::span<const DirectoryScan> members);

}  // namespace orrery::diagnose
