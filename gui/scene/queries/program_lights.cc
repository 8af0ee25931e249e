#include "gui/scene/queries/program_lights.h"

#include <algorithm>

#include "base/invariant_catalog.h"
#include "gui/scene/queries/invariant_status.h"
#include "sim/external_node/go_raft.h"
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
  const sim::Branch& branch = timeline.branches()[timeline.branch()];
  if (branch.commands.empty() || timeline.position() != branch.length()) return;
  const sim::CommandMark& last = branch.commands.back();
  const std::size_t colon = last.line.find(": ");
  const auto is_violation = [](const CheckLight& one) {
    return one.state == CheckLight::State::Broken && !one.invariant.empty();
  };
  if (last.at + 1 != branch.length() || !last.line.starts_with("# ") ||
      colon == std::string::npos || std::ranges::any_of(lights, is_violation)) {
    return;
  }
  const std::string name = last.line.substr(2, colon - 2);
  CheckLight light =
      find_invariant(name) != nullptr
          ? unlit(name)
          : CheckLight{.name = name, .meaning = "What this run was saved for.", .sentence = {}};
  light.state = CheckLight::State::Broken;
  light.sentence = last.line.substr(colon + 2);
  light.invariant = name;
  std::erase_if(lights, [&](const CheckLight& one) { return one.name == light.name; });
  lights.push_back(std::move(light));
}

}  // namespace orrery::scene
