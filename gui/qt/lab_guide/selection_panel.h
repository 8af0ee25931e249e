// SelectionPanel offers one-click actions for the selected item. It is as tall as its contents, and hidden when
// empty.
#pragma once

#include "gui/qt/panels/picture_panel.h"

namespace orrery::gui {

class SelectionPanel : public PicturePanel {
  Q_OBJECT

 public:
  SelectionPanel(Session* session, const Theme* theme, QWidget* parent);

  bool is_empty() const { return is_empty_; }
  // A suppressed panel is empty, whatever is selected.
  void set_suppressed(bool is_suppressed);
  // Acts as a click on the row. Returns false if there is no such row.
  bool act_on(int row) override;

 Q_SIGNALS:
  // Emitted when the panel becomes empty or non-empty.
  void changed();

 protected:
  void mousePressEvent(QMouseEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;

 private:
  void mark();
  void fit();

  bool posted_ = false;
  bool is_empty_ = true;
  bool is_suppressed_ = false;
};

}  // namespace orrery::gui
