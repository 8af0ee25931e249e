// LabText displays a lab's text. Commands are links that prepare the command for sending, and glossary terms show
// their definition on hover.
#pragma once

#include "gui/qt/controls/code_label.h"
#include "gui/qt/session/session.h"

namespace orrery::gui {

class LabText : public MarkedLabel {
 public:
  LabText(Session* session, const Theme* theme, Face face, QWidget* parent);

  void say(const QString& text) override;

 protected:
  void changeEvent(QEvent* event) override;

 private:
  void follow(const QString& link);
  void mark_terms();

  Session* session_;
  const Theme* theme_;
};

}  // namespace orrery::gui
