// WorldChecks: every claim about a running world, looked at after each step and at its end.
//   used by: lang (always, play), gui (lights), tests, hunt    uses: previous_state.h, raft's claims, watch_guarantees.h
//   ideas:   after a step only what the step may have changed is looked at: the members whose box differs. What can
//            only be judged of a whole run (writes that survive, watches that missed nothing) is judged when asked.
//   invariant: looking changes nothing; the record is a value and may be copied with the world it belongs to.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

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

namespace orrery::checks {

class WorldChecks {
 public:
  // The world went from `before` to `after` by one action.
  Violations observe(const sim::World& before, const sim::World& after);
  Violations observe(const Past& before, const sim::World& after);

  // Of what observe() found, what is still so at `world`, of the claims that can be mended: CiCoupled, RevMonotone,
  // WatchResumable, StateEq, AuthRevEq.
  Violations standing(const sim::World& world) const;

  // Claims about a run that has settled: acknowledged writes survive, reads told the truth, watches were true to what
  // happened. Members that are down are left out, and so are those that have applied less than `least`: they may still
  // get what they lack. requires: every step was observed; the other members have applied the same index
  Violations run_violations(const sim::World& world, Index least = Index(0)) const;

  // Everything that was ever applied, compacted or not.
  const Sequence<mvccpb::Event>& history() const { return history_; }

  ORRERY_FIELDS(record_, history_, known_revision_, services_, stores_, programs_);
  friend bool operator==(const WorldChecks&, const WorldChecks&) = default;

 private:
  Violations observe_programs(const Past& before, const sim::World& after);
  void remember(const server::Member& member);

  raft::ClusterRecord record_;
  Sequence<mvccpb::Event> history_;
  std::int64_t known_revision_ = 1;  // the last revision whose events are in history_
  ServiceRecord services_;
  MemberRecord stores_;
  ProgramRecord programs_;
};

// Claims about one moment, reading whole stores: Raft's four, equal histories, store, watch store, agenda, backend.
Violations state_violations(const sim::World& world);

}  // namespace orrery::checks
