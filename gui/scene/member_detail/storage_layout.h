// Lays out the Storage view, with memory above disk, and requests, log and store side by side. If the view is narrow
// or the text is large, the requests move above the other two. Extra space adds rows and never moves the existing
// ones.
#pragma once

#include <cstddef>

#include "gui/scene/base/geometry.h"

namespace orrery::scene {

struct StorageLayout {
  double scale = 1;  // of the text
  Size size = {};    // of the whole
  Rect memory = {};  // the two bands
  Rect disk = {};
  Rect call = {};         // the first request's card
  Point next_call = {};   // from there to the next
  std::size_t calls = 2;  // how many calls fit
  double log = 0;         // left edge of the log's column
  double cells = 0;       // width that its cells may take
  double store = 0;       // left edge of the store's column
  double store_width = 0;
  double log_top = 0;       // of the cells in memory
  double changes_top = 0;   // of the first row in memory
  std::size_t unsaved = 2;  // rows that fit there
  double flow = 0;          // y of the labels between memory and disk
  double file_top = 0;      // of the cells and the first row on disk
  std::size_t saved = 1;    // rows that fit there

  double px(double pixels) const { return pixels * scale; }
};

StorageLayout plan_storage(Size room, int percent);

}  // namespace orrery::scene
