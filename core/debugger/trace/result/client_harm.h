// Finds in one world what etcd allows but its clients seldom expect: a stale read, a canceled watch, and a lock that
// two clients believe to hold. The headline, conditions and ClientResult all ask here.
#pragma once

#include <cstdint>
#include <string>

#include "sim/world.h"

namespace orrery::result {

// trace/store_changes.h has the definition.
bool is_stale_read(const sim::World& world, const client::Call& call);

// Why the member ended the watch; empty if it is open, or if its own client canceled it.
std::string cancel_reason(const client::Watch& watch);

struct ClientHarm {
  std::string sentence;
  std::uint32_t client = 0;
};

// The gravest harm that `after` has and `before` has not, or an empty sentence.
ClientHarm harm_between(const sim::World& before, const sim::World& after);

}  // namespace orrery::result
