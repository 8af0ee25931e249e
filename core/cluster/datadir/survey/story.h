// Story: where members have parted, and what leaves such a trace.
//   used by: differences.h    uses: camps.h, key_table.h, log_changes.h
#pragma once

#include <optional>
#include <span>
#include <string>

#include "datadir/survey/camps.h"
#include "datadir/survey/key_table.h"
#include "datadir/survey/survey.h"

namespace orrery::datadir {

struct Story {
  std::string words = {};  // "n1 and n2 have parted at entry 136; n3 is only behind"
  std::string why = {};
};

// requires: camps.sides.size() > 1
Story story_of(std::span<const Survey> members, const Camps& camps,
               const std::optional<KeyWitness>& witness);

}  // namespace orrery::datadir
