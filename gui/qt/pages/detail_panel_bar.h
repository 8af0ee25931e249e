// InsideBar is the "Look inside" bar. It shows one panel at a time in place of the cluster diagram, and links to the
// list of all panels.
#pragma once

#include <vector>

#include <QWidget>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/scene/views/view_shortcuts.h"

namespace orrery::gui {

using scene::kInside;
using scene::kTrafficPanel;

class InsideBar : public BackgroundWidget {
  Q_OBJECT

 public:
  InsideBar(const Theme* theme, QWidget* parent);

  // Offers the panels that apply. `is_program` means that the members are external programs.
  void show_for(bool is_program);
  // Marks the panel that is shown; empty = none.
  void show_chosen(const QString& panel);
  Button* button(std::size_t row) { return buttons_[row]; }

 Q_SIGNALS:
  void asked(const QString& panel);

 protected:
  QSize minimumSizeHint() const override { return {0, sizeHint().height()}; }

 private:
  void fit();

  Label* words_;
  std::vector<Button*> buttons_;
  bool is_program_ = false;
};

}  // namespace orrery::gui
