// Explains where members have diverged and which causes would leave that trace.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "analysis/diagnose/agreement_groups.h"
#include "analysis/diagnose/directory_scan.h"
#include "analysis/diagnose/key_differences.h"

namespace orrery::diagnose {

struct DivergenceReport {
  std::string summary = {};  // which members have diverged and which are behind
  std::string why = {};
};

// requires: at least two agreement groups
DivergenceReport story_of(std::span<const DirectoryScan> members,
                          const AgreementGroups& agreement_groups,
                          const std::optional<InconsistentGroup>& witness);

}  // namespace orrery::diagnose
