#include "gui/qt/dock/dock_area.h"

#include <algorithm>

#include <QApplication>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QScreen>

#include "gui/qt/controls/paint_helpers.h"
#include "gui/qt/controls/surface.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

constexpr double kGap = 12;
constexpr double kLeastWidth = 150;
constexpr double kLeastHeight = 110;
constexpr double kGlanceHeight = 92;  // of a panel without a head
constexpr double kEdge = 0.25;        // of a card: let go there, a panel stands beside it
constexpr QSize kWindowSize(560, 420);

// Over the cards, never in the way of the mouse.
class DropMark : public QWidget {
 public:
  DropMark(const Theme* theme, QWidget* parent) : QWidget(parent), theme_(theme) {
    setAttribute(Qt::WA_TransparentForMouseEvents);
    hide();
  }

 protected:
  void paintEvent(QPaintEvent*) override {
    QPainter painter(this);
    QColor fill = theme_->color(Color::Accent);
    fill.setAlphaF(0.18F);
    paint_box(painter, inside_of(this, 1), 10, fill, QPen(theme_->color(Color::Accent), 2));
  }

 private:
  const Theme* theme_;
};

// A window that was left on a screen that is gone comes to one that is there.
QRect on_a_screen(QRect place) {
  const QScreen* screen = QGuiApplication::screenAt(place.center());
  if (screen != nullptr) return place;
  const QRect room = QGuiApplication::primaryScreen()->availableGeometry();
  place.setSize(place.size().boundedTo(room.size()));
  place.moveCenter(room.center());
  return place;
}

}  // namespace

DockArea::DockArea(const Theme* theme, QWidget* parent)
    : QWidget(parent), theme_(theme), mark_(new DropMark(theme, this)) {
  setMouseTracking(true);
  on_events(this, {QEvent::Resize}, [this] { show_cards(); });
}

void DockArea::add(const QString& name, const PanelFace& face) {
  faces_[name] = face;
  face.widget->setParent(this);
  face.widget->hide();
  make_bars_thin(*face.widget);
}

void DockArea::set_note(const QString& name, const QString& note) {
  PanelFace& face = faces_.at(name);
  if (face.note == note) return;
  face.note = note;
  PanelStack* card = card_of(name);
  if (card == nullptr || card->front() != name) return;
  const Area* stack = find_stack(plan_.root, name);
  card->show_stack(stack != nullptr ? *stack : stack_of({name}), faces_);
}

QRect DockArea::room() const {
  return rect().adjusted(gap(), gap(), -gap(), -gap());
}

int DockArea::gap() const {
  return whole(*theme_, kGap);
}

Least DockArea::least() const {
  return [this](const Area& stack) {
    const bool is_glance = stack.panels.size() == 1 && faces_.at(stack.front).has_no_head;
    return QSize(whole(*theme_, kLeastWidth),
                 whole(*theme_, is_glance ? kGlanceHeight : kLeastHeight));
  };
}

PanelStack* DockArea::card_of(const QString& name) const {
  const auto window = windows_.find(name);
  if (plan_.windows.contains(name) && window != windows_.end()) return window->second;
  for (std::size_t i = 0; i < used_; ++i) {
    if (cards_[i]->panels().contains(name)) return cards_[i];
  }
  return nullptr;
}

void DockArea::set_plan(DockLayout plan) {
  plan_ = std::move(plan);
  follow_plan();
}

DockLayout DockArea::plan() const {
  DockLayout out = plan_;
  for (auto& [name, place] : out.windows) {
    const auto window = windows_.find(name);
    if (window != windows_.end()) place = window->second->geometry();
  }
  return out;
}

// -- the cards follow the plan

void DockArea::follow_plan() {
  const QPointer<QWidget> focus = QApplication::focusWidget();
  setUpdatesEnabled(false);
  put_away();
  show_cards();
  show_windows();
  setUpdatesEnabled(true);
  update();
  // To be moved costs a panel the keyboard.
  if (focus != nullptr && focus->isVisible() && !focus->hasFocus()) focus->setFocus();
}

void DockArea::put_away() {
  for (const auto& [name, face] : faces_) {
    if (face.widget == nullptr || plan_.windows.contains(name)) continue;
    if (find_stack(plan_.root, name) != nullptr) continue;
    face.widget->hide();
    face.widget->setParent(this);
  }
  for (const auto& [name, window] : windows_) {
    if (!plan_.windows.contains(name)) window->hide();
  }
}

