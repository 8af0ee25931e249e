// Key facts: one key in words: its lives, what is compacted, who watches it.
//   used by: revisions_view.cc    uses: scene.h
#pragma once

#include "gui/scene/base/scene.h"

namespace orrery::scene {

// Of the chosen key, else the first, from `top` down; returns where it ends.
double draw_key_facts(const Scene& scene, Picture& picture, double top);

}  // namespace orrery::scene
