// MergedLog is the cluster's Raft log, pieced together from the members' WALs and replayed on the model. A member that
// received a snapshot lacks some entries, so no single WAL is enough. The replay gives every change with its revision,
// which is what watches and reads at past revisions are compared with.
#pragma once

#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "real_etcd/diagnose/directory_scan.h"
#include "real_etcd/robustness/model_adapter.h"

namespace orrery::robustness {

// The first entry of a leader, or a membership change.
struct LogMilestone {
  Index entry = {};
  std::int64_t revision = 0;  // the store's revision before the entry
  Term term = {};             // 0 for a membership change
  // The leader's name, if a majority of votes shows it, or the description of the membership change.
  std::string description = {};
};

struct MergedLog {
  // Why the cluster may have committed more than was replayed. Empty if it cannot have.
  std::string gap = {};
  Index last = {};  // the last entry that was replayed
  std::int64_t revision = 1;
  std::vector<ModelChange> changes = {};  // by revision
  std::set<std::string> puts = {};        // put_identity() of each requested put, executed or not
  std::set<std::string> others = {};      // other_identity() of compactions and lease requests
  std::vector<LogMilestone> milestones = {};

  bool is_whole() const { return gap.empty(); }
  // Whether the log tells what happened at this revision, which may be that it was never reached.
  bool knows(std::int64_t other) const { return is_whole() || other <= revision; }
};

// The tests give every put its own value, so the key and value identify a request.
std::string put_identity(const std::string& key, const RecordedValue& value);
// The identities of the puts in both branches.
std::vector<std::string> puts_of(const RecordedRequest& request);

// Empty unless the request is a compaction, a lease grant or a lease revocation.
std::string other_identity(const RecordedRequest& request);

// requires: the members belong to one cluster
MergedLog merge_logs(std::span<const diagnose::DirectoryScan> members);

}  // namespace orrery::robustness
