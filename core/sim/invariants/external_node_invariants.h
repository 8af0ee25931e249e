// Claims about members that are somebody's programs.
//   used by: world_checks.h    uses: sim, ../../tools/linearizability/checker.h
//   claims:  State Machine Safety   members carry out the same entries, also one that has started again
//            LinearizableReads      what clients were told fits one order of all that was asked
//   ideas:   what Raft's claims look at is what a program shows of itself; what it carries out, and what clients hear,
//            no program can show otherwise than it is.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "base/violation.h"
#include "sim/world.h"

namespace orrery::checks {

class ProgramRecord {
 public:
  // After a step of the member's.
  Violations observe(const server::Member& now);

  ORRERY_FIELDS(entries_, seen_);
  friend bool operator==(const ProgramRecord&, const ProgramRecord&) = default;

 private:
  OrderedMap<std::uint64_t, std::pair<std::uint32_t, std::string>>
      entries_;  // who was first, and what
  OrderedMap<std::uint32_t, std::pair<std::uint64_t, std::uint64_t>>
      seen_;  // member: its start, and how many
};

// Is there an order of all that clients asked in which each answer is right?
Violations order_of_answers(const sim::World& world);

}  // namespace orrery::checks
