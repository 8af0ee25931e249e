// Finds logs and stores that belong to another cluster or member, and works out whose directory it is when its log
// does not tell. The rest of the diagnosis sees each directory with only its own files.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "analysis/diagnose/directory_scan.h"
#include "analysis/diagnose/repair_advice.h"

namespace orrery::diagnose {

// Reports whether the log and the store belong to different clusters, because they share no member.
bool mixes_clusters(const DirectoryScan& one);

struct Misplacement {
  std::size_t member = 0;
  std::string summary = {};
  std::string why = {};
  std::string evidence = {};  // for the advice; empty if nothing shows which file is the wrong one
  std::string caveat = {};    // as in Suspect
};

// Removes the misplaced logs and stores from the scans, and gives each directory without a log the identity of its
// member. The member ID stays 0 if several members could be it.
std::vector<Misplacement> set_aside_misplaced(std::span<DirectoryScan> members);

// Returns the directories that are named after each other's members, as when their volumes were swapped.
Which swapped_directories(std::span<const DirectoryScan> members);

// The advice for a directory whose Misplacement has no evidence.
Advice mixed_files_advice(std::span<const DirectoryScan> members, std::size_t member);

}  // namespace orrery::diagnose
