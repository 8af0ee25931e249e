// Holds the controller's private state for an open lab: the lesson, and how far the guide has shown it.
#pragma once

#include <string>
#include <vector>

#include "course/grade.h"
#include "course/lesson/lesson.h"
#include "gui/session/lab.h"

namespace orrery::gui {

struct OpenLesson {
  course::Lesson engine;
  Stepping stepping = Stepping::Script;
  bool owes_verdict = false;  // a question was answered, and the lab has not paused since
  std::vector<std::string> narration_lines = {};  // this part's narration before the student's turn
  std::vector<course::PartGrade> graded = {};     // the most recent grade
};

}  // namespace orrery::gui
