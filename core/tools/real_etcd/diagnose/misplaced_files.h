// Finds logs and stores that belong to another cluster or member, and works out whose directory it is when its log
// does not tell. The rest of the diagnosis sees each directory with only its own files.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "real_etcd/diagnose/directory_scan.h"
#include "real_etcd/diagnose/repair_advice.h"

namespace orrery::diagnose {

// Reports whether the log and the store belong to different clusters, because they share no member.
bool mixes_clusters(const DirectoryScan& one);

struct Misplacement {
  std::size_t member = 0;
  std::string summary = {};
  std::string why = {};
  std::string evidence = {};  // for the advice; empty if nothing shows which file is the wrong one
  std::string caveat = {};    // as in Suspect
  bool may_be_simulated = false;
};

// Removes the misplaced logs and stores from the scans, and gives each directory without a log the identity of its
// member. The member ID stays 0 if several members could be it.
std::vector<Misplacement> set_aside_misplaced(std::span<DirectoryScan> members);

// "infra1" is in "backup/infra1.etcd", but not in "backup/infra10.etcd" or "infra1/a".
bool is_named_after(std::string_view path, const std::string& name);

// The advice for a directory whose Misplacement has no evidence.
Advice mixed_files_advice(std::span<const DirectoryScan> members, std::size_t member);

}  // namespace orrery::diagnose
