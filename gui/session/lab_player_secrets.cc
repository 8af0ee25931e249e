// Keeps from the student what would give a lab's answer away, and the actions that its task forbids.
#include <algorithm>
#include <vector>

#include "gui/session/controller.h"
#include "script/console/syntax/parser.h"
#include "sim/fault_repairs.h"

namespace orrery::gui {

namespace {

void keep_allowed(std::vector<scene::Choice>& rows, const course::LabProgress& course) {
  std::vector<scene::Choice> kept;
  for (scene::Choice& row : rows) {
    const bool is_submenu = !row.more.empty();
    keep_allowed(row.more, course);
    const auto command = script::parse_command_text("", row.command);
    if (is_submenu ? !row.more.empty() : !command || course.allows(*command))
      kept.push_back(std::move(row));
  }
  rows = std::move(kept);
}

}  // namespace

std::optional<course::LabInitialView> LabPlayer::focus() const {
  return is_open() ? engine().part().focus : std::nullopt;
}

bool LabPlayer::hides_commit() const {
  return is_open() && engine().hides_commit();
}

scene::HiddenFaults LabPlayer::hidden_faults() const {
  const auto shown = focus();
  if (!shown || !shown->hides_faults || !lab().keeps_secret() || engine().is_playing_rest())
    return {};
  const sim::Timeline& setup = engine().lab().setup();
  return {.until = setup.position(), .lasting = sim::lasting_faults(setup.world())};
}

void LabPlayer::remove_forbidden(std::vector<scene::Choice>& rows) const {
  if (is_open() && engine().task()) keep_allowed(rows, engine().lab());
}

}  // namespace orrery::gui
