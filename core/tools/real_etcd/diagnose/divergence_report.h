// Explains where members have diverged and which causes would leave that trace.
#pragma once

#include <optional>
#include <span>
#include <string>

#include "real_etcd/diagnose/agreement_groups.h"
#include "real_etcd/diagnose/directory_scan.h"
#include "real_etcd/diagnose/key_differences.h"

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
