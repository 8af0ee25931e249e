#include "gui/qt/dock/dock_area.h"

#include <algorithm>
#include <utility>

#include <QApplication>
#include <QMenu>
#include <QMouseEvent>
#include <QPainter>
#include <QScreen>

#include "gui/qt/controls/background_widget.h"
#include "gui/qt/controls/paint_helpers.h"
#include "gui/qt/controls/text_size.h"
#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {
namespace {

constexpr double kGap = 8;
constexpr double kLeastWidth = 150;
constexpr double kLeastPinnedWidth = 290;
constexpr double kLeastHeight = 84;
constexpr double kSidebarRatio = 0.36;  // its width relative to the views beside it
constexpr double kEdge = 0.25;          // share of a card's size in which a drop splits it
constexpr QSize kWindowSize(560, 420);

// The row or column that the splitter divides.
const Area& divided_area(const Area& root, const Splitter& seam) {
  const Area* out = &root;
  for (const int part : seam.way) out = &out->parts[static_cast<std::size_t>(part)];
  return *out;
}

// Shows where a dragged panel would go.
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

// Moves a window whose screen has been disconnected to the primary screen.
QRect on_a_screen(QRect place) {
  const QScreen* screen = QGuiApplication::screenAt(place.center());
  if (screen != nullptr) return place;
  const QRect screen_bounds = QGuiApplication::primaryScreen()->availableGeometry();
  place.setSize(place.size().boundedTo(screen_bounds.size()));
  place.moveCenter(screen_bounds.center());
  return place;
}

Side side_at_distance(double nearest, double x, double y) {
  if (nearest == x) return Side::Left;
  if (nearest == 1 - x) return Side::Right;
  if (nearest == y) return Side::Above;
  return Side::Below;
}

// Returns where a panel lands if it is dropped at `inside`, in the card's coordinates.
Spot spot_in_card(const PanelStack& card, QPoint inside) {
  const QString tab = card.tab_at(inside);
  if (inside.y() < card.head_height()) {
    if (tab.isEmpty()) return Spot{.panel = card.panels().back()};
    const bool is_first_half = inside.x() < card.tab(tab)->geometry().center().x();
    return Spot{.panel = tab, .side = is_first_half ? Side::Before : Side::Behind};
  }
  const double x = static_cast<double>(inside.x()) / card.width();
  const double y = static_cast<double>(inside.y()) / card.height();
  const double nearest = std::min({x, 1 - x, y, 1 - y});
  if (nearest > kEdge) return Spot{.panel = card.front()};
  const Side side = side_at_distance(nearest, x, y);
  return Spot{.panel = card.front(), .side = side};
}

}  // namespace

DockArea::DockArea(const Theme* theme, QWidget* parent)
    : QWidget(parent),
      theme_(theme),

      mark_(new DropMark(theme, this)) {
  setMouseTracking(true);
  on_events(this, {QEvent::Resize}, [this] { show_cards(); });
}

void DockArea::add(const QString& name, const PanelFace& face) {
  faces_[name] = face;
  face.widget->setParent(this);
  face.widget->hide();
  make_bars_thin(*face.widget);
}

void DockArea::set_subtitle(const QString& name, const QString& subtitle) {
  if (std::exchange(faces_.at(name).subtitle, subtitle) != subtitle) show_header(name);
}

void DockArea::set_link(const QString& name, const HeaderLink& link) {
  if (std::exchange(faces_.at(name).link, link) != link) show_header(name);
}

void DockArea::set_placement(const PanelPlacement& placement) {
  const PanelPlacement old = std::exchange(placement_, placement);
  const bool has_same_places = old.absent == placement.absent && old.strips == placement.strips &&
                               old.guest == placement.guest && old.room == placement.room;
  has_same_places ? show_frame() : follow_plan();
}

