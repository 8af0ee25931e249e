// ViolationLog reports the violations of the built-in invariants up to a timeline position.
//
// It is lazy. When queried, it replays a private world up to the cursor and checks every step, keeping checkpoints so
// that moving backward does not start from the beginning. In a settled world it also checks the properties of whole
// runs.
// It is no CheckedWorld, which keeps only the first violation of each invariant, because the cursor needs every step's.
//   requires: one ViolationLog for one timeline
//   invariant: the count depends only on the actions up to the cursor, not on when it was requested.
#pragma once

#include <cstddef>
#include <map>

#include "base/containers/sequence.h"
#include "base/progress_callback.h"
#include "sim/invariants/world_checks.h"
#include "sim/timeline.h"
#include "trace/result/finding.h"
#include "trace/result/run_witness.h"

namespace orrery::script {

using result::Finding;

// The state of the invariants at the cursor.
struct Report {
  Sequence<Finding> steps;  // the violations of all steps up to the cursor
  Violations standing;      // per-step violations that persist and could still be repaired
  bool settled = false;     // whether the invariants of a settled world were checked too
  Violations at_rest;
};

class ViolationLog {
 public:
  // `at_rest` includes the invariants of a settled world, which read whole stores.
  Report report(const sim::Timeline& timeline, bool at_rest);
  // The number of steps that report() would have to replay and check.
  std::size_t steps_to_look_at(const sim::Timeline& timeline) const;
  // Checks those steps ahead of a query, which cannot be canceled. Returns false if the callback has canceled it.
  bool catch_up(const sim::Timeline& timeline, const ProgressCallback& progress_callback);

  // Spares the log its own replay, if it is called after each step that a witness sees of the current branch.
  void take_checks(const sim::Timeline& timeline, const sim::World& world,
                   const result::RunWitness& witness);

  // The violations at the cursor: those of every step so far and, in a settled world, those of the whole run.
  Violations violations(const sim::Timeline& timeline);

  // What the per-step checks have found up to a position of the current branch.
  Sequence<Finding> findings(const sim::Timeline& timeline, std::size_t position) {
    return walk(timeline, position).found;
  }

 private:
  struct State {
    sim::World world;
    invariants::WorldChecks checks;
    Sequence<Finding> found;
  };

  // The latest cached state at or before `position` that is valid on the current branch, or end() if there is none.
  std::map<std::size_t, State>::const_iterator nearest(const sim::Timeline& timeline,
                                                       std::size_t position) const;
  void enter_branch(const sim::Timeline& timeline);
  void thin(std::size_t focus, std::size_t length);
  // Replays and checks the steps up to `position`, and returns the state there.
  const State& walk(const sim::Timeline& timeline, std::size_t position);

  sim::BranchId branch_ = 0;
  std::map<std::size_t, State> states_;  // by position on branch_
  std::size_t last_walk_position_ = 0;   // the position of the last walk()
};

}  // namespace orrery::script
