// Gives the status that users see for a member. A removed member stops in order, as etcd does, but a world stores it
// as Status::Panicked, because the digests of saved runs depend on that.
#pragma once

#include "server/member.h"
#include "sim/invariants/member_invariants.h"

namespace orrery::invariants {

// Reports whether the process ended by itself without a Go panic. etcd logs a fatal error and exits when it cannot
// write, cannot read its WAL, or may not bootstrap.
inline bool has_exited(const server::Member& member) {
  const std::string& why = member.panic_text();
  const bool is_fatal = why.ends_with(disk::kNoSpace) || why.ends_with(disk::kIoError) ||
                        why.starts_with("open WAL") || why.ends_with("already been bootstrapped");
  return was_removed(member) ||
         (member.faults().stopped_by_fault && is_fatal && !why.starts_with("failpoint panic"));
}

inline server::Status visible_status(const server::Member& member) {
  return has_exited(member) ? server::Status::Down : member.status();
}

}  // namespace orrery::invariants
