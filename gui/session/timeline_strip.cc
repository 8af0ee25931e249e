#include "gui/session/timeline_strip.h"

#include <algorithm>

#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/invariant_status.h"
#include "gui/session/controller.h"

namespace orrery::gui {

scene::Picture draw_timeline(const Controller& controller, const scene::Scene& scene) {
  constexpr std::size_t kLettersOfAFlag = 28;
  std::vector<scene::TimelineFlag> flags;
  for (const scene::CheckStatus& check : controller.checks()) {
    if (check.since) flags.push_back({*check.since, check.name, true});
  }
  for (const script::Finding& one : controller.first_violations()) {
    if (one.position > controller.position())
      flags.push_back({one.position, scene::unlit(one.what.invariant).name, true});
  }
  for (const script::WatchedInvariant& one : controller.invariants()) {
    if (one.broken_at)
      flags.push_back({static_cast<std::size_t>(*one.broken_at), "always " + one.name, true});
  }
  for (const script::TimelineMark& mark : controller.interpreter().marks().all()) {
    if (!script::is_on_current_branch(controller.timeline(), mark)) continue;
    flags.push_back({mark.position, scene::truncate_text(mark.label(), kLettersOfAFlag), false,
                     "jump " + mark.name});
  }
  std::ranges::stable_sort(flags, {}, &scene::TimelineFlag::position);
  return scene::draw_landmarks(controller.timeline(), controller.branch_summary(),
                               controller.steps(), scene, flags, controller.timeline_center());
}

std::size_t position_on_timeline(const Controller& controller, double x, double width) {
  return scene::scale_of(controller.timeline(), controller.branch_summary(), controller.steps(),
                         width, controller.timeline_center())
      .position_at(x);
}

void Controller::hold_timeline(bool is_held) {
  held_scale_ =
      is_held ? std::optional(HeldScale{timeline_center(), branch().length()}) : std::nullopt;
}

std::size_t Controller::timeline_center() const {
  return held_scale_ && held_scale_->length == branch().length() ? held_scale_->center : position();
}

}  // namespace orrery::gui
