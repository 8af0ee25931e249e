// Predicts, for `orrery open`, what happens if an operator starts etcd on the scanned data directories without
// repairing them: which members exit, which are rejected by the others, and which form a quorum and catch up.
//
// A member's outcome may depend on timing or on its flags. If one possible outcome loses data, the forecast says not to
// start that member, and assumes for the others that it stays down.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "real_etcd/diagnose/agreement_groups.h"
#include "real_etcd/diagnose/directory_scan.h"
#include "real_etcd/diagnose/repair_advice.h"
#include "real_etcd/diagnose/start_check.h"

namespace orrery::diagnose {

// Returns one sentence for each outcome. `starts[i]` says whether etcd can start on `members[i]`.
// `agreement_groups` says whose data agree, and `suspects` lists the members with evidence against them.
std::vector<std::string> forecast_of(std::span<const DirectoryScan> members,
                                     std::span<const StartCheck> starts,
                                     const AgreementGroups& agreement_groups,
                                     const std::vector<Suspect>& suspects);

}  // namespace orrery::diagnose
