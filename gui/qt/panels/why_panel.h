// WhyPanel shows the answer to "Why?" : an explanation, the steps that caused it, and what
// would have happened otherwise. Clicking a cause moves the cursor there and keeps the answer. Moving anywhere else
// asks the question again for that step.
#pragma once

#include <vector>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/session/session.h"
#include "sim/narration/why/why.h"

class QVBoxLayout;

namespace orrery::gui {

// A cause in the list: its number, its step, its sentence.
class CauseRow : public Pressable {
 public:
  CauseRow(const Theme* theme, std::size_t number, const narration::Cause& cause, bool is_now,
           QWidget* parent);

  void set_here(bool is_here);

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  QString number_;
  bool is_here_ = false;
};

class WhyPanel : public QWidget {
  Q_OBJECT

 public:
  WhyPanel(Session* session, const Theme* theme, QWidget* parent);

  const narration::Answer& answer() const { return answer_; }
  const std::vector<CauseRow*>& causes() const { return causes_; }
  const std::vector<Button*>& what_if() const { return what_if_; }

 Q_SIGNALS:
  // The conditions that decided the step, by their names in the code.
  void conditions_requested();
  // The answer has changed, appeared or disappeared.
  void changed();

 protected:
  void showEvent(QShowEvent* event) override;
  void hideEvent(QHideEvent* event) override;

 private:
  void ask();
  void follow();
  void show_answer();
  void mark_here();

  Session* session_;
  const Theme* theme_;
  narration::Answer answer_;
  std::uint64_t run_ = 0;  // the run and branch that the question was asked in
  sim::BranchId branch_ = 0;
  Label* text_;
  Label* what_if_title_;
  QVBoxLayout* list_;
  QVBoxLayout* others_;
  std::vector<CauseRow*> causes_;
  std::vector<Button*> what_if_;
};

}  // namespace orrery::gui
