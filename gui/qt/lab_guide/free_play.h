// FreePlay: what to begin with where no lab is open: the guide's column holds it until something is chosen.
//   used by: Guide    uses: action_buttons.h
#pragma once

#include "gui/qt/lab_guide/action_buttons.h"

namespace orrery::gui {

class FreePlay : public QWidget {
 public:
  FreePlay(Session* session, const Theme* theme, QWidget* parent);

  const ActionButtons& operations() const { return *operations_; }

 private:
  ActionButtons* operations_;
};

}  // namespace orrery::gui
