// Draws the hash map that holds a group's single-key watchers, beside its interval tree.
#pragma once

#include "gui/scene/base/canvas.h"
#include "gui/scene/debugger/tree_lookup.h"

namespace orrery::scene {

void draw_single_key_map(Canvas& canvas, const Scene& scene, const Rect& area,
                         const TreeLookup& lookup, const SelectionLinks& links,
                         BytesView tree_prefix);

}  // namespace orrery::scene
