// SourcePanel shows the source lines in core/ that decided the last step.
#pragma once

#include <QLabel>
#include <QPlainTextEdit>
#include <QWidget>

#include "gui/qt/session/session.h"

namespace orrery::gui {

class SourcePanel : public QWidget {
 public:
  SourcePanel(Session* session, const Theme* theme, QWidget* parent);

  QPlainTextEdit* text() { return text_; }
  QLabel* title() { return title_; }

 private:
  void refresh();
  void show_file(const QString& file, int line);

  Session* session_;
  const Theme* theme_;
  QLabel* title_;
  QPlainTextEdit* text_;
  QString shown_;
};

}  // namespace orrery::gui
