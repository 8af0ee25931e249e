// CheckedRun performs actions on a world and checks all invariants after each one.
//   invariant: the same configuration and actions violate the same invariant at the same step.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/violation.h"
#include "script/language/expression/expression.h"
#include "sim/action.h"
#include "sim/external_node_interface.h"
#include "sim/invariants/world_checks.h"
#include "sim/timeline.h"

namespace orrery::fuzz {

// Reports whether the action is a client operation or an injected fault. The scheduler eventually performs all others
// by itself.
bool is_act(const sim::Action& action);

// Selects the invariants to check: additional ones, or one of the built-in ones.
struct InvariantFilter {
  // User-defined conditions that must hold after every step. One that cannot be evaluated is not violated.
  std::vector<lang::Expression> own;
  std::string alone;  // check only this one; empty means any
  // Runs the external nodes, which are then the system under test.
  sim::Programs programs = {};
};
// The name of a violation of one of them.
inline constexpr const char* kOwnInvariant = "always";

class CheckedRun {
 public:
  explicit CheckedRun(const sim::WorldConfig& config, InvariantFilter invariants = {})
      : config_(config), invariants_(std::move(invariants)), world_(config) {
    hear_programs();
  }

  // Returns false, and does nothing, if the action is not enabled.
  bool perform(const sim::Action& action);
  // Checks the members' stores in their current state.
  void look();
  // Runs the default schedule until there is a leader and the world has settled, then checks the whole-run
  // invariants. Failing to settle violates Progress.
  void come_to_rest();

  const sim::WorldConfig& config() const { return config_; }
  const InvariantFilter& invariants() const { return invariants_; }
  const sim::World& world() const { return world_; }
  // The actions performed, in order. If there is a violation, it followed the last one.
  const std::vector<sim::Action>& actions() const { return actions_; }
  const std::optional<Violation>& found() const { return found_; }
  // True if the violation was found in a state or a settled run, not in a single step.
  bool found_at_rest() const { return found_at_rest_; }

 private:
  bool perform_one(const sim::Action& action);
  void hear_programs();
  void judge(Violations violations);
  void judge_own_invariants();

  sim::WorldConfig config_;
  InvariantFilter invariants_;
  sim::World world_;
  checks::WorldChecks checks_;
  std::vector<sim::Action> actions_;
  std::optional<Violation> found_;
  bool found_at_rest_ = false;
};

// The run as a timeline, with one command line per operation or fault.
sim::Timeline timeline_of(const CheckedRun& run);

}  // namespace orrery::fuzz
