// Draws a compaction's batches as a bar below the rows of the Revisions view, with a mark wherever the member crashed.
#pragma once

#include "gui/scene/debugger/revision_marks.h"

namespace orrery::scene {

// The height of the line that the bar needs, at a text size of 100 %.
inline constexpr double kCompactionBarLine = 24;

// Each batch stands below the revisions that it reads, if those are in sight. Otherwise all are equally wide, and if
// they are too many for that, neighbors in the same state are drawn as one.
//   requires: the window has a compaction with batches
void draw_compaction_bar(Canvas& canvas, const RevisionWindow& window, const RevisionGrid& grid,
                         const Rect& line);

}  // namespace orrery::scene
