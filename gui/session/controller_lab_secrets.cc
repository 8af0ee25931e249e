// Keeps from the student what would give a lab's answer away, and the actions that its task forbids.
#include <algorithm>
#include <vector>

#include "gui/session/controller.h"
#include "script/console/syntax/parser.h"
#include "sim/fault_repairs.h"

namespace orrery::gui {

namespace {

void remove_forbidden(std::vector<scene::Choice>& rows, const course::LabProgress& course) {
  std::vector<scene::Choice> kept;
  for (scene::Choice& row : rows) {
    const bool is_submenu = !row.more.empty();
    remove_forbidden(row.more, course);
    const auto command = script::parse_command_text("", row.command);
    if (is_submenu ? !row.more.empty() : !command || course.allows(*command))
      kept.push_back(std::move(row));
  }
  rows = std::move(kept);
}

}  // namespace

bool Controller::hides_commit() const {
  const auto focus = lab_focus();
  return focus && focus->hides_commit && lab_.given.empty() && !lesson_->has_answered;
}

scene::HiddenFaults Controller::hidden_faults() const {
  const auto focus = lab_focus();
  if (!focus || !focus->hides_faults || !lab_.keeps_secret() || lesson_->plays_way) return {};
  const sim::Timeline& setup = lesson_->course.setup();
  return {.until = setup.position(), .lasting = sim::lasting_faults(setup.world())};
}

scene::Choices Controller::choices_for(const scene::Ref& item) const {
  scene::Choices out = scene::choices_for(world(), item);
  if (lab_.task) remove_forbidden(out.rows, lesson_->course);
  return out;
}

}  // namespace orrery::gui
