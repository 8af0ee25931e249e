// LabMode is what the console knows about the lab that it plays: whether there is one, its question and its task.
#pragma once

#include "script/labs/lab_questions.h"
#include "script/labs/lab_task.h"

namespace orrery::script {

class LabMode {
 public:
  // While a student is in a lab, `continue` without arguments goes to its next part.
  void enter_lab() { in_lab_ = true; }
  void leave_lab() { in_lab_ = false; }
  bool in_lab() const { return in_lab_; }

  // Whether the run is a lab's, be it done by a student or played as a script. Its lines cannot be edited.
  bool is_lab_run() const { return has_lab_script_ || in_lab_; }
  void note_lab_script() { has_lab_script_ = true; }

  LabQuestion& question() { return question_; }
  const LabQuestion& question() const { return question_; }
  LabTask& task() { return task_; }
  const LabTask& task() const { return task_; }

 private:
  bool in_lab_ = false;
  bool has_lab_script_ = false;
  LabQuestion question_;
  LabTask task_;
};

}  // namespace orrery::script
