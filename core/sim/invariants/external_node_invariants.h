// Checks the invariants of external nodes, which are user-written Raft programs. State Machine Safety requires all
// members to apply the same entries, also after a restart, and LinearizableReads requires the client history to be
// linearizable. The Raft invariants rely on state that a program reports about itself, whereas these two use behavior
// that it cannot misreport.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "base/violation.h"
#include "sim/world.h"

namespace orrery::invariants {

class ExternalNodeInvariants {
 public:
  // Checks a member after one of its steps.
  Violations observe(const server::Member& now);

  ORRERY_FIELDS(entries_, seen_);
  friend bool operator==(const ExternalNodeInvariants&, const ExternalNodeInvariants&) = default;

 private:
  OrderedMap<std::uint64_t, std::pair<std::uint32_t, std::string>>
      entries_;  // the first member seen with each entry, and its content
  // By member: its restart count, and how many of its applied entries were checked since then.
  OrderedMap<std::uint32_t, std::pair<std::uint64_t, std::uint64_t>> seen_;
};

// Checks that the history of all clients is linearizable.
Violations order_of_answers(const sim::World& world);

}  // namespace orrery::invariants
