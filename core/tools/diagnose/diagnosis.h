// Differences: what is wrong with members' directories, when and why they parted, and what to do about it.
//   used by: lab (open)    uses: directory_scan.h, agreement_groups.h, key_differences.h, repair_advice.h
//   ideas:   first what speaks against a member itself, then the story of those that have parted, then whoever is only
//            behind. A cause is named by the trace that it leaves in the logs.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "tools/diagnose/directory_scan.h"
#include "tools/diagnose/key_differences.h"
#include "tools/diagnose/log_comparison.h"
#include "tools/diagnose/repair_advice.h"

namespace orrery::datadir {

struct ScanFinding {
  std::string words;  // "n1 and n2 have parted at entry 136"
  std::string why;    // sentences: what that means

  friend bool operator==(const ScanFinding&, const ScanFinding&) = default;
};

struct Account {
  std::vector<ScanFinding> findings =
      {};  // the heaviest first; none = every member is sound, and all hold the same
  std::string headline = {};  // one sentence for all of it
  KeyTable keys = {};
  Strips logs = {};  // of members that have parted; else empty
  Advice advice = {};
  std::optional<ScanFinding> refusal =
      {};  // why nobody may start them beside each other; none = they may
};

Account account_of(std::span<const DirectoryScan> members);

}  // namespace orrery::datadir
