// Gives the status that users see for a member. A removed member stops in order, as etcd does, but a world stores it
// as Status::Panicked, because the digests of saved runs depend on that.
#pragma once

#include "server/member.h"
#include "sim/invariants/member_invariants.h"

namespace orrery::checks {

inline server::Status visible_status(const server::Member& member) {
  return was_removed(member) ? server::Status::Down : member.status();
}

}  // namespace orrery::checks
