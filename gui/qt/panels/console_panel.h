// The console is where commands are typed, and where every click appears as a command. It is one line high and shows
// the last command and its result beside the prompt, until the user opens the transcript.
#pragma once

#include <QLineEdit>
#include <QPlainTextEdit>
#include <QWidget>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/session/session.h"

namespace orrery::gui {

// A line with history (Up, Down) and completion (Tab): one candidate is filled in, several are listed.
class CommandLine : public QLineEdit {
  Q_OBJECT

 public:
  CommandLine(Session* session, QWidget* parent);

 Q_SIGNALS:
  void candidates(const QString& text);

 protected:
  bool event(QEvent* event) override;
  void keyPressEvent(QKeyEvent* event) override;

 private:
  void complete();
  void recall(int by);

  Session* session_;
  qsizetype recalled_ = -1;  // in session().typed(); -1 = the line being written
};

// Keeps the last line in view when it is resized, unless the user has scrolled back.
class ConsoleLog : public QPlainTextEdit {
 public:
  using QPlainTextEdit::QPlainTextEdit;

  void to_end();

 protected:
  void resizeEvent(QResizeEvent* event) override;
};

class ConsolePanel : public BackgroundWidget {
 public:
  ConsolePanel(Session* session, const Theme* theme, QWidget* parent);

  CommandLine* line() { return line_; }
  QPlainTextEdit* log() { return log_; }
  Button* toggle() { return toggle_; }
  // The last command and the last line that it printed.
  QString summary() const { return summary_->text(); }

  // Runs the line, for users of a mouse.
  Button* run_button() { return run_; }
  void show_transcript(bool shown);
  bool shows_transcript() const { return !log_->isHidden(); }

 private:
  void fit();
  void show_summary();
  bool has_long_answer() const;
  void append_new();
  void restyle();

  Session* session_;
  ConsoleLog* log_;
  Label* prompt_;
  CommandLine* line_;
  Button* run_;
  ElidedLabel* summary_;
  Button* toggle_;
  std::size_t typed_at_ = 0;  // the position when the line was last edited
  std::size_t shown_ = 0;     // lines of the session's console
};

}  // namespace orrery::gui
