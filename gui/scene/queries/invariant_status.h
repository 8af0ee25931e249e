// Claim lights: what the claims about a whole run say at the cursor, each as a light with a sentence.
//   used by: Session, cluster_checks.cc, the page for browsers    uses: base/invariant_catalog.h, console (Report), cluster_checks.h, acknowledged_writes.h
//   ideas:   a claim that a step broke stays broken while what it speaks of is still so; after that its light says that
//            it holds again, and since when it had not. Claims about a world at rest are looked at when it rests.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "gui/scene/queries/cluster_checks.h"
#include "script/console/interpreter.h"

namespace orrery::scene {

// The claim's words, and no state yet. requires: base/invariant_catalog.h has it
CheckLight unlit(std::string_view invariant);

// `report` unset = too much has happened since anybody looked: so many steps.
std::vector<CheckLight> invariant_lights(const std::optional<lang::Report>& report,
                                         std::size_t unseen, const sim::World& world);

// check_lights() sees only the current state of Orrery's own members. A violation at an earlier step, or by an
// external node, is known only to the report; this function marks it in `lights`.
void add_earlier_violations(std::vector<CheckLight>& lights, const lang::Report& report);

// All lights: of the moment, of the run, and the reader's own.
std::vector<CheckLight> lights_of(lang::Interpreter& run, HashCache& hashes);

}  // namespace orrery::scene
