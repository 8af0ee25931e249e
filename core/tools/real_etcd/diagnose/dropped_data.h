// Names the data that a repaired cluster lacks, although some directory has it: entries, and the keys of the v2 API,
// which are only in .snap files and logs and so do not survive `snapshot restore`.
#pragma once

#include <set>
#include <span>
#include <string>

#include "real_etcd/diagnose/directory_scan.h"

namespace orrery::diagnose {

struct V2Data {
  std::set<std::string> keys = {};
  bool has_users = false;  // or roles

  bool empty() const { return keys.empty() && !has_users; }
};

// Returns what any of `which` has after its newest snapshot and its log. Keys that have expired are included.
V2Data v2_data_in(std::span<const DirectoryScan> members, const Which& which);

// Returns the sentences that warn of a restore. requires: !data.empty()
std::string describe_dropped(const V2Data& data);

// Whether a log of `which` has a client's request after `reach`.
bool has_requests_after(std::span<const DirectoryScan> members, const Which& which, Index reach);

// Returns a sentence for each member that has committed entries up to `up_to` that `history` lacks, each after a space.
std::string describe_lost_commits(std::span<const DirectoryScan> members, const LogScan& history,
                                  Index up_to);

// Returns the sentences about the entries that any of `which` has after `reach`.
std::string describe_entries_after(std::span<const DirectoryScan> members, const Which& which,
                                   Index reach);

}  // namespace orrery::diagnose
