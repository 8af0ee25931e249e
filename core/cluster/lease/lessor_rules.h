// LessorRules is the configuration of a Lessor, which the server derives from its flags and its release.
//   in: checkpoints.cc
//   from: etcd server/lease/lessor.go (LessorConfig)
#pragma once

#include <cstdint>
#include <source_location>

#include "base/strong_types.h"
#include "base/switches/switch_sets.h"

namespace orrery::lease {

using switches::Bug;

struct LessorRules {
  std::int64_t min_ttl = 2;         // 1.5 election timeouts, rounded up. units: seconds
  std::int64_t revoke_rate = 1000;  // the most leases that expire in one second
  Nanos retry = seconds(3);         // until a revocation is proposed again
  bool checkpoints = false;         // the primary proposes checkpoints
  Nanos checkpoint_interval = seconds(300);
  bool persist_checkpoints = false;  // checkpoints survive a restart
  switches::BugSet bugs = {};        // the member's historical bugs, normally none
  // After a restart, honor a stored remaining TTL, regardless of which release wrote it.
  bool reads_checkpoints = false;
  bool old_always_clears = false;  // only in runs of earlier server models

  // Whether a renewal forgets the lease's checkpoint.
  bool clears_checkpoints() const { return checkpoints || old_always_clears; }

  bool has_bug(Bug bug, const std::source_location& where = std::source_location::current()) const {
    return bugs.has_bug(bug, where);
  }

  // ---- What the simulator's digests cover

  bool has_any_lease_bug() const;

  template <class F>
  void fields(F&& f) const {
    f("min_ttl", min_ttl), f("revoke_rate", revoke_rate), f("retry", retry);
    f("checkpoints", checkpoints), f("checkpoint_interval", checkpoint_interval);
    f("persist_checkpoints", persist_checkpoints);
    if (has_any_lease_bug()) f("first_leader_checkpoints_only", true);
    if (reads_checkpoints) f("reads_checkpoints", reads_checkpoints);
  }
  friend bool operator==(const LessorRules&, const LessorRules&) = default;
};

}  // namespace orrery::lease
