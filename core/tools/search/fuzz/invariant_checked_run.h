// CheckedRun performs actions on a world and checks all invariants after each one. A copy is a cheap checkpoint.
// It is no CheckedWorld, because it also answers for external programs between steps, and filters the invariants.
//   invariant: the same configuration and actions violate the same invariant at the same step.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/violation.h"
#include "script/console/program_progress.h"
#include "script/language/expression/expression.h"
#include "sim/action.h"
#include "sim/external_node_interface.h"
#include "sim/invariants/external_node_invariants.h"
#include "sim/invariants/world_checks.h"
#include "sim/timeline.h"

namespace orrery::debugger {
class LineCounts;
}  // namespace orrery::debugger

namespace orrery::fuzz {

using script::ExpectedProgress;

// Records what the runs of a campaign have evaluated, so that it does not pass an invariant that it never checked.
struct InvariantTally {
  std::set<std::size_t> evaluated_own = {};  // indexes into InvariantFilter::own
  std::set<std::string> ignored = {};        // violated, but excluded by InvariantFilter::alone
  bool was_idle = false;                     // the checks of an idle cluster ran
  bool had_watch = false;                    // ... and a client had a watch then
};

// Selects the invariants to check: additional ones, or one of the built-in ones.
struct InvariantFilter {
  // User-defined conditions that must hold after every step. One that cannot be evaluated is not violated.
  std::vector<script::Expression> own;
  std::string alone;  // check only this one; empty means any
  // Runs the external nodes, which are then the system under test.
  sim::ExternalNodeInterface programs = {};
  // If set, every step is traced and counted there. not state: the copies of a run share it.
  debugger::LineCounts* line_counts = nullptr;
  // Ignores the invariants that rest on the log, vote and commit index that external nodes report.
  bool judges_only_behavior = false;
  ExpectedProgress progress = ExpectedProgress::Measured;  // of external nodes
  InvariantTally* tally = nullptr;  // optional. not state: the copies of a run share it.
};
// The invariant name that a violation of a user-defined condition reports.
inline constexpr const char* kOwnInvariant = "always";
// As InvariantFilter::alone, it makes a Go Raft's first warning the find, so that it can be shrunk and saved.
inline constexpr const char* kOnlyWarnings = "warnings";

// A violation that rests on a Go Raft's guessed state, and so is only a warning.
struct GuessedViolation {
  Violation what;
  std::uint64_t step = 0;
};

class CheckedRun {
 public:
  // `recorder`, if given, receives every action. It must begin with the same configuration.
  explicit CheckedRun(const sim::WorldConfig& config, InvariantFilter invariants = {},
                      sim::Timeline* recorder = nullptr)
      : invariants_(std::move(invariants)), recorder_(recorder), world_(config) {
    process_program_replies();
  }

  // Returns false, and does nothing, if the action is not enabled.
  bool perform(const sim::Action& action);
  // Checks the members' stores and the clients' histories. Like the console, it does so only in a settled world whose
  // members are all up, so that a script shows the same violation.
  void check_at_rest();
  // Checks that the cluster can elect a leader, unless a fault excuses it.
  void check_progress();
  // Reports that the cluster has failed to settle, unless a fault excuses it.
  void report_unsettled(Nanos waited);

  const InvariantFilter& invariants() const { return invariants_; }
  const sim::World& world() const { return world_; }
  const std::optional<Violation>& found() const { return found_; }
  const std::optional<GuessedViolation>& first_warning() const { return warning_; }
  const script::ProgramProgress& program_progress() const { return program_progress_; }

 private:
  bool perform_one(const sim::Action& action);
  void process_program_replies();
  void check_violations(Violations violations);
  void check_own_invariants();
  void check_behavior(Violations reported);
  void look_for_warning(const invariants::PreviousState& before);

  InvariantFilter invariants_;
  sim::Timeline* recorder_;
  sim::World world_;
  invariants::WorldChecks checks_;
  script::ProgramProgress program_progress_;
  invariants::ExternalNodeInvariants applied_entries_;  // only for judges_only_behavior
  raft::ClusterRecord guessed_state_;
  std::optional<GuessedViolation> warning_;
  std::optional<Violation> found_;
};

// Reports whether the default schedule would take this action next.
bool is_next(const sim::World& world, const sim::Action& action);

// Reports whether a majority of the voters is up, in the configuration of every running voter. It may be partitioned.
bool has_running_majority(const sim::World& world);

}  // namespace orrery::fuzz
