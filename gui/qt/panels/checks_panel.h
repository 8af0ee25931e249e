// ChecksPanel lists the invariants with their status lights, and lets the user add one.
#pragma once

#include <QTableView>

#include "gui/qt/panels/checks_model.h"

namespace orrery::gui {

class ChecksPanel : public QTableView {
 public:
  ChecksPanel(Session* session, const Theme* theme, QWidget* parent);

 protected:
  void resizeEvent(QResizeEvent* event) override;

 private:
  void refresh();
  void open_row(const QModelIndex& index);

  Session* session_;
  const Theme* theme_;
  ChecksModel* model_;
  int measured_at_ = 0;  // the text size at which row heights were computed
};

}  // namespace orrery::gui
