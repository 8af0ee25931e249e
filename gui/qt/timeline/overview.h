// Overview shows a whole branch as a thin strip with its activity over time and the interval being viewed. Clicking
// or dragging moves the cursor.
#pragma once

#include <QWidget>

#include "gui/qt/session/session.h"
#include "gui/scene/timeline/overview_picture.h"

namespace orrery::gui {

class Overview : public QWidget {
 public:
  Overview(Session* session, const Theme* theme, QWidget* parent);

  void show_stretch(StepRange seen);

 protected:
  void paintEvent(QPaintEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void mouseReleaseEvent(QMouseEvent* event) override;

 private:
  std::size_t position_at(double x) const;
  // The branch's length, at least 1.
  std::size_t length() const;

  Session* session_;
  const Theme* theme_;
  StepRange seen_;
};

}  // namespace orrery::gui