bool DockArea::is_absent(const QString& name) const {
  const Area* stack = find_stack(plan_.root, name);
  return stack != nullptr && stack->panels.size() == 1 && !opened_.contains(name) &&
         std::ranges::count(placement_.absent, name.toStdString()) > 0;
}

void DockArea::keep_open(const QString& name) {
  opened_.insert(name);
  if (name == q(placement_.room)) placement_.guest = placement_.room = {};
}

// Before the user acts on the guest, it becomes a tab of its room.
void DockArea::keep_guest() {
  const QString guest = q(std::exchange(placement_.guest, {}));
  const QString room = q(std::exchange(placement_.room, {}));
  if (!guest.isEmpty() && find_stack(plan_.root, room) != nullptr)
    put(plan_, guest, {.panel = room});
}

bool DockArea::is_hidden(const Area& area) const {
  return std::ranges::all_of(stacks_in(area),
                             [this](const Area* stack) { return is_absent(stack->front); });
}

bool DockArea::is_strip(const Area& area) const {
  return std::ranges::all_of(stacks_in(area), [this](const Area* stack) {
    return stack->panels.size() == 1 && !opened_.contains(stack->front) &&
           std::ranges::contains(placement_.strips, stack->front.toStdString());
  });
}

// Without a share, an area gets only its least height.
void DockArea::shrink_strips(Area& column) const {
  if (column.parts.size() != 2 || is_strip(column.parts.front()) || !is_strip(column.parts.back()))
    return;
  column.parts.back().share = 0;
  if (column.parts.front().kind == Area::Kind::Row) column.parts.front().kind = Area::Kind::Column;
}

// Rows and columns stay even with one part, so that a splitter's path leads to the same one in the layout.
void DockArea::apply_placement(Area& area) const {
  std::erase_if(area.parts, [this](const Area& part) { return is_hidden(part); });
  for (Area& part : area.parts) apply_placement(part);
  if (area.kind == Area::Kind::Column) shrink_strips(area);
  const QString guest = q(placement_.guest);
  if (guest.isEmpty() || area.front != q(placement_.room)) return;

  area.panels << guest;
  area.front = guest;
}

// If every panel is absent, all are shown.
std::vector<Area*> DockArea::shown_parts(Area& area) const {
  std::vector<Area*> out;
  for (Area& part : area.parts) {
    if (!is_hidden(part) || is_hidden(plan_.root)) out.push_back(&part);
  }
  return out;
}

void DockArea::show_header(const QString& name) {
  PanelStack* card = card_of(name);
  if (card != nullptr && card->front() == name) card->show_header(faces_.at(name));
}

QRect DockArea::content_bounds() const {
  return rect().adjusted(gap(), gap(), -gap(), -gap());
}

int DockArea::gap() const {
  return whole(*theme_, kGap);
}

