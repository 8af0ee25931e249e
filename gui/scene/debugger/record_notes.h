// Writes a few words at the records of Revisions: why a read takes one, and why a compaction keeps or drops it.
#pragma once

#include <string>
#include <vector>

#include "gui/scene/debugger/revision_marks.h"

namespace orrery::scene {

// At a text size of 100 %: the greatest height of a record's box, and the least of a row with a note below it.
inline constexpr double kRecordBox = 22;
inline constexpr double kRowWithNote = 44;

struct RecordNote {
  std::vector<std::string> labels;  // longest first
  Color color = Color::Muted;
};

// Writes the first label that fits below the record, or else beside it.
void draw_record_note(Canvas& canvas, const RevisionWindow& window, const RevisionGrid& grid,
                      std::size_t row, std::int64_t revision, RecordNote note);

// Empty if no compaction concerns the record. The words describe the key's history, and the outcome is the record's
// state, so a reason is left out where a bug or a student's function has decided otherwise.
std::vector<std::string> compaction_note(const RevisionWindow& window, const KeyLine& row,
                                         const KeyRecord& record);
void draw_compaction_notes(Canvas& canvas, const RevisionWindow& window, const RevisionGrid& grid);

}  // namespace orrery::scene
