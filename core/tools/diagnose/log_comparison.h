// Strips: members' logs side by side, around the entry from which on they differ, for a picture of it.
//   used by: diagnosis.h, gui (diverged_picture)    uses: agreement_groups.h, log_changes.h
#pragma once

#include <span>
#include <string>
#include <vector>

#include "tools/diagnose/agreement_groups.h"
#include "tools/diagnose/directory_scan.h"

namespace orrery::datadir {

struct StripCell {
  Index entry = {};
  Term term = {};
  std::string words = {};  // of the first that is another: "puts \"a\""
};

struct Strip {
  std::string name = {};  // "n1"
  std::string path = {};
  std::vector<StripCell> cells = {};
  std::string end = {};  // "committed to 138"
};

struct Strips {
  Index parting = {};  // 0 = the logs don't differ, and there are no cells
  std::vector<Strip> members = {};
};

// requires: camps.sides.size() > 1
Strips strips_of(std::span<const DirectoryScan> members, const AgreementGroups& agreement_groups);

}  // namespace orrery::datadir
