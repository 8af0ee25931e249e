// InsideBar: "Look inside": one panel at a time in the stage's place, and the way to all of them.
//   used by: StoryPage    uses: button.h
#pragma once

#include <vector>

#include <QWidget>

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/controls/surface.h"
#include "gui/scene/views/quick_views.h"

namespace orrery::gui {

using scene::kInside;
using scene::kTrafficPanel;

class InsideBar : public Surface {
  Q_OBJECT

 public:
  InsideBar(const Theme* theme, QWidget* parent);

  // What there is to look into. `is_program`: the members are somebody's
  void show_for(bool is_program);
  // Marks the panel that is shown; empty = none.
  void show_chosen(const QString& panel);
  Button* button(std::size_t row) { return buttons_[row]; }

 Q_SIGNALS:
  void asked(const QString& panel);

 protected:
  QSize minimumSizeHint() const override { return {0, sizeHint().height()}; }

 private:
  void offer();
  void fit();

  Label* words_;
  std::vector<Button*> buttons_;
  bool is_program_ = false;
};

}  // namespace orrery::gui
