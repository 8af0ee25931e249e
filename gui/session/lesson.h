// Holds the controller's private state for an open lab: the script being played and the student's record.
//
// Replaying the record must lead to the student's position. So a drag of the cursor, or a look at an earlier attempt,
// is written to the record just before the next command.
#pragma once

#include <string>
#include <vector>

#include "course/grade.h"
#include "course/lab_progress.h"
#include "course/lab_record.h"
#include "gui/session/lab.h"

namespace orrery::gui {

struct Lesson {
  course::LabProgress course;
  Stepping stepping = Stepping::Script;
  course::LabRecord record = {};
  bool plays_way = false;       // the reference solution is playing
  bool is_part_over = false;    // Continue goes to the next part
  bool has_operations = false;  // the student has run a command in this part
  bool has_answered = false;    // a question of this part
  bool owes_verdict = false;    // a question was answered, and the lab has not paused since
  bool was_shown = false;       // the student has asked for this part's solution
  std::vector<std::string> narration_lines = {};  // this part's narration before the student's turn
  CursorPosition noted = {};                      // where replaying the record leads
  // An earlier attempt that is being viewed. The first new command continues it, or else begins a copy.
  course::Attempt earlier = {};
  bool continues_earlier = false;
  std::vector<script::Ask> questions = {};  // this part's questions so far
  // Answers that an earlier attempt gave for good. They are recorded along with the first new line.
  std::vector<std::string> repeated = {};
  std::vector<course::PartGrade> graded = {};  // the most recent grade

  // The attempts at a part that were made in the open edition of the lab.
  course::PartRecord attempts_at(std::size_t part) const {
    return record.of_edition(course.edition()).part(part);
  }
  bool has_acts() const { return has_operations || !earlier.commands.empty(); }
};

}  // namespace orrery::gui
