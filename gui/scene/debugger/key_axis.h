// Draws the lower part of the Interval tree view: ranges as bars on an axis in key order, the key being
// looked up as a line across them, and beside them the hash map that holds the single-key watchers.
#pragma once

#include <string>
#include <vector>

#include "gui/scene/base/canvas.h"
#include "gui/scene/debugger/tree_lookup.h"
#include "gui/scene/debugger/watcher_list.h"

namespace orrery::scene {

struct AxisRange {
  Interval range;
  Item item = {};  // its area is set when it is drawn
  bool matches = false;
  bool is_removed = false;
  Highlight highlight = {};
};

// Ranges that find no room are left out, later ones first. Returns the number of bars drawn.
std::size_t draw_key_axis(Canvas& canvas, const Scene& scene, const Rect& area,
                          std::vector<AxisRange> ranges, const TreeLookup& lookup,
                          BytesView prefix);

void draw_single_key_map(Canvas& canvas, const Scene& scene, const Rect& area,
                         const TreeLookup& lookup, const SelectionLinks& links,
                         BytesView tree_prefix);

}  // namespace orrery::scene
