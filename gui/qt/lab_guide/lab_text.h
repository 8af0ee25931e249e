// LabText: what a lab says. Lines that its reader may type are links: a click holds one ready to be sent. Words that
//          have a meaning of their own say it when somebody points at them.
//   used by: Guide, TaskCard    uses: Session (take), glossary.h, code_label.h
#pragma once

#include "gui/qt/controls/code_label.h"
#include "gui/qt/session/session.h"

namespace orrery::gui {

class LabText : public MarkedLabel {
 public:
  LabText(Session* session, const Theme* theme, Face face, QWidget* parent);

  void say(const QString& words);

 protected:
  void changeEvent(QEvent* event) override;

 private:
  void follow(const QString& link);
  void mark_words();

  Session* session_;
  const Theme* theme_;
};

}  // namespace orrery::gui
