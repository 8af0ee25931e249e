// Lesson: a lab that is open in the window: its script, and what its reader does in it.
//   used by: Session    uses: lab (Course, LabRecord), lab.h
//   ideas:   the record's lines lead to where the reader stands: whoever has dragged the cursor, or looks at an old
//            run, has done so before the next line is noted.
#pragma once

#include <vector>

#include "course/grade.h"
#include "course/lab_progress.h"
#include "course/lab_record.h"
#include "gui/session/lab.h"

namespace orrery::gui {

struct Lesson {
  lab::Course course;
  Stepping stepping = Stepping::Script;
  lab::LabRecord record = {};
  bool plays_way = false;       // the script does it, asked or by itself
  bool is_part_over = false;    // the next part is next
  bool has_operations = false;  // since the part was begun
  bool was_shown = false;       // one way to do it, since then
  QStringList told = {};        // by the part at hand, before its reader's turn
  Stand noted = {};             // where the record's lines lead
  // Of an old run that is being looked at; noted with the first new line.
  std::vector<lang::Command> earlier = {};
  std::vector<lab::PartGrade> graded = {};  // when it was graded last

  bool has_acts() const { return has_operations || !earlier.empty(); }
};

}  // namespace orrery::gui
