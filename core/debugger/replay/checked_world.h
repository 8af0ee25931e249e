// CheckedWorld is a world that checks the built-in invariants as it is stepped. A copy is a checkpoint.
//
// Whoever steps a world of their own uses it. RunWitness and ViolationLog watch steps that a timeline takes, and make
// the same checks through sim/invariants/checked_step.h. The fuzzer's CheckedRun and the Raft grader's TestCluster keep
// their own loops, because they also answer for external programs between steps, and judge those by other rules.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/violation.h"
#include "sim/invariants/world_checks.h"
#include "sim/world.h"
#include "trace/result/run_witness.h"

namespace orrery::explain {

inline constexpr std::string_view kPanicInvariant = "NobodyPanics";

// The two parts of a violation of kPanicInvariant, which is stored as "MEMBER: MESSAGE".
struct PanicViolation {
  std::string member;
  std::string message;
};
PanicViolation panic_in(const Violation& what);

struct FoundViolation {
  std::size_t step = 0;
  Violation what = {};
  // It is a property of the state at `step`, such as an idle cluster's, and that step did not bring it about.
  bool is_of_state = false;
};

class CheckedWorld {
 public:
  // Checking needs every step since the beginning. Without it, this is a plain world that notices only panics.
  CheckedWorld(sim::World start, bool is_checking);
  // A plain world that keeps the results of which the witness has seen the beginning.
  CheckedWorld(sim::World world, result::RunWitness witness);

  // Returns false if the action is not possible. Throws ContractViolation as World does.
  bool perform(const sim::Action& action, std::vector<GuardRecord>* conditions = nullptr);
  // Why perform() last returned false.
  const Error& refusal() const { return refusal_; }

  // Makes it keep what the clients' results need. requires: no step has been taken
  void keep_results() { witness_.emplace(); }
  void forget_results() { witness_.reset(); }
  // Null unless it keeps results.
  const result::RunWitness* witness() const { return witness_ ? &*witness_ : nullptr; }

  const sim::World& world() const { return world_; }
  // For actions that need no check, such as the repair of a fault.
  sim::World& unchecked_world() { return world_; }
  void record_bugs(switches::BugRecorder* recorder) { world_.record_bugs(recorder); }

  // requires: it is checking
  const invariants::WorldChecks& checks() const { return *checks_; }
  // The first violation of each invariant so far.
  const std::vector<FoundViolation>& found() const { return found_; }
  // What the last action violated.
  const Violations& latest() const { return latest_; }
  bool has_violated(std::string_view invariant) const;

  // Whether all members are up and only heartbeats remain, which the invariants of stores and histories require.
  bool is_idle() const;
  // Checks those invariants if the cluster is idle, and liveness if it has no leader.
  Violations state_violations() const;

 private:
  sim::World world_;
  std::optional<invariants::WorldChecks> checks_;
  std::optional<result::RunWitness> witness_;
  std::vector<FoundViolation> found_;
  Violations latest_;
  Error refusal_;
};

}  // namespace orrery::explain
