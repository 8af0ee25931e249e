// LandmarksPanel shows a branch's main events on a line along which the user drags the cursor. Dragging it upward
// opens the message sequence diagram. Clicking another branch compares the two instead of switching to it.
#pragma once

#include "gui/qt/panels/picture_panel.h"

namespace orrery::gui {

class LandmarksPanel : public PicturePanel {
  Q_OBJECT

 public:
  LandmarksPanel(Session* session, const Theme* theme, QWidget* parent);

  // Hides the labels to save space.
  void set_slim(bool is_slim);
  // units: pixels at 100 %
  void set_height(double height);

 Q_SIGNALS:
  void drawn_up();
  void branch_chosen(const QString& name);

 protected:
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void mouseReleaseEvent(QMouseEvent* event) override;
  void wheelEvent(QWheelEvent* event) override;

 private:
  static constexpr double kFullHeight = 88;

  std::size_t position_under(QMouseEvent* event);
  void fit();

  bool dragging_ = false;
  double height_ = kFullHeight;
};

}  // namespace orrery::gui
