// CodeEditor is a minimal editor that shows a student's file next to the task, for students without an editor of
// their own.
#pragma once

#include <QDialog>
#include <QPlainTextEdit>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"

namespace orrery::gui {

class CodeEditor : public QDialog {
  Q_OBJECT

 public:
  // `task`: Markdown, what the lab says of the function.
  CodeEditor(const Theme* theme, const QString& file, const QString& task, QWidget* parent);

  QPlainTextEdit* text() { return text_; }
  Button* check_button() { return check_; }
  // False = it can't be written, and the window says why.
  bool save();

 Q_SIGNALS:
  // It is saved.
  void check_wanted();

 private:
  QString file_;
  QPlainTextEdit* text_;
  Label* state_;
  Button* check_;
};

// What a lab's page says behind its last part: the function to write.
QString code_task_of(const QString& lab_text);

}  // namespace orrery::gui
