// GettingStartedHints suggests first actions when no lab is open. It fills the guide's column until something is selected.
#pragma once

#include "gui/qt/lab_guide/action_buttons.h"

namespace orrery::gui {

class GettingStartedHints : public QWidget {
 public:
  GettingStartedHints(Session* session, const Theme* theme, QWidget* parent);

  const ActionButtons& operations() const { return *operations_; }

 private:
  ActionButtons* operations_;
};

}  // namespace orrery::gui
