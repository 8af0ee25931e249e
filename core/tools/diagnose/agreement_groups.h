// AgreementGroups: which members' directories hold the same as far as each has come, and where the others part from them.
//   used by: diagnosis.h, key_differences.h, repair_advice.h    uses: directory_scan.h, key_states.h
//   ideas:   two members part at the first entry that both hold for agreed on and that isn't the same; where their logs
//            don't meet any more, or are the same, their stores say it. Whoever has not come that far is only behind.
//            Neither side of two is the right one because of its size.
//   from:    the Raft paper, Figure 3: Log Matching, State Machine Safety
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "tools/diagnose/directory_scan.h"

namespace orrery::datadir {

struct DivergencePoint {
  Index entry = {};             // the first that isn't the same; 0 = the logs don't show it
  bool is_in_one_term = false;  // both entries: two leaders
  std::int64_t revision = 0;    // the first at which the stores differ; 0 = they don't, yet
};

// The first revision at which the stores don't hold the same, as far as both have come; 0 = they do. requires: both are
// readable
std::int64_t difference_of_stores(const DirectoryScan& a, const DirectoryScan& b);

// None = what both have is the same.
std::optional<DivergencePoint> parting_of(const DirectoryScan& a, const DirectoryScan& b);

struct AgreementGroups {
  std::vector<Which> sides = {};  // the foremost of each first; one = nobody has parted
  Which behind = {};              // have not come to where the others part
  DivergencePoint parting = {};   // of the first two sides
};

// requires: the stores are readable
AgreementGroups agreement_groups_of(std::span<const DirectoryScan> members);

}  // namespace orrery::datadir
