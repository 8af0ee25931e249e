#include "gui/qt/controls/background_widget.h"

#include <algorithm>

#include <QEvent>

#include "gui/qt/controls/text_size.h"

namespace orrery::gui {

void paint_box(QPainter& painter, const QRectF& area, double corner, const QBrush& fill,
               const QPen& edge) {
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(edge);
  painter.setBrush(fill);
  painter.drawRoundedRect(area, corner, corner);
}

QRectF inside_of(const QWidget* widget, double by) {
  return QRectF(widget->rect()).adjusted(by, by, -by, -by);
}

void BackgroundWidget::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  const QColor fill = theme_->color(ground_.fill);
  if (ground_.corner == 0) return painter.fillRect(rect(), fill);
  const Qt::PenStyle line = ground_.edge == Color::None ? Qt::NoPen : ground_.line;
  paint_box(painter, inside_of(this, 0.5), ground_.corner, fill,
            QPen(theme_->color(ground_.edge), 1, line));
}

ScrollPage::ScrollPage(const Theme* theme, ContentBounds margins, QWidget* parent)
    : QScrollArea(parent),
      theme_(theme),
      page_(new QWidget(this)),
      column_(new QVBoxLayout(page_)),
      margins_(margins) {
  let_scroll(*this, page_);
}

int ScrollPage::side() const {
  constexpr int kLeastSide = 32;
  return std::max(kLeastSide, (viewport()->width() - whole(*theme_, margins_.widest)) / 2);
}

bool ScrollPage::fits_width(double width) const {
  return viewport()->width() - 2 * side() >= scaled(*theme_, width);
}

void ScrollPage::fit() {
  column_->setContentsMargins(side(), margins_.top, side(), margins_.bottom);
  QPalette colors = palette();
  colors.setColor(QPalette::Window, theme_->color(Color::Page));
  viewport()->setPalette(colors);
}

void ScrollPage::resizeEvent(QResizeEvent* event) {
  fit();
  QScrollArea::resizeEvent(event);
}

void ScrollPage::changeEvent(QEvent* event) {
  QScrollArea::changeEvent(event);
  if (event->type() == QEvent::PaletteChange) fit();
}

}  // namespace orrery::gui
