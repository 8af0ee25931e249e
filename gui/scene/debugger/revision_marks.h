// Draws a change into the Revisions view: a line at the revision that a read sees, with the records that it found, or
// the record that decided a compare.
#pragma once

#include <cstdint>
#include <vector>

#include "gui/scene/base/canvas.h"
#include "gui/scene/debugger/revision_window.h"
#include "narration/state_change.h"

namespace orrery::scene {

// The height of the line below the rows that the change's tag needs, at a text size of 100 %.
inline constexpr double kRevisionTagLine = 22;

// Where the view has put its rows and columns.
struct RevisionGrid {
  double left = 0;        // of the first column, which may be that of the earlier records
  double first_left = 0;  // of the column of RevisionWindow::first()
  double step = 0;
  double top = 0;
  double pitch = 0;
  double bottom = 0;

  // The left edge of a revision's column. requires: the window is not filtered
  double x_of(const RevisionWindow& window, std::int64_t revision) const {
    if (revision < window.first()) return left;
    return first_left + step * static_cast<double>(revision - window.first());
  }
};

// requires: window.has_mark()
void draw_revision_change(Canvas& canvas, const RevisionWindow& window, const RevisionGrid& grid);

}  // namespace orrery::scene
