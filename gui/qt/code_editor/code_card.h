// CodeCard shows a lab's programming task: the student's file, a copy of the starter code, and its graded points.
// Grading compiles and runs untrusted code, so it happens in a separate process and the debugger stays responsive.
#pragma once

#include <QProcess>
#include <QStringList>
#include <QVBoxLayout>
#include <QWidget>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"

namespace orrery::gui {

// The starter files in the lab's folder, such as "vote.cc".
QStringList files_to_write(const QString& lab_folder);

class CodeCard : public BackgroundWidget {
  Q_OBJECT

 public:
  // `name`: "vote.cc"
  CodeCard(const Theme* theme, QString lab_folder, const QString& name, QWidget* parent);
  ~CodeCard() override;

  // The student's copy, created on first use. Empty if it cannot be created, and the card then says why.
  QString file();
  QString state() const { return state_->text(); }
  const QStringList& reasons() const { return reasons_; }
  Button* check_button() { return check_; }
  // Opens the built-in editor next to the task.
  void edit();
  const std::vector<Button*>& watch_buttons() const { return watch_; }
  bool is_checking() const { return process_.state() != QProcess::NotRunning; }
  // Overrides the grader program, which by default is next to this executable.
  void set_program(const QString& program) { program_ = program; }

 Q_SIGNALS:
  // The run that shows a lost point.
  void replay_requested(const QString& run);

 private:
  void check();
  void on_end();
  void show_grade(const QByteArray& json);
  void add_reason(const QString& reason, const QString& run, const QString& see);
  void clear_reasons();

  QString lab_;
  QString name_;
  QString program_;
  QProcess process_;
  Label* title_;
  Label* points_;
  Label* place_;
  Label* state_;
  QVBoxLayout* lost_;
  std::vector<QWidget*> shown_;
  QStringList reasons_;
  std::vector<Button*> watch_;
  Button* open_;
  Button* edit_;
  Button* check_;
};

}  // namespace orrery::gui
