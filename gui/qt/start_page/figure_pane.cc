#include "gui/qt/start_page/figure_pane.h"

#include <algorithm>

#include <QMouseEvent>

#include "gui/qt/controls/paint_helpers.h"
#include "gui/qt/paint/painter.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/start_page/cards.h"
#include "gui/scene/base/animation.h"

namespace orrery::gui {
namespace {

// Lies over a member of the picture, and paints only a ring when it is hovered or has the focus.
class MemberButton : public Card {
 public:
  using Card::Card;

 protected:
  void paintEvent(QPaintEvent*) override {
    if (!is_marked()) return;
    QPainter painter(this);
    paint_circle(painter, QRectF(rect()).center(), width() / 2.0 - 1.5, Qt::NoBrush,
                 QPen(theme_->color(Color::Accent), 2.5));
  }
};

// A member's circle comes before the smaller items that refer to it, such as its votes.
const scene::Item* circle_of(const Picture& picture, std::uint32_t member) {
  const auto found = std::ranges::find_if(picture.items, [&](const scene::Item& item) {
    return item.ref.kind == Ref::Kind::Member && item.ref.member == member &&
           item.name.starts_with("n" + std::to_string(member) + ",");
  });
  return found == picture.items.end() ? nullptr : &*found;
}

}  // namespace

FigurePaneView::FigurePaneView(const Theme* theme, QWidget* parent)
    : QWidget(parent), theme_(theme) {
  setMouseTracking(true);
  motion_.setStartValue(0.0);
  motion_.setEndValue(1.0);
  motion_.setDuration(scene::kMotionMillis);
  connect(&motion_, &QVariantAnimation::valueChanged, this, [this] { update(); });
}

void FigurePaneView::show_picture(Picture picture, bool moves) {
  before_ = std::exchange(picture_, std::move(picture));
  motion_.stop();
  if (moves && before_.size == picture_.size) motion_.start();
  place_members();
  update();
}

void FigurePaneView::place_members() {
  for (const auto& [number, button] : members_) {
    if (circle_of(picture_, number) == nullptr) button->hide();
  }
  for (std::uint32_t number = 1; const scene::Item* item = circle_of(picture_, number); ++number) {
    QAbstractButton*& button = members_[number];
    if (button == nullptr) {
      button = new MemberButton(theme_, this);
      connect(button, &QAbstractButton::clicked, this, [this, number] { click_member(number); });
    }
    button->show();
    button->setGeometry(q(item->area).toAlignedRect().adjusted(-6, -6, 6, 6));
    button->setAccessibleName(q(item->name));
  }
}

// The item is copied, because the receiver replaces the picture.
void FigurePaneView::click_member(std::uint32_t number) {
  if (const scene::Item* item = circle_of(picture_, number))
    Q_EMIT item_clicked(scene::Item(*item));
}

void FigurePaneView::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  const bool is_moving = motion_.state() == QAbstractAnimation::Running;
  paint(painter,
        is_moving ? scene::between(before_, picture_, motion_.currentValue().toDouble()) : picture_,
        *theme_, rect());
}

void FigurePaneView::mouseMoveEvent(QMouseEvent* event) {
  const int at = picture_.item_at(plain(event->position()));
  setCursor(at < 0 ? Qt::ArrowCursor : Qt::PointingHandCursor);
}

void FigurePaneView::mouseReleaseEvent(QMouseEvent* event) {
  const int at = picture_.item_at(plain(event->position()));
  if (at < 0 || event->button() != Qt::LeftButton) return;
  Q_EMIT item_clicked(scene::Item(picture_.items[static_cast<std::size_t>(at)]));
}

}  // namespace orrery::gui
