// Predicts what etcd does when all members are started on their directories as they are: which exit, which the others
// reject, and which form a quorum and catch up. If the outcome for a member depends on timing or on its flags, and can
// cost data, the forecast is that it must not be started, and the rest of the forecast assumes that it is not.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "analysis/diagnose/agreement_groups.h"
#include "analysis/diagnose/directory_scan.h"
#include "analysis/diagnose/repair_advice.h"
#include "analysis/diagnose/start_check.h"

namespace orrery::diagnose {

// Returns one sentence for each outcome. `starts` has one check for each member.
std::vector<std::string> forecast_of(std::span<const DirectoryScan> members,
                                     std::span<const StartCheck> starts,
                                     const AgreementGroups& agreement_groups,
                                     const std::vector<Suspect>& suspects);

}  // namespace orrery::diagnose
