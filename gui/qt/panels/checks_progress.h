// ChecksProgress checks the invariants of the steps that a long command has left unchecked, between the window's
// events, and says how many are left. It is hidden while there are none.
#pragma once

#include <QElapsedTimer>
#include <QTimer>

#include "gui/qt/controls/label.h"
#include "gui/qt/session/session.h"

namespace orrery::gui {

class ChecksProgress : public Label {
 public:
  ChecksProgress(Session* session, const Theme* theme, QWidget* parent);

 private:
  void restart();
  void check_slice();
  void show_progress();

  Session* session_;
  QTimer slice_;
  QElapsedTimer since_shown_;
};

}  // namespace orrery::gui
