// HintList shows the hints of a lab's task that the student has asked for. The guide places its link to the next.
#pragma once

#include <QWidget>

#include "gui/qt/controls/button.h"
#include "gui/qt/lab_guide/lab_text.h"
#include "gui/qt/session/session.h"

namespace orrery::gui {

class HintList : public QWidget {
 public:
  HintList(Session* session, const Theme* theme, QWidget* parent);

  void refresh();
  QString text() const { return shown_->source_text(); }
  Button* next() { return next_; }

 private:
  Session* session_;
  LabText* shown_;
  Button* next_;
};

}  // namespace orrery::gui
