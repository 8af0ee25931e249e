// Reports the status of the whole-run invariants at the cursor, each as a light with a sentence. A violated invariant
// stays violated while the offending state persists. After that, its light says that it holds again and when it was
// violated. Invariants of a settled world are checked only once the world has settled.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "gui/scene/queries/cluster_checks.h"
#include "script/console/interpreter.h"

namespace orrery::scene {

// lights_of() leaves a longer backlog unchecked, because checking it would be a noticeable delay.
inline constexpr std::size_t kStepsCheckedAtOnce = 3'000;

// A light with the invariant's description and no status yet.
// requires: the invariant is in base/invariant_catalog.h
CheckStatus unlit(std::string_view invariant);

// `report` is empty if too many steps remain to be checked.
std::vector<CheckStatus> invariant_lights(const std::optional<script::Report>& report,
                                          const sim::World& world);

// check_lights() sees only the current state of Orrery's own members. A violation at an earlier step, or by an
// external node, is known only to the report; this function marks it in `lights`.
void add_earlier_violations(std::vector<CheckStatus>& lights, const script::Report& report);

// One line for a panel's header, and a shorter form of it: "Invariants: 15 hold, 4 not checked yet".
// It says that all hold only if every invariant was checked and none was ever violated. Both forms count the
// unchecked ones.
struct InvariantSummary {
  std::string text;
  std::string brief;
  bool is_violated = false;
};
InvariantSummary summarize_invariants(const std::vector<CheckStatus>& lights);

// All lights: for the current world, for the whole run, and for the user's own invariants.
std::vector<CheckStatus> lights_of(script::Interpreter& run, HashCache& hashes);

}  // namespace orrery::scene
