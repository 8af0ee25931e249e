// Draws the action panel for the selected item, listing each available action with its effect and shortcut key. The
// panel fills the available width, and the actions are in the order of the context action table.
#pragma once

#include "gui/scene/base/scene.h"

namespace orrery::scene {

// Returns an empty picture if nothing is selected or the item no longer exists.
Picture draw_selection(const Scene& scene);

}  // namespace orrery::scene
