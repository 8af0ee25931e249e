// Aligns members' logs around the first entry at which they differ, for display side by side.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "real_etcd/diagnose/agreement_groups.h"
#include "real_etcd/diagnose/directory_scan.h"

namespace orrery::diagnose {

struct ComparedEntry {
  Index entry = {};
  Term term = {};
  std::string summary = {};  // describes the first differing entry: "puts \"a\""
};

struct ComparedLog {
  std::string name = {};  // "n1"
  std::string path = {};
  std::vector<ComparedEntry> cells = {};
  std::string end = {};  // "committed to 138"
};

struct LogComparison {
  Index parting = {};  // 0 = the logs don't differ, and there are no cells
  std::vector<ComparedLog> members = {};
};

// requires: at least two agreement groups
LogComparison strips_of(std::span<const DirectoryScan> members,
                        const AgreementGroups& agreement_groups);

}  // namespace orrery::diagnose
