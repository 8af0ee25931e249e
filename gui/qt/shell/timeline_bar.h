// The TimelineBar holds the list of branches, the line of main events along which the user drags the cursor, and the
// cursor's step and time.
#pragma once

#include "gui/qt/controls/button.h"
#include "gui/qt/controls/label.h"
#include "gui/qt/panels/picture_panel.h"

namespace orrery::gui {

class LandmarksPanel : public PicturePanel {
 public:
  LandmarksPanel(Session* session, const Theme* theme, QWidget* parent);

 protected:
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void mouseReleaseEvent(QMouseEvent* event) override;
  void leaveEvent(QEvent* event) override;

 private:
  std::size_t position_under(QMouseEvent* event);

  bool dragging_ = false;
};

class TimelineBar : public BackgroundWidget {
  Q_OBJECT

 public:
  TimelineBar(Session* session, const Theme* theme, QWidget* parent);

  LandmarksPanel* landmarks() { return landmarks_; }
  // Opens the list of branches and marks.
  Button* branches() { return branches_; }

 Q_SIGNALS:
  void comparison_requested(const QString& branch);

 private:
  void refresh();
  void show_branches();

  Session* session_;
  Button* branches_;
  LandmarksPanel* landmarks_;
  Label* cursor_;
};

}  // namespace orrery::gui
