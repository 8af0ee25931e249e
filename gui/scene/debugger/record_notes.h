// Places the records of Revisions, and writes at each why a compaction keeps or drops it.
#pragma once

#include <string>
#include <vector>

#include "gui/scene/debugger/revision_marks.h"

namespace orrery::scene {

// The height of a row with a note below its records, at a text size of 100 %.
inline constexpr double kRowWithNote = 42;

// The room between a record's box and the edges of its column.
double record_inset(const Canvas& canvas, const RevisionGrid& grid);
// requires: the window is not filtered
Rect record_box(const Canvas& canvas, const RevisionWindow& window, const RevisionGrid& grid,
                std::size_t row, std::int64_t revision);
// The same in the column that begins at `x`.
Rect record_box(const Canvas& canvas, const RevisionGrid& grid, std::size_t row, double x);

// Empty if no compaction concerns the record. The words describe the key's history, and the outcome is the record's
// state, so a reason is left out where a bug or a student's function has decided otherwise.
std::vector<std::string> compaction_note(const RevisionWindow& window, const KeyLine& row,
                                         const KeyRecord& record);
void draw_compaction_notes(Canvas& canvas, const RevisionWindow& window, const RevisionGrid& grid);

}  // namespace orrery::scene