void DockArea::show_cards() {
  const DockGeometry geometry = lay_out_plan(plan_.root, room(), gap(), least());
  seams_ = geometry.seams;
  used_ = geometry.stacks.front().stack->panels.isEmpty() ? 0 : geometry.stacks.size();
  while (cards_.size() < used_) cards_.push_back(make_card(this));
  for (std::size_t i = 0; i < cards_.size(); ++i) {
    if (i < used_) {
      cards_[i]->setGeometry(geometry.stacks[i].at);
      cards_[i]->show_stack(*geometry.stacks[i].stack, faces_);
    }
    cards_[i]->setVisible(i < used_);
  }
}

void DockArea::show_windows() {
  for (const auto& [name, place] : plan_.windows) {
    PanelStack*& window = windows_[name];
    if (window == nullptr) {
      window = make_card(this);
      window->setWindowFlags(Qt::Tool);
    }
    if (window->isHidden()) window->setGeometry(on_a_screen(place));
    window->show_stack(stack_of({name}), faces_);
    window->setVisible(isVisible());
  }
}

PanelStack* DockArea::make_card(QWidget* parent) {
  auto* card = new PanelStack(theme_, parent);
  connect(card, &PanelStack::chosen, this, &DockArea::raise_panel);
  connect(card, &PanelStack::closed, this, &DockArea::close_panel);
  connect(card, &PanelStack::pinned, this, &DockArea::turn_pin);
  connect(card, &PanelStack::menu_wanted, this, &DockArea::show_menu);
  connect(card, &PanelStack::dragged, this, &DockArea::drag_over);
  connect(card, &PanelStack::dropped, this, &DockArea::drop);
  return card;
}

// -- acts

void DockArea::raise_panel(const QString& name) {
  if (plan_.windows.contains(name)) {
    if (windows_.contains(name)) windows_.at(name)->raise();
    return;
  }
  bring(plan_, name, host_);
  follow_plan();
}

void DockArea::close_panel(const QString& name) {
  if (plan_.windows.contains(name)) plan_ = plan();
  take_out(plan_, name);
  follow_plan();
}

void DockArea::turn_pin(const QString& name) {
  if (plan_.windows.erase(name) > 0) {
    bring(plan_, name, host_);
  } else {
    const PanelStack* card = card_of(name);
    const QSize size = card == nullptr ? kWindowSize : card->size().expandedTo(kWindowSize / 2);
    const QPoint corner = card == nullptr ? mapToGlobal(QPoint()) : card->mapToGlobal(QPoint());
    float_away(plan_, name, QRect(corner + QPoint(gap(), gap()), size));
  }
  follow_plan();
}

void DockArea::move_panel(const QString& name, const Spot& spot) {
  put(plan_, name, spot);
  follow_plan();
}

// All that the mouse can do, for who has none.
void DockArea::show_menu(const QString& panel, QPoint place) {
  auto* menu = new_popup(this);
  menu->addSection(faces_.at(panel).title);
  const bool floats = plan_.windows.contains(panel);
  menu->addAction(floats ? phrase("Back into the window") : phrase("Into a window of its own"),
                  this, [this, panel] { turn_pin(panel); });
  menu->addAction(phrase("Close"), this, [this, panel] { close_panel(panel); });
  const Area* stack = find_stack(plan_.root, panel);
  if (stack != nullptr && stack->panels.size() > 1) {
    const auto beside = [&](const QString& words, Side side) {
      menu->addAction(words, this,
                      [this, panel, side] { move_panel(panel, {.panel = panel, .side = side}); });
    };
    menu->addSeparator();
    beside(phrase("Out of the stack, to the left"), Side::Left);
    beside(phrase("Out of the stack, to the right"), Side::Right);
    beside(phrase("Out of the stack, above"), Side::Above);
    beside(phrase("Out of the stack, below"), Side::Below);
  }
  menu->addSeparator();
  QMenu* others = menu->addMenu(phrase("Another panel here"));
  for (const auto& [name, face] : faces_) {
    if (stack == nullptr || stack->panels.contains(name)) continue;
    others->addAction(face.title, this,
                      [this, panel, other = name] { move_panel(other, {.panel = panel}); });
  }
  others->setEnabled(!others->isEmpty());
  menu->popup(place);
}

// -- to drag a panel

