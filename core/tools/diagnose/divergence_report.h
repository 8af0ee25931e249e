// Story: where members have parted, and what leaves such a trace.
//   used by: diagnosis.h    uses: agreement_groups.h, key_differences.h, log_changes.h
#pragma once

#include <optional>
#include <span>
#include <string>

#include "tools/diagnose/agreement_groups.h"
#include "tools/diagnose/directory_scan.h"
#include "tools/diagnose/key_differences.h"

namespace orrery::datadir {

struct Story {
  std::string words = {};  // "n1 and n2 have parted at entry 136; n3 is only behind"
  std::string why = {};
};

// requires: camps.sides.size() > 1
Story story_of(std::span<const DirectoryScan> members, const AgreementGroups& agreement_groups,
               const std::optional<KeyWitness>& witness);

}  // namespace orrery::datadir
