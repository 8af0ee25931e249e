#include "gui/scene/queries/program_lights.h"

#include <algorithm>

#include "base/invariant_catalog.h"
#include "base/text.h"
#include "gui/scene/queries/invariant_status.h"
#include "sim/external_node/go_raft.h"
#include "sim/invariants/member_names.h"
#include "sim/invariants/program_diagnostics.h"

namespace orrery::scene {

void adapt_to_program(std::vector<CheckLight>& lights, const sim::World& world) {
  for (CheckLight& light : lights) {
    if (light.state != CheckLight::State::Broken) continue;
    if (light.name == unlit("NobodyPanics").name) {
      light.invariant = "NobodyPanics";
      light.sentence = invariants::failure_sentence({light.invariant, light.sentence});
    } else if (external_node::is_go_raft(world.config().program) &&
               light.name != unlit("Election Safety").name) {
      light.state = CheckLight::State::Unknown;
      light.sentence = "warning, from fields whose meaning Orrery guessed: " + light.sentence;
    }
  }
}

void add_recorded_failure(std::vector<CheckLight>& lights, const sim::Timeline& timeline) {
  const auto failure = invariants::recorded_failure(timeline);
  const auto is_violation = [](const CheckLight& one) {
    return one.state == CheckLight::State::Broken && !one.invariant.empty();
  };
  if (!failure || !timeline.at_tip() || std::ranges::any_of(lights, is_violation)) return;
  const std::string& name = failure->invariant;
  CheckLight light =
      find_invariant(name) != nullptr
          ? unlit(name)
          : CheckLight{.name = name, .meaning = "What this run was saved for.", .sentence = {}};
  light.state = CheckLight::State::Broken;
  light.sentence = failure->sentence;
  light.invariant = name;
  std::erase_if(lights, [&](const CheckLight& one) { return one.name == light.name; });
  lights.push_back(std::move(light));
}

narration::Sentence violation_sentence(const CheckLight& light, const sim::World& world) {
  const Violation violation{light.invariant, invariants::with_member_names(light.sentence, world)};
  narration::Sentence out = narration::violated_invariant(violation);
  if (world.config().program.empty() || light.invariant != "NobodyPanics") return out;
  const std::string kind = invariants::failure_kind(violation);
  out.text = kind.empty() ? "Your program failed." : text("Your program failed: {}.", kind);
  return out;
}

}  // namespace orrery::scene
