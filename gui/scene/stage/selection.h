// Draws the action panel for the selected item, listing each available action with its effect and shortcut key. The
// panel fills the available width, and the actions are in the order of the context action table.
#pragma once

#include "gui/scene/base/scene.h"

namespace orrery::scene {

// Nothing is chosen, or it is gone: an empty picture.
Picture draw_hand(const Scene& scene);

}  // namespace orrery::scene
