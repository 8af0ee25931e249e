// WorldChecks runs all invariants on a world, after each step and at the end of a run. After a step it checks only
// the members that changed. Whole-run properties, such as durability of writes and the watch guarantees, are
// checked on request.
//   invariant: checking never changes the world. The checker is a value and may be copied along with its world.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>

#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "base/violation.h"
#include "raft/invariants/cluster_invariants.h"
#include "sim/invariants/external_node_invariants.h"
#include "sim/invariants/kv_history.h"
#include "sim/invariants/member_invariants.h"
#include "sim/invariants/previous_state.h"
#include "sim/invariants/service_invariants.h"
#include "sim/invariants/watch_guarantees.h"
#include "sim/world.h"

namespace orrery::invariants {

class WorldChecks {
 public:
  // Checks one step, which led from `before` to `after`.
  Violations observe(const sim::World& before, const sim::World& after);
  Violations observe(const PreviousState& before, const sim::World& after);

  // Returns the violations from observe() that still hold in `world`, among the invariants that can recover:
  // CiCoupled, RevMonotone, WatchResumable, StateEq and AuthRevEq.
  Violations standing(const sim::World& world) const;

  // Checks a settled run: acknowledged writes survived, reads were correct and watches matched the history. Skips
  // members that are down or have applied less than `least`, because they may still catch up.
  // requires: every step was observed; the other members have applied the same index
  Violations run_violations(const sim::World& world, Index least = Index(0)) const;

  // Everything that was ever applied, compacted or not.
  const Sequence<mvccpb::Event>& history() const { return history_; }

  ORRERY_FIELDS(record_, history_, known_revision_, services_, stores_, programs_, recovery_,
                earlier_watches_);
  friend bool operator==(const WorldChecks&, const WorldChecks&) = default;

 private:
  Violations observe_programs(const PreviousState& before, const sim::World& after);
  void start_over(const sim::World& world);
  void remember(const server::Member& member);

  raft::ClusterRecord record_;
  Sequence<mvccpb::Event> history_;
  std::int64_t known_revision_ = 1;  // the last revision whose events are in history_
  ServiceRecord services_;
  MemberRecord stores_;
  ExternalNodeInvariants programs_;
  // The disaster recovery at which the records above were reset.
  std::optional<sim::Recovery> recovery_;
  // The watches that began before that recovery, by client and number.
  OrderedMap<std::pair<std::uint32_t, std::uint64_t>, bool> earlier_watches_;
};

// Checks one state by reading whole stores: Raft's four safety properties, equal histories, and the consistency of
// the store, watch store, event queue and backend.
Violations state_violations(const sim::World& world);

}  // namespace orrery::invariants
