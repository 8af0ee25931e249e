// The console is where commands are typed, and where every click appears as a command. Its prompt is the last row of
// Scenario while that panel is shown. Otherwise it is at the bottom of the window, beside the last command and its
// result. The transcript opens at the bottom, for a command that only prints or on request.
//   in: console_panel.cc, prompt_place.cc (moving the prompt)
#pragma once

#include <optional>

#include <QPlainTextEdit>
#include <QWidget>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/panels/prompt_line.h"
#include "gui/qt/session/session.h"

namespace orrery::gui {

class PicturePanel;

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

  // From now on, the prompt stands in this panel whenever it is visible.
  void follow_scenario(PicturePanel* scenario);
  // Call it when the panels may have moved.
  void place_prompt();
  bool is_in_scenario() const { return prompt_row_->parentWidget() != this; }
  // A lecture hides the console until it is used.
  void set_wanted(bool is_wanted);
  // Whether the error of the current command is shown here.
  bool shows_errors() const { return !isHidden() || is_answering_; }

  QWidget* prompt_row() { return prompt_row_; }
  PromptLine* line() { return line_; }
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
  // Shows what the last command printed, if the panels do not.
  void show_answer();

 protected:
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;

 private:
  void lay_out();
  void fit();
  void run_line(const QString& line);
  void show_summary();
  void show_waiting();
  void move_prompt(bool to_scenario);
  void follow_console();
  void append_new();
  void restyle();

  Session* session_;
  ConsoleLog* log_;
  QWidget* prompt_row_;
  QBoxLayout* input_row_ = nullptr;
  QBoxLayout* status_row_ = nullptr;
  Label* prompt_;
  PromptLine* line_;
  Button* run_;
  ElidedLabel* summary_;
  Button* toggle_;
  QWidget* grip_;
  ElidedLabel* waiting_;
  Button* cancel_;
  PicturePanel* scenario_ = nullptr;
  bool is_wanted_ = true;
  bool is_answering_ = false;  // a typed command is running
  int dragged_height_ = 0;     // 0 until the user has resized the transcript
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
