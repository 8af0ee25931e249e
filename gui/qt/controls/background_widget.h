// BackgroundWidget is a widget with its own background, plain or as a card. This file also has a scrolling page with
// side margins.
#pragma once

#include <QPainter>
#include <QScrollArea>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/paint/theme.h"

namespace orrery::gui {

// Paints a rounded box. The painter's pen and brush stay changed, and antialiasing stays on.
void paint_box(QPainter& painter, const QRectF& area, double corner, const QBrush& fill,
               const QPen& edge = Qt::NoPen);
// The widget's rectangle, inset by half a pen width so that an outline is not clipped.
QRectF inside_of(const QWidget* widget, double by);

struct Ground {
  Color fill = Color::Card;
  Color edge = Color::None;
  double corner = 0;  // 0 = fills the widget, without a border
  Qt::PenStyle line = Qt::SolidLine;
};

inline constexpr Ground kBoard{.edge = Color::Line, .corner = 10};

class BackgroundWidget : public QWidget {
 public:
  BackgroundWidget(const Theme* theme, Ground ground, QWidget* parent)
      : QWidget(parent), theme_(theme), ground_(ground) {}

 protected:
  void paintEvent(QPaintEvent* event) override;

  const Theme* theme_;

 private:
  Ground ground_;
};

class ScrollPage : public QScrollArea {
 protected:
  // The content width, and the margins above and below.
  // units: pixels
  struct ContentBounds {
    double widest = 0;
    int top = 0;
    int bottom = 0;
  };

  ScrollPage(const Theme* theme, ContentBounds margins, QWidget* parent);

  // Adapts to the window's size and the theme.
  virtual void fit();
  // Whether the content is at least this wide.
  // units: pixels at 100% text size
  bool fits_width(double width) const;
  void resizeEvent(QResizeEvent* event) override;
  void changeEvent(QEvent* event) override;

  const Theme* theme_;
  QWidget* page_;
  QVBoxLayout* column_;

 private:
  int side() const;

  ContentBounds margins_;
};

}  // namespace orrery::gui
