// ConditionList shows the conditions of a lab's goal, each with a mark that says whether it holds at the cursor.
#pragma once

#include <vector>

#include <QVBoxLayout>
#include <QWidget>

#include "course/lab_progress.h"
#include "gui/qt/paint/theme.h"

namespace orrery::gui {

class ConditionList : public QWidget {
 public:
  ConditionList(const Theme* theme, QWidget* parent);

  void show_conditions(const std::vector<course::GoalCondition>& conditions);
  const std::vector<course::GoalCondition>& conditions() const { return shown_; }

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  const Theme* theme_;
  QVBoxLayout* column_;
  std::vector<course::GoalCondition> shown_;
  std::vector<QWidget*> rows_;  // one for each of shown_
};

}  // namespace orrery::gui
