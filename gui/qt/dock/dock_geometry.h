// Computes the rectangles of a dock layout's panel stacks and of the draggable splitters between them. Dragged sizes
// are stored as proportions, so resizing the window does not permanently alter the layout.
#pragma once

#include <functional>

#include "gui/qt/dock/dock_layout.h"

namespace orrery::gui {

struct PlacedStack {
  const Area* stack;
  QRect at;
};

// A splitter between two children of a row or column.
struct Splitter {
  std::vector<int> way;  // child indexes from the root to that row or column
  int before = 0;        // the part on its left or above it
  bool is_upright = true;
  QRect at;
};

struct DockGeometry {
  std::vector<PlacedStack> stacks;  // as in stacks_in()
  std::vector<Splitter> seams;
};

// Returns the minimum usable size of a stack.
using Least = std::function<QSize(const Area& stack)>;

DockGeometry lay_out_plan(const Area& root, const QRect& bounds, int gap, const Least& least);
// Moves the splitter by `by` pixels, within its neighbors' minimum sizes.
void move_seam(Area& root, const Splitter& seam, int by, const QRect& bounds, int gap,
               const Least& least);

}  // namespace orrery::gui
