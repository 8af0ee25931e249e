#include "gui/qt/pages/ui_tour.h"

#include <algorithm>

#include <QApplication>
#include <QKeyEvent>
#include <QPainter>
#include <QVBoxLayout>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

constexpr int kCardWidth = 340;

}  // namespace

UiTour::UiTour(const Theme* theme, QWidget* window)
    : QWidget(window),
      theme_(theme),
      card_(new QWidget(this)),
      text_label_(new WrappedLabel(theme, Face::Body, Color::Text, card_)),
      hint_(new Label(theme, Face::Label, Color::Muted, card_)) {
  auto* column = new QVBoxLayout(card_);
  column->setContentsMargins(16, 12, 16, 12);
  column->addWidget(text_label_);
  column->addWidget(hint_);
  card_->setAutoFillBackground(true);
  setFocusPolicy(Qt::StrongFocus);
  window->installEventFilter(this);
  hide();
}

void UiTour::begin(std::vector<ScreenPart> parts) {
  // A part that is covered by its own children still counts as visible.
  std::erase_if(parts, [](const ScreenPart& part) {
    return part.widget == nullptr || part.description.isEmpty() || !part.widget->isVisible() ||
           part.widget->size().isEmpty();
  });
  parts_ = std::move(parts);
  at_ = 0;
  if (parts_.empty()) return end();
  if (!isVisible()) focus_before_ = QApplication::focusWidget();
  setGeometry(parentWidget()->rect());
  show();
  raise();
  setFocus();
  show_part();
}

QRect UiTour::frame() const {
  const QWidget* part = parts_[at_].widget;
  if (part == nullptr) return {};
  return QRect(part->mapTo(parentWidget(), QPoint()), part->size()).intersected(rect());
}

void UiTour::show_part() {
  text_label_->setText(parts_[at_].description);
  setAccessibleName(parts_[at_].description);
  hint_->setText(at_ + 1 < parts_.size()
                     ? phrase("%1 of %2. Enter continues, Escape ends the tour.")
                           .arg(at_ + 1)
                           .arg(parts_.size())
                     : phrase("Escape or Enter ends the tour."));
  // As tall as its text needs at this width.
  const int wide = std::min(whole(*theme_, kCardWidth), width() - 16);
  card_->layout()->invalidate();
  card_->setFixedSize(wide, card_->layout()->heightForWidth(wide));
  // Next to the part if possible, otherwise on top of it, and never clipped.
  const QRect around = frame();
  QPoint place(around.right() + 12, around.top() + 12);
  if (place.x() + card_->width() > width()) place.setX(around.left() - card_->width() - 12);
  if (place.x() < 0) place.setX(std::max(8, around.center().x() - card_->width() / 2));
  place.setY(std::clamp(place.y(), 8, std::max(8, height() - card_->height() - 8)));
  card_->move(place);
  update();
}

void UiTour::go_on() {
  if (at_ + 1 >= parts_.size()) return end();
  ++at_;
  show_part();
}

void UiTour::end() {
  if (!isVisible()) return;
  hide();
  if (focus_before_ != nullptr) focus_before_->setFocus();
  focus_before_ = nullptr;
}

void UiTour::paintEvent(QPaintEvent*) {
  if (parts_.empty()) return;
  QPainter painter(this);
  paint_box(painter, frame().adjusted(2, 2, -3, -3), 8, Qt::NoBrush,
            QPen(theme_->color(Color::Accent), 4));
  painter.setPen(QPen(theme_->color(Color::Accent), 2));
  painter.drawRect(card_->geometry().adjusted(-2, -2, 1, 1));
}

void UiTour::keyPressEvent(QKeyEvent* event) {
  if (event->key() == Qt::Key_Escape) return end();
  go_on();
}

void UiTour::mousePressEvent(QMouseEvent*) {
  go_on();
}

bool UiTour::eventFilter(QObject*, QEvent* event) {
  if (event->type() == QEvent::Resize) end();
  return false;
}

}  // namespace orrery::gui
