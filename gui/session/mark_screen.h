// Turns what is on the screen into the texts that a mark keeps, and back. core/debugger/script/runs/FORMAT.md
// describes them. A part that cannot be read is left out, so that a mark always opens.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "gui/scene/base/scene.h"
#include "gui/scene/views/view_registry.h"
#include "gui/session/status_text.h"
#include "script/console/debugger/marks.h"

namespace orrery::gui {

// One view as the user has left it.
struct ShownView {
  std::string name;
  std::uint32_t member = 0;
  scene::Ref selected = {};
  scene::ViewState state = {};
  scene::StepGranularity detail = scene::StepGranularity::Change;
};

// `base` is the step that the view compares with. requires: the timeline's cursor is at the mark
script::MarkScreen screen_of(const ShownView& view, const CursorNarration& headline,
                             std::size_t base, const sim::Timeline& timeline,
                             const narration::BranchSummary& summary);

// A mark whose fact is gone has its view, and says that in the place of its headline.
script::MarkScreen screen_to_show(const script::TimelineMark& mark);

// The headline that the mark had. requires: the timeline's cursor is at the mark
CursorNarration headline_of(const script::MarkScreen& screen, const sim::Timeline& timeline,
                            const narration::BranchSummary& summary);
// The world that its view compares with. requires: the same
sim::World base_of(const script::MarkScreen& screen, const sim::Timeline& timeline);

// A mark that names no view gets the one that its headline is most about.
ShownView marked_view(const script::MarkScreen& screen, const narration::Evidence& evidence,
                      const sim::World& world);
// The view actions that lead from a fresh view to this state.
std::vector<std::string> actions_leading_to(const scene::ViewState& state);

}  // namespace orrery::gui
