// Gives the status that users see for a member. A removed member stops in order, as etcd does, but a world stores it
// as Status::Panicked, because the digests of saved runs depend on that.
#pragma once

#include "server/member.h"
#include "sim/invariants/member_invariants.h"

namespace orrery::invariants {

// Reports whether the process ended by itself without a Go panic. etcd logs a fatal error and exits when it cannot
// write, cannot read its WAL, or may not bootstrap or join.
bool has_exited(const server::Member& member);

inline server::Status visible_status(const server::Member& member) {
  return has_exited(member) ? server::Status::Down : member.status();
}

}  // namespace orrery::invariants
