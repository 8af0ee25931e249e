// Toggle is a labeled on/off switch, such as "If n1 crashed now".
#pragma once

#include "gui/qt/controls/button.h"

namespace orrery::gui {

class Toggle : public Pressable {
 public:
  Toggle(const Theme* theme, QWidget* parent);

  void set_words(const QString& words);
  QSize sizeHint() const override;
  QSize minimumSizeHint() const override { return sizeHint(); }

 protected:
  void paintEvent(QPaintEvent* event) override;
};

}  // namespace orrery::gui