Least DockArea::least() const {
  return [this](const Area& stack) {
    const bool is_pinned = !stack.front.isEmpty() && faces_.at(stack.front).is_pinned;
    return QSize(whole(*theme_, is_pinned ? kLeastPinnedWidth : kLeastWidth),
                 whole(*theme_, is_strip(stack) ? kCardHeadHeight : kLeastHeight));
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
  placement_ = {};
  maximized_.clear();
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

// -- showing the layout

void DockArea::follow_plan() {
  // A splitter's path is valid only in the layout in which its drag began.
  dragged_.reset();
  const QPointer<QWidget> focus = QApplication::focusWidget();
  setUpdatesEnabled(false);
  put_away();
  show_cards();
  setUpdatesEnabled(true);
  // A window created while updates are off inherits that, and turning them on again skips child windows.
  show_windows();
  update();
  // Reparenting a widget takes the focus from it.
  if (focus != nullptr && focus->isVisible() && !focus->hasFocus()) focus->setFocus();
  Q_EMIT plan_changed();
}

const Area* DockArea::pinned_stack() const {
  for (const Area* stack : stacks_in(plan_.root)) {
    if (!stack->front.isEmpty() && faces_.at(stack->front).is_pinned) return stack;
  }
  return nullptr;
}

Area DockArea::shown_root() const {
  if (find_stack(plan_.root, maximized_) == nullptr) {
    Area out = plan_.root;
    if (!is_hidden(out)) apply_placement(out);
    return out;
  }
  const Area* pinned = pinned_stack();
  if (pinned == nullptr || pinned->front == maximized_) return stack_of({maximized_});
  return row_of({stack_of({maximized_}, 3), stack_of({pinned->front})});
}

void DockArea::put_away() {
  const Area shown = shown_root();
  for (const auto& [name, face] : faces_) {
    if (face.widget == nullptr || plan_.windows.contains(name)) continue;
    if (find_stack(shown, name) != nullptr) continue;
    face.widget->hide();
    face.widget->setParent(this);
  }
  for (const auto& [name, window] : windows_) {
    if (!plan_.windows.contains(name)) window->hide();
  }
}

void DockArea::show_cards() {
  const Area shown = shown_root();
  const DockGeometry geometry = lay_out_plan(shown, content_bounds(), gap(), least());
  seams_ = maximized_.isEmpty() ? geometry.seams : std::vector<Splitter>();
  // A strip has no height to drag. A click on its title opens it.
  std::erase_if(seams_, [&](const Splitter& seam) {
    return divided_area(shown, seam).parts.back().share == 0;
  });
  used_ = geometry.stacks.front().stack->panels.isEmpty() ? 0 : geometry.stacks.size();
  while (cards_.size() < used_) cards_.push_back(make_card(this));
  QStringList previewed;
  for (std::size_t i = 0; i < used_; ++i)
    previewed << faces_.at(geometry.stacks[i].stack->front).previewed;
  for (std::size_t i = 0; i < cards_.size(); ++i) {
    if (i < used_) {
      cards_[i]->setGeometry(geometry.stacks[i].at);
      const Area& stack = *geometry.stacks[i].stack;
      // Previews cannot stand in for the tabs of their own stack, which would cover them.
      const bool is_previews = !faces_.at(stack.front).previewed.isEmpty();
      cards_[i]->show_stack(stack, faces_, stack.front == maximized_,
                            is_previews ? QStringList() : previewed);
    }
    cards_[i]->setVisible(i < used_);
  }
  show_frame();
}

void DockArea::show_frame() {
  for (std::size_t i = 0; i < used_; ++i)
    cards_[i]->set_framed(used_ > 1 && cards_[i]->front() == q(placement_.framed));
}

void DockArea::show_windows() {
  for (const auto& [name, place] : plan_.windows) {
    PanelStack*& window = windows_[name];
    if (window == nullptr) {
      window = make_card(this);
      window->setWindowFlags(Qt::Tool);
    }
    if (window->isHidden()) window->setGeometry(on_a_screen(place));
    window->show_stack(stack_of({name}), faces_, false);
    window->setVisible(isVisible());
  }
}

PanelStack* DockArea::make_card(QWidget* parent) {
  auto* card = new PanelStack(theme_, parent);
  connect(card, &PanelStack::chosen, this, &DockArea::raise_panel);
  connect(card, &PanelStack::closed, this, &DockArea::close_panel);
  connect(card, &PanelStack::maximize_toggled, this, &DockArea::toggle_maximized);
  connect(card, &PanelStack::link_clicked, this, &DockArea::link_clicked);
  connect(card, &PanelStack::menu_requested, this, &DockArea::show_menu);
  connect(card, &PanelStack::dragged, this, &DockArea::drag_over);
  connect(card, &PanelStack::dropped, this, &DockArea::drop);
  return card;
}

// -- actions

void DockArea::raise_panel(const QString& name) {
  if (name == q(placement_.guest)) keep_guest();
  keep_open(name);
  if (plan_.windows.contains(name)) {
    if (windows_.contains(name)) windows_.at(name)->raise();
    return;
  }
  if (find_stack(shown_root(), name) == nullptr) maximized_.clear();
  if (faces_.at(name).is_sidebar && find_stack(plan_.root, name) == nullptr) {
    find_sidebar_place(name);
  }
  bring(plan_, name, host_);
  follow_plan();
}

// Sidebar panels share one stack. The first one opens it to the right of the group that holds the host.
void DockArea::find_sidebar_place(const QString& name) {
  if (pinned_stack() != nullptr) {
    plan_.homes.erase(name);
    return;
  }
  const auto home = plan_.homes.find(name);
  const bool was_tab = home != plan_.homes.end() && is_in_stack(home->second.side);
  if (was_tab && find_stack(plan_.root, home->second.panel) != nullptr) return;
  plan_.homes[name] = {.panel = host_, .side = Side::Right, .up = 2, .ratio = kSidebarRatio};
  for (const Area* stack : stacks_in(plan_.root)) {
    if (!stack->panels.isEmpty() && faces_.at(stack->panels.front()).is_sidebar) {
      plan_.homes[name] = {.panel = stack->panels.back()};
    }
  }
}

void DockArea::toggle_maximized(const QString& name) {
  if (plan_.windows.contains(name)) return toggle_floating(name);
  if (name == q(placement_.guest)) keep_guest();
  maximized_ = maximized_ == name ? QString() : name;
  follow_plan();
}

void DockArea::restore_maximized() {
  if (!std::exchange(maximized_, {}).isEmpty()) follow_plan();
}

void DockArea::close_panel(const QString& name) {
  // A guest that the user has closed does not come back by itself.
  if (name == q(placement_.guest)) {
    keep_guest();
    keep_open(name);
  }
  maximized_.clear();
  if (plan_.windows.contains(name)) plan_ = plan();
  take_out(plan_, name);
  follow_plan();
  if (!faces_.at(name).is_sidebar) Q_EMIT rearranged();
}

void DockArea::toggle_floating(const QString& name) {
  if (name == q(placement_.guest)) keep_guest();
  keep_open(name);
  maximized_.clear();
  if (plan_.windows.erase(name) > 0) {
    bring(plan_, name, host_);
  } else {
    const PanelStack* card = card_of(name);
    const QSize size = card == nullptr ? kWindowSize : card->size().expandedTo(kWindowSize / 2);
    const QPoint corner = card == nullptr ? mapToGlobal(QPoint()) : card->mapToGlobal(QPoint());
    float_away(plan_, name, QRect(corner + QPoint(gap(), gap()), size));
  }
  follow_plan();
  Q_EMIT rearranged();
}

void DockArea::move_panel(const QString& name, const Spot& spot) {
  if (name == q(placement_.guest) || spot.panel == q(placement_.guest)) keep_guest();
  keep_open(name);
  maximized_.clear();
  put(plan_, name, spot);
  follow_plan();
  Q_EMIT rearranged();
}

// Offers everything that dragging can do, for keyboard users.
void DockArea::show_menu(const QString& panel, QPoint place) {
  auto* menu = new_popup(this);
  menu->addSection(faces_.at(panel).title);
  const bool floats = plan_.windows.contains(panel);
  menu->addAction(floats ? phrase("Dock") : phrase("Float"), this,
                  [this, panel] { toggle_floating(panel); });
  menu->addAction(phrase("Close"), this, [this, panel] { close_panel(panel); });
  const Area* stack = find_stack(plan_.root, panel);
  if (stack != nullptr && stack->panels.size() > 1) {
    const auto beside = [&](const QString& label, Side side) {
      menu->addAction(label, this,
                      [this, panel, side] { move_panel(panel, {.panel = panel, .side = side}); });
    };
    menu->addSeparator();
    beside(phrase("Split left"), Side::Left);
    beside(phrase("Split right"), Side::Right);
    beside(phrase("Split up"), Side::Above);
    beside(phrase("Split down"), Side::Below);
  }
  menu->addSeparator();
  QMenu* others = menu->addMenu(phrase("Add a panel here"));
  if (stack != nullptr) Q_EMIT panel_menu_needed(others, panel);
  others->setEnabled(!others->isEmpty());
  menu->popup(place);
}

// -- dragging a panel

std::optional<Spot> DockArea::spot_at(QPoint place) const {
  for (std::size_t i = 0; i < used_; ++i) {
    const QRect at = cards_[i]->geometry();
    if (at.contains(place)) return spot_in_card(*cards_[i], place - at.topLeft());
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
  // A drop on the gap between two cards does nothing.
  if (rect().contains(here)) return;
  const QRect window(place - QPoint(60, gap()), kWindowSize);
  if (plan_.windows.contains(panel)) return windows_.at(panel)->move(window.topLeft());
  maximized_.clear();
  if (panel == q(placement_.guest)) keep_guest();
  float_away(plan_, panel, window);
  follow_plan();
  Q_EMIT rearranged();
}

// -- dragging a splitter

const Splitter* DockArea::seam_at(QPoint place) const {
  const auto found =
      std::ranges::find_if(seams_, [&](const Splitter& seam) { return seam.at.contains(place); });
  return found == seams_.end() ? nullptr : &*found;
}

void DockArea::mousePressEvent(QMouseEvent* event) {
  const Splitter* seam = seam_at(event->pos());
  if (seam == nullptr || event->button() != Qt::LeftButton) return;
  dragged_ = *seam;
  dragged_from_ = event->pos();
  before_drag_ = plan_.root;
}

void DockArea::mouseMoveEvent(QMouseEvent* event) {
  // A dialog or a menu may have taken the release.
  if (!event->buttons().testFlag(Qt::LeftButton)) mouseReleaseEvent(event);
  if (!dragged_) {
    const Splitter* seam = seam_at(event->pos());
    if (seam == nullptr) return unsetCursor();
    return setCursor(seam->is_upright ? Qt::SplitHCursor : Qt::SplitVCursor);
  }
  const QPoint way = event->pos() - dragged_from_;
  plan_.root = before_drag_;
  Area moved = shown_root();
  move_seam(moved, *dragged_, dragged_->is_upright ? way.x() : way.y(), content_bounds(), gap(),
            least());
  // The shown parts divide their total share again, and the absent ones keep theirs.
  Area* area = &plan_.root;
  for (const int part : dragged_->way) area = shown_parts(*area)[static_cast<std::size_t>(part)];
  const std::vector<Area*> resized = shown_parts(*area);
  const std::vector<Area>& sized = divided_area(moved, *dragged_).parts;
  double shares = 0;
  double pixels = 0;
  for (std::size_t i = 0; i < sized.size(); ++i) {
    shares += resized[i]->share;
    pixels += sized[i].share;
  }
  for (Area& part : area->parts) part.share *= pixels / shares;
  for (std::size_t i = 0; i < sized.size(); ++i) resized[i]->share = sized[i].share;
  show_cards();
}

void DockArea::mouseReleaseEvent(QMouseEvent*) {
  if (dragged_) Q_EMIT rearranged();
  dragged_.reset();
}

// -- the widget

void DockArea::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  painter.fillRect(rect(), theme_->color(Color::Page));
  if (used_ > 0) return;
  paint_text(
      painter, *theme_, {Face::Body, Color::Muted}, content_bounds(),
      static_cast<int>(Qt::AlignCenter) | Qt::TextWordWrap,
      phrase("All panels are closed. Open them with View > Panels or View > Reset this layout."));
}

void DockArea::showEvent(QShowEvent* event) {
  show_cards();
  show_windows();
  QWidget::showEvent(event);
}

// Floating panels are hidden together with their workspace.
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
