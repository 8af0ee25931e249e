// Finds the entries that members will apply once they have started and caught up: those that are committed or that a
// majority has, from the member's own log or another's. Two stores that look alike, one a prefix of the other, can
// differ after that (trial_start.h applies them).
#pragma once

#include <span>
#include <string_view>

#include "base/result.h"
#include "compat/version.h"
#include "real_etcd/diagnose/directory_scan.h"

namespace orrery::diagnose {

// Returns the minor version that runs a store with this cluster version, such as "3.5.0".
server::Version version_of(std::string_view cluster_version);

class LogReplay {
 public:
  // requires: `which` is not empty, and its members can start and have logs that do not conflict
  LogReplay(std::span<const DirectoryScan> members, Which which);

  // The last entry that is committed, or that a majority has, so that the next leader commits it.
  Index target() const { return target_; }
  // Returns the last entry up to the target that the member has in its own log.
  Index held_by(std::size_t member) const;
  // Returns the entries from there to the target. Errors: no log has them, or they are too large.
  Result<std::vector<raftpb::Entry>> entries_after(Index applied) const;

 private:
  bool agrees_with_newest(std::size_t member, Index at) const;

  std::span<const DirectoryScan> members_;
  Which which_;
  std::size_t newest_ = 0;  // has the most up-to-date log (section 5.4.1)
  Index target_;
};

}  // namespace orrery::diagnose
