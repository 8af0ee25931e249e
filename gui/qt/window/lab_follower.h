// LabFollower shows the layout and the panel that a part of a lab is about, and gives its questions the focus.
#pragma once

#include "gui/qt/window/window_part.h"

namespace orrery::gui {

class LabFollower : public WindowPart {
 public:
  explicit LabFollower(const WindowContext& context);

 private:
  void connect_guide();
  void show_layout(const QString& name, const QString& panel);
  void feature_panel(const QString& panel);
  void follow_question();

  bool was_asking_ = false;  // a question had the focus
};

}  // namespace orrery::gui
