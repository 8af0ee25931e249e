// InvariantMonitor knows which invariants a run violates: those that the user stated with `always`, which it checks
// after every step, and the built-in ones, which its ViolationLog checks on demand.
//   requires: one InvariantMonitor for one timeline
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "script/console/show/server_log.h"
#include "script/console/show/world_terms.h"
#include "script/console/violation_log.h"
#include "script/faults/branch_place.h"
#include "script/language/expression/expression.h"
#include "sim/timeline.h"

namespace orrery::script {

// An invariant that the user stated with `always`.
struct WatchedInvariant {
  std::string name;
  Expression invariant;
  // Whether it held after the last step; empty if it could not be evaluated.
  std::optional<bool> holds = {};
  std::optional<std::uint64_t> broken_at = {};  // its first violation on the current branch
  std::optional<std::uint64_t> added_at =
      {};  // the step from which it must hold; older saved runs omit it
};

// A step after which such an invariant ceased to hold.
struct UserViolation {
  std::string name;
  BranchPlace place;
  bool is_forgotten = false;  // the invariant has been removed since
};

class InvariantMonitor {
 public:
  InvariantMonitor() = default;
  InvariantMonitor(std::vector<WatchedInvariant> invariants, std::vector<UserViolation> violations)
      : invariants_(std::move(invariants)), violations_(std::move(violations)) {}

  const std::vector<WatchedInvariant>& user_invariants() const { return invariants_; }
  // How often one of them has been violated, on all branches.
  std::uint64_t user_violations() const { return violations_.size(); }
  // Those on the way to the end of this branch.
  std::vector<UserViolation> violations_on(const sim::Timeline& timeline,
                                           sim::BranchId branch) const;
  // The earliest step of any branch that violated this one; UINT64_MAX if none did.
  std::uint64_t earliest_violation(std::string_view name) const;
  // These are caches, whose results depend only on the timeline.
  ViolationLog& log() const { return log_; }
  ServerLog& server_log() const { return server_log_; }
  RunSoFar run_so_far(const sim::Timeline& timeline) const { return {&timeline, &server_log_}; }

  Result<void> add(WatchedInvariant invariant);
  Result<void> forget(const std::string& name);

  // Evaluates the user's invariants after a new step. Errors: Expectation, if one has just been violated.
  Result<void> check_step(const sim::Timeline& timeline, ProgramTracer& tracer);
  // Evaluates them after the cursor has moved, without counting a violation.
  void reevaluate(const sim::Timeline& timeline, ProgramTracer& tracer);

  // What the term `violations` counts at the cursor, if the expression uses it: violated `always` invariants (as
  // "always") and the names of the violated built-in invariants.
  std::vector<std::string> violated(const sim::Timeline& timeline, const Expression& asking) const;
  // The same for a replayed world at `position`, given the log's findings up to there or further.
  std::vector<std::string> violated_at(const sim::World& world, std::size_t position,
                                       const Sequence<Finding>& findings,
                                       ProgramTracer& tracer) const;
  // The context for evaluating `asking` at the cursor.
  WorldTerms terms(const sim::Timeline& timeline, const Expression& asking,
                   ProgramTracer& tracer) const {
    return WorldTerms(timeline.world(), violated(timeline, asking), &tracer, run_so_far(timeline));
  }

 private:
  void follow_branch(const sim::Timeline& timeline);

  std::vector<WatchedInvariant> invariants_;
  std::vector<UserViolation> violations_;
  mutable ViolationLog log_;
  mutable ServerLog server_log_;
};

// Formats both sides of a failed comparison, to show how far apart they are.
std::string comparison_sides(const Expression& invariant, const WorldTerms& terms);
// Errors: Expectation, with `otherwise` and the expression's text, unless it holds.
Result<void> require_holds(const Expression& invariant, const WorldTerms& now,
                           std::string_view otherwise);

}  // namespace orrery::script
