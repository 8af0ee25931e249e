// NextStepsPanel lists the actions that are currently enabled. Enter or a double click performs one, and a single
// click only selects it.
#pragma once

#include <QLineEdit>
#include <QWidget>

#include "gui/qt/panels/next_steps_model.h"
#include "gui/qt/panels/row_style.h"

namespace orrery::gui {

class NextStepsPanel : public QWidget {
 public:
  NextStepsPanel(Session* session, const Theme* theme, QWidget* parent);

  // Handles a digit key. Returns false if there is no such row.
  bool choose_numbered(int number);
  // The command that Enter would run, or empty if no enabled action is selected.
  QString chosen_command() const;
  const NextRow* chosen() const;
  QTreeView* view() { return view_; }
  NextStepsModel* model() { return model_; }
  QLineEdit* filter() { return filter_; }

 private:
  void connect_all();
  void refresh();
  void fit_columns();
  void perform(const QModelIndex& index);
  void apply_filter();

  Session* session_;
  const Theme* theme_;
  RowTree* view_;
  QLineEdit* filter_;
  NextStepsModel* model_;
  bool is_filtered_ = false;
  QStringList open_;  // titles of folded groups that the reader has opened
};

}  // namespace orrery::gui
