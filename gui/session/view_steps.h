// Finds the steps at which one of the Debugger's four views changes, for the step sizes that stop only there.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "gui/scene/changes/shown_changes.h"
#include "sim/timeline.h"

namespace orrery::gui {

struct SteppedView {
  scene::ChangeView view = scene::ChangeView::Logs;
  std::uint32_t member = 0;  // that it shows
};

// Nothing for the sizes that belong to no view.
std::optional<scene::ChangeView> stepped_view(scene::StepGranularity size);

// Along the recorded steps and then the default schedule; 0 if none comes within the longest election timeout.
std::size_t steps_to_next_change(const sim::Timeline& timeline, SteppedView shown);
// Back to the previous such step, or to the start. requires: the cursor is not at the start
std::size_t steps_to_last_change(const sim::Timeline& timeline, SteppedView shown);

}  // namespace orrery::gui
