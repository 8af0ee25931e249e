// Provides a dialog in which the user can edit a console command before running it. The output of a query ("show
// members", "get hello") appears in the dialog, and other commands take effect in the window behind it.
#pragma once

#include <QDialog>
#include <QPlainTextEdit>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/panels/console_panel.h"

namespace orrery::gui {

class DraftDialog : public QDialog {
 public:
  DraftDialog(Session* session, const Theme* theme, QWidget* parent);

  // Sets where the dialog opens, so that the text that the command came from stays readable and clickable.
  void open_over(const QWidget* place) { place_ = place; }
  // Opens the dialog with the arguments between the command's name and its flags selected.
  void begin(const QString& words, const QString& line);
  CommandLine* line() { return line_; }
  Button* act() { return act_; }
  QString answer() const { return answer_->toPlainText(); }

 private:
  void send();
  void show_answer(const QString& words);
  void fit_line();
  void name_act();
  QString said(bool by_client) const;

  Session* session_;
  const QWidget* place_;
  Label* words_;
  CommandLine* line_;
  Button* act_;
  Label* trouble_;
  QPlainTextEdit* answer_;
  std::size_t stood_at_ = 0;  // before the line
  std::size_t heard_ = 0;     // the number of console lines at that time
};

}  // namespace orrery::gui
