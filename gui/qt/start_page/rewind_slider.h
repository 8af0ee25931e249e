// RewindSlider is the start page's timeline: a slider with a labeled dot for each fault and election.
#pragma once

#include <vector>

#include <QSlider>

#include "gui/qt/paint/theme.h"

namespace orrery::gui {

class RewindSlider : public QSlider {
 public:
  struct Mark {
    int value = 0;
    QString label;
    bool is_fault = false;
  };

  RewindSlider(const Theme* theme, QWidget* parent);

  // requires: ordered by value
  void set_marks(std::vector<Mark> marks);
  QSize sizeHint() const override;
  QSize minimumSizeHint() const override { return sizeHint(); }

 protected:
  void paintEvent(QPaintEvent* event) override;
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;
  void wheelEvent(QWheelEvent* event) override;

 private:
  QLineF track() const;
  QPointF place_of(int value) const;
  void paint_marks(QPainter& painter) const;

  const Theme* theme_;
  std::vector<Mark> marks_;
};

}  // namespace orrery::gui
