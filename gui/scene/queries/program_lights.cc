#include "gui/scene/queries/program_lights.h"

#include <algorithm>

#include "base/invariant_catalog.h"
#include "base/text.h"
#include "gui/scene/queries/invariant_status.h"
#include "gui/scene/queries/member_status.h"
#include "narration/plain_names.h"
#include "sim/external_node/go_raft.h"
#include "sim/invariants/member_names.h"
#include "sim/invariants/program_diagnostics.h"
#include "sim/invariants/reported_state_checks.h"

namespace orrery::scene {

void adapt_to_program(std::vector<CheckStatus>& lights, const sim::World& world) {
  for (CheckStatus& status : lights) {
    if (status.state != CheckStatus::State::Broken) continue;
    if (status.name == unlit("NobodyPanics").name) {
      status.invariant = "NobodyPanics";
      status.sentence = invariants::failure_sentence({status.invariant, status.sentence});
    } else if (external_node::is_go_raft(world.config().program) &&
               status.name != unlit("Election Safety").name) {
      status.state = CheckStatus::State::Unknown;
      status.sentence =
          invariants::are_logs_known(world)
              ? "warning, from fields whose meaning Orrery guessed: " + status.sentence
              : "Orrery cannot read your logs reliably at this step";
    }
  }
}

void add_recorded_failure(std::vector<CheckStatus>& lights, const sim::Timeline& timeline) {
  const auto failure = invariants::recorded_failure(timeline);
  const auto is_violation = [](const CheckStatus& one) {
    return one.state == CheckStatus::State::Broken && !one.invariant.empty();
  };
  if (!failure || !timeline.at_tip() || std::ranges::any_of(lights, is_violation)) return;
  const std::string& name = failure->invariant;
  CheckStatus status =
      find_invariant(name) != nullptr
          ? unlit(name)
          : CheckStatus{.name = name, .meaning = "What this run was saved for.", .sentence = {}};
  status.state = CheckStatus::State::Broken;
  status.sentence = failure->sentence;
  status.invariant = name;
  std::erase_if(lights, [&](const CheckStatus& one) { return one.name == status.name; });
  lights.push_back(std::move(status));
}

namespace {

// The violation may be on a member that got away with it, and must not pass for the member that is damaged.
std::string divergence_before(const std::string& witness, const sim::World& world) {
  std::vector<std::uint32_t> diverged;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!divergence_of(world, no).empty()) diverged.push_back(no);
  }
  // Of two members that disagree, either may be the damaged one.
  if (diverged.size() != 1 || witness.contains(text("n{}", diverged[0]))) return {};
  return text("n{} has diverged: {}. Also, ", diverged[0], divergence_of(world, diverged[0]));
}

}  // namespace

narration::Sentence violation_sentence(const CheckStatus& status, const sim::World& world) {
  // A panic's message is etcd's or the student's own, and is read back below.
  const bool is_panic = status.invariant == "NobodyPanics";
  const Violation violation{status.invariant,
                            is_panic ? invariants::with_member_names(status.sentence, world)
                                     : narration::plain_violation(status.sentence, world)};
  narration::Sentence out = narration::violated_invariant(violation);
  if (world.config().program.empty()) out.why = divergence_before(out.why, world) + out.why;
  if (world.config().program.empty() || !is_panic) return out;
  const std::string kind = invariants::failure_kind(violation);
  out.text = kind.empty() ? "Your program failed." : text("Your program failed: {}.", kind);
  return out;
}

}  // namespace orrery::scene
