// LandmarksPanel: the landmarks of a branch, along which the cursor is dragged to any time.
//   used by: StoryPage    uses: landmarks.h, PicturePanel
//   ideas:   drawn up it asks for more: every message over time. A click on another branch doesn't go there, but asks
//            where the two part.
#pragma once

#include "gui/qt/panels/picture_panel.h"

namespace orrery::gui {

class LandmarksPanel : public PicturePanel {
  Q_OBJECT

 public:
  LandmarksPanel(Session* session, const Theme* theme, QWidget* parent);

  // Marks without words, where there is little room.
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
  std::size_t position_under(QMouseEvent* event);
  void fit();

  bool dragging_ = false;
  double height_;
};

}  // namespace orrery::gui