std::optional<Spot> DockArea::spot_at(QPoint place) const {
  for (std::size_t i = 0; i < used_; ++i) {
    const QRect at = cards_[i]->geometry();
    if (!at.contains(place)) continue;
    const PanelStack& card = *cards_[i];
    const QPoint inside = place - at.topLeft();
    const QString tab = card.tab_at(inside);
    if (inside.y() < card.head_height()) {
      if (tab.isEmpty()) return Spot{.panel = card.panels().back()};
      const bool is_first_half = inside.x() < card.tab(tab)->geometry().center().x();
      return Spot{.panel = tab, .side = is_first_half ? Side::Before : Side::Behind};
    }
    const double x = static_cast<double>(inside.x()) / at.width();
    const double y = static_cast<double>(inside.y()) / at.height();
    const double nearest = std::min({x, 1 - x, y, 1 - y});
    if (nearest > kEdge) return Spot{.panel = card.front()};
    const Side side = nearest == x       ? Side::Left
                      : nearest == 1 - x ? Side::Right
                      : nearest == y     ? Side::Above
                                         : Side::Below;
    return Spot{.panel = card.front(), .side = side};
  }
  return std::nullopt;
}

QRect DockArea::mark_of(const Spot& spot) const {
  QRect at = card_of(spot.panel)->geometry();
  switch (spot.side) {
    case Side::Behind:
    case Side::Before: break;
    case Side::Left: at.setWidth(at.width() / 2); break;
    case Side::Right: at.setLeft(at.left() + at.width() / 2); break;
    case Side::Above: at.setHeight(at.height() / 2); break;
    case Side::Below: at.setTop(at.top() + at.height() / 2); break;
  }
  return at;
}

void DockArea::drag_over(const QString&, QPoint place) {
  const std::optional<Spot> spot = spot_at(mapFromGlobal(place));
  mark_->setVisible(spot.has_value());
  if (!spot) return;
  mark_->setGeometry(mark_of(*spot));
  mark_->raise();
}

void DockArea::drop(const QString& panel, QPoint place) {
  mark_->hide();
  const QPoint here = mapFromGlobal(place);
  if (const std::optional<Spot> spot = spot_at(here)) return move_panel(panel, *spot);
  // Between two cards nothing was meant.
  if (rect().contains(here)) return;
  const QRect window(place - QPoint(60, gap()), kWindowSize);
  if (plan_.windows.contains(panel)) return windows_.at(panel)->move(window.topLeft());
  float_away(plan_, panel, window);
  follow_plan();
}

// -- to drag a seam

const Seam* DockArea::seam_at(QPoint place) const {
  const auto found =
      std::ranges::find_if(seams_, [&](const Seam& seam) { return seam.at.contains(place); });
  return found == seams_.end() ? nullptr : &*found;
}

void DockArea::mousePressEvent(QMouseEvent* event) {
  const Seam* seam = seam_at(event->pos());
  if (seam == nullptr || event->button() != Qt::LeftButton) return;
  dragged_ = *seam;
  dragged_from_ = event->pos();
  before_drag_ = plan_.root;
}

void DockArea::mouseMoveEvent(QMouseEvent* event) {
  if (!dragged_) {
    const Seam* seam = seam_at(event->pos());
    if (seam == nullptr) return unsetCursor();
    return setCursor(seam->is_upright ? Qt::SplitHCursor : Qt::SplitVCursor);
  }
  const QPoint way = event->pos() - dragged_from_;
  plan_.root = before_drag_;
  move_seam(plan_.root, *dragged_, dragged_->is_upright ? way.x() : way.y(), room(), gap(),
            least());
  show_cards();
}

void DockArea::mouseReleaseEvent(QMouseEvent*) {
  dragged_.reset();
}

// -- the widget

void DockArea::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.fillRect(rect(), theme_->color(Color::Page));
  if (used_ > 0) return;
  paint_text(painter, *theme_, Face::Body, Color::Muted, room(),
             static_cast<int>(Qt::AlignCenter) | Qt::TextWordWrap,
             phrase("All panels are closed. The menu View opens them: Panels, or Layouts of "
                    "Engine for all at once."));
}

void DockArea::showEvent(QShowEvent* event) {
  show_windows();
  QWidget::showEvent(event);
}

// Nobody looks at the windows of a view that is left.
void DockArea::hideEvent(QHideEvent* event) {
  plan_ = plan();
  for (const auto& [name, window] : windows_) window->hide();
  QWidget::hideEvent(event);
}

void DockArea::changeEvent(QEvent* event) {
  QWidget::changeEvent(event);
  if (event->type() == QEvent::PaletteChange && !faces_.empty()) follow_plan();
}

}  // namespace orrery::gui
