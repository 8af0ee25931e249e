// TaskCard: what a lab's part gives its reader to do, how that stands, and two ways out: to begin again, to be shown.
//   used by: Guide    uses: Session (lab), controls
//   ideas:   what it says holds where the cursor stands: a task that was done and isn't any more says where it was.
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

  // `expected`: what the reader has answered, where doing the task shows who is right; empty = nothing.
  void refresh(const QString& expected);

  QString words() const { return words_->words(); }
  QString state() const { return state_->text(); }
  // What the part says when it is done.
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
