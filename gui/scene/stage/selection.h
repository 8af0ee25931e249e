// Hand: what is chosen, and what may happen to it next: each choice with what comes of it and its key.
//   used by: SelectionPanel (below the guide, or in a column of its own), tests    uses: context_actions.h, Scene
//   ideas:   as wide as its room and as high as it needs; one item for each choice, in the order of the table.
#pragma once

#include "gui/scene/base/scene.h"

namespace orrery::scene {

// Nothing is chosen, or it is gone: an empty picture.
Picture draw_hand(const Scene& scene);

}  // namespace orrery::scene
