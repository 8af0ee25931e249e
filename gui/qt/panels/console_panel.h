// The console is where commands are typed, and where every click appears as a command. It is one line high and shows
// the last command and its result beside the prompt, until the user opens the transcript. Input that waits for long
// work is listed there too.
#pragma once

#include <optional>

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
  void entered(const QString& line);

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
  QPlainTextEdit* log() {
    append_new();
    return log_;
  }
  Button* toggle() { return toggle_; }
  // The last command and the last line that it printed.
  QString summary() const { return summary_->text(); }

  // Runs the line, for users of a mouse.
  Button* run_button() { return run_; }
  void show_transcript(bool shown);
  bool shows_transcript() const { return !log_->isHidden(); }
  // The top edge of the open transcript, which the user drags to resize it.
  QWidget* grip() { return grip_; }
  // "Waiting: put a 1"; empty if no input waits.
  QString waiting() const { return waiting_->text(); }
  Button* cancel_button() { return cancel_; }

 protected:
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;

 private:
  void lay_out();
  void fit();
  void run_line(const QString& line);
  void show_summary();
  void show_waiting();
  bool has_long_answer() const;
  void follow_console();
  void append_new();
  void restyle();

  Session* session_;
  ConsoleLog* log_;
  Label* prompt_;
  CommandLine* line_;
  Button* run_;
  ElidedLabel* summary_;
  Button* toggle_;
  QWidget* grip_;
  ElidedLabel* waiting_;
  Button* cancel_;
  int dragged_height_ = 0;  // 0 until the user has resized the transcript
  std::optional<int>
      drag_base_;  // the height plus the pointer's y on the screen, when the grip was pressed
  bool shows_help_ = false;  // the last command's output is a page to read
  std::size_t shown_ = 0;    // lines of the session's console that are in log_
  std::size_t known_ = 0;    // its length at its last change
  RunId current_run_ = 0;
  std::size_t lab_page_ = 0;
  std::size_t first_of_run_ = 0;  // earlier lines are about another run
};

}  // namespace orrery::gui
