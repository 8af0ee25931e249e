// Draws the nodes of an interval tree as rows in key order: each range as a bar, a whisker to its subtree's max, and
// the key of the lookup as one line across them all.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "gui/scene/base/canvas.h"
#include "gui/scene/debugger/tree_lookup.h"

namespace orrery::scene {

struct RangeRow {
  std::size_t node = 0;
  std::string label = {};
  bool is_fold = false;     // it stands for the node's whole subtree
  bool is_subject = false;  // of the step, of the selection, or of a walk through the lookup
};

// The least height of so many rows.
double range_rows_height(const Canvas& canvas, std::size_t count);

// Rows that find no room are left out, first those that the lookup did not visit.
void draw_range_rows(Canvas& canvas, const Rect& area, std::vector<RangeRow> rows,
                     const std::vector<TreeNode>& nodes, const TreeLookup& lookup,
                     BytesView prefix);

}  // namespace orrery::scene
