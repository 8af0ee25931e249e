// TaskCard shows a lab part's task and its status, with buttons to restart the part and to show the solution. The
// status refers to the cursor's position. If the goal held earlier but no longer does, the card says where it held.
#pragma once

#include <QWidget>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/lab_guide/action_buttons.h"
#include "gui/qt/lab_guide/lab_text.h"
#include "gui/qt/session/session.h"

namespace orrery::gui {

class TaskCard : public QWidget {
 public:
  TaskCard(Session* session, const Theme* theme, QWidget* parent);

  // `expected` is the student's prediction if the task will reveal the answer, and otherwise empty.
  void refresh(const QString& expected);

  QString words() const { return words_->words(); }
  QString state() const { return state_->text(); }
  // The text shown once the task is done.
  QString closing() const { return closing_->words(); }
  ActionButtons* operations() { return operations_; }
  Button* to_done() { return to_done_; }
  Button* again() { return again_; }
  Button* show_me() { return show_me_; }

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  QString state_words(const OpenLab& lab) const;

  Session* session_;
  const Theme* theme_;
  Label* head_;
  LabText* words_;
  ActionButtons* operations_;
  Label* expected_;
  Label* state_;
  LabText* closing_;
  Button* to_done_;  // to the step at which it was done
  Button* again_;
  Button* show_me_;
  bool is_done_ = false;
};

}  // namespace orrery::gui
