// CheckedRun: a world to which actions are performed, with all claims looked at after each of them.
//   used by: fuzzer.h, shrink.h    uses: sim, check, lang
//   invariant: equal configurations and actions break the same claim at the same step.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/violation.h"
#include "script/language/expression/expression.h"
#include "sim/action.h"
#include "sim/external_nodes.h"
#include "sim/invariants/world_checks.h"
#include "sim/world.h"

namespace orrery::fuzz {

// Somebody's, a client's or fate's; everything else the schedule does by itself sooner or later.
bool is_act(const sim::Action& action);

// What a search looks for beside the built-in claims, or among them.
struct InvariantFilter {
  // A user's: conditions that are to hold after every step. Where one cannot be said, it is not broken.
  std::vector<lang::Expression> own;
  std::string alone;  // the only claim that counts; empty = the first that breaks
  // Who answers for members that are somebody's programs: what they do wrong is what is looked for.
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

  // False = that may not happen now, and nothing did.
  bool perform(const sim::Action& action);
  // At the members' stores as they are now.
  void look();
  // By the default schedule until somebody leads and all is settled; then the claims about whole runs are looked at.
  // That it never comes to rest is a broken claim too: Progress.
  void come_to_rest();

  const sim::WorldConfig& config() const { return config_; }
  const InvariantFilter& invariants() const { return invariants_; }
  const sim::World& world() const { return world_; }
  // What happened, in its order; after its last action the claim broke, if one is broken.
  const std::vector<sim::Action>& actions() const { return actions_; }
  const std::optional<Violation>& found() const { return found_; }
  // The claim is about a moment, or about all that has come to rest, and not about a step.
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

}  // namespace orrery::fuzz
