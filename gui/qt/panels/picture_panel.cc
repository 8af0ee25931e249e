#include "gui/qt/panels/picture_panel.h"

#include <algorithm>
#include <limits>
#include <utility>

#include <QAccessible>
#include <QApplication>
#include <QClipboard>
#include <QContextMenuEvent>
#include <QHelpEvent>
#include <QLineEdit>
#include <QMenu>
#include <QPaintEngine>
#include <QPainter>
#include <QScrollBar>
#include <QToolTip>

#include "base/text.h"
#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/paint/glossary.h"
#include "gui/qt/paint/painter.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/accessible_picture.h"
#include "gui/qt/panels/choice_menu.h"
#include "gui/scene/actions/value_actions.h"
#include "gui/scene/base/animation.h"
#include "gui/scene/base/canvas.h"
#include "gui/session/explainer.h"
#include "gui/session/mark_keeper.h"
#include "gui/session/panel_scene.h"
#include "gui/session/scenario_panels.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

// In a narrower cluster view a click only selects, because there it chooses the member that other panels show.
constexpr int kActionsFrom = 280;  // units: pixels
constexpr int kWheelNotch = 120;   // units: eighths of a degree

std::string_view gesture_of_key(int key) {
  switch (key) {
    case Qt::Key_Plus:
    case Qt::Key_Equal: return "zoom-in";
    case Qt::Key_Minus: return "zoom-out";
    case Qt::Key_0: return "zoom-reset";
    case Qt::Key_PageUp: return "page-up";
    case Qt::Key_PageDown: return "page-down";
    case Qt::Key_Home: return "home";
    case Qt::Key_End: return "end";
    case Qt::Key_Delete: return "delete";
    default: return {};
  }
}

bool acts_on_click(const Item& item) {
  return item.is_button || !item.view_action.empty();
}

}  // namespace

Scene scene_of(const Session& session, const Theme& theme, QSizeF viewport_size,
               const QRectF& visible) {
  return panel_scene(session, {.metrics = theme.metrics(),
                               .visible = plain(QRectF(visible.topLeft(), viewport_size)),
                               .selected = session.selected(),
                               .member = session.shown_member()});
}

PicturePanel::PicturePanel(Session* session, const Theme* theme, Draw draw, QWidget* parent)
    : QAbstractScrollArea(parent), session_(session), theme_(theme), draw_(std::move(draw)) {
  setFrameShape(QFrame::NoFrame);
  setFocusPolicy(Qt::StrongFocus);
  viewport()->setMouseTracking(true);
  viewport()->setAttribute(Qt::WA_OpaquePaintEvent);
  viewport()->setAutoFillBackground(false);
  setMinimumSize(80, 40);
  make_pictures_accessible();
  way_.setStartValue(0.0);
  way_.setEndValue(1.0);
  connect(&way_, &QVariantAnimation::valueChanged, viewport(), qOverload<>(&QWidget::update));
  connect(&way_, &QVariantAnimation::finished, viewport(), qOverload<>(&QWidget::update));
  connect(session_, &Session::cursor_moved, this, [this] {
    cursor_moved_ = true;
    apply_view_action(view_, action_after_move(*session_, name_));
    stale();
  });
  connect(session_, &Session::history_changed, this, &PicturePanel::stale);
  connect(session_, &Session::lab_changed, this, &PicturePanel::stale);
  connect(session_, &Session::explanation_changed, this, &PicturePanel::stale);
  connect(session_, &Session::selection_changed, this, [this] {
    // Once the selection is cleared, Enter has nothing to act on.
    if (is_cluster_ && session_->selected().kind == Ref::Kind::Nothing) focused_ = -1;
    fresh_ = false;
    viewport()->update();
  });
  connect(session_, &Session::rested, this, [this] {
    if (!fresh_) viewport()->update();
  });
  on_events(this, {QEvent::PaletteChange, QEvent::FontChange}, [this] { stale(); });
  on_events(this, {QEvent::Enter, QEvent::Leave, QEvent::FocusOut},
            [this] { viewport()->update(); });
}

// A panel at rest draws only its title and its picture, so that the controls of many panels do not compete with the
// run. A filter or a zoom that is in use stays, because it explains what is missing.
bool PicturePanel::is_at_rest() const {
  const bool is_editing = editor_ != nullptr && editor_->isVisible();
  return !underMouse() && !is_editing && !(hasFocus() && is_chosen_by_user_);
}

void PicturePanel::focusInEvent(QFocusEvent* event) {
  const Qt::FocusReason reason = event->reason();
  if (reason != Qt::PopupFocusReason && reason != Qt::ActiveWindowFocusReason)
    is_chosen_by_user_ = reason != Qt::OtherFocusReason;
  viewport()->update();
  QAbstractScrollArea::focusInEvent(event);
}

bool PicturePanel::type_in_field(const QString& text) {
  if (picture().fields.empty()) return false;
  edit_field(TextField(picture_.fields.front()));
  editor_->setText(text);
  return true;
}

void PicturePanel::change_view(std::string_view action) {
  if (action == scene::kFollowHeadline) return session_->follow_headline();
  const QString given = q(std::string(action));  // a redraw frees the text that `action` views
  if (is_mark_action(action))
    return void(session_->take({.label = {}, .look = given.toStdString()}));
  if (action.starts_with(scene::kCrashInBatch))
    return session_->scenario_panels().apply(given.toStdString());
  const bool has_changed = apply_view_action(view_, action);
  if (!given.isEmpty()) Q_EMIT view_action_given(given);
  if (!has_changed) return;
  // The moves of a change are animated like steps.
  cursor_moved_ = cursor_moved_ || given.startsWith(u"move ");
  fresh_ = false;
  viewport()->update();
}

bool PicturePanel::make_gesture(std::string_view gesture) {
  const auto found = picture().gestures.find(std::string(gesture));
  if (found == picture_.gestures.end()) return false;
  change_view(found->second);
  return true;
}

// A filter or a scroll position means nothing in another run or on another member.
void PicturePanel::follow_session() {
  if (std::exchange(run_, session_->runs()) != session_->runs()) apply_view_action(view_, "reset");
  const bool is_own_click = hasFocus() && focused_ >= 0;
  if (std::exchange(member_, member()) != member() && !is_own_click && name_ != kOutcomesPanel)
    apply_view_action(view_, "follow");
}

void PicturePanel::edit_field(const TextField& field) {
  if (editor_ == nullptr) {
    editor_ = new QLineEdit(viewport());
    const auto apply = [this] { change_view(edited_.verb + " " + editor_->text().toStdString()); };
    connect(editor_, &QLineEdit::textEdited, this, [this, apply] {
      if (!edited_.takes_sentence) apply();
      if (!edited_.draft_verb.empty())
        change_view(edited_.draft_verb + " " + editor_->text().toStdString());
    });
    connect(editor_, &QLineEdit::returnPressed, this, [this, apply] {
      editor_->setModified(false);
      setFocus();
      if (edited_.takes_sentence) apply();
    });
    on_events(editor_, {QEvent::FocusOut}, [this] {
      // The editor's own context menu takes the focus, too.
      if (QApplication::activePopupWidget() == nullptr) editor_->hide();
    });
  }
  // A line that was typed but not entered is still there when the user comes back.
  const bool has_draft = editor_->isModified() && field.takes_sentence &&
                         field.verb == edited_.verb && field.text == edited_.text;
  edited_ = field;
  editor_->setFont(theme_->font(field.takes_sentence ? Face::Label : Face::MonoDense));
  editor_->setGeometry(q(field.area).translated(-origin()).toAlignedRect());
  if (!has_draft) editor_->setText(q(field.text));
  editor_->setPlaceholderText(q(field.placeholder));
  editor_->setAccessibleName(q(field.placeholder));
  editor_->show();
  editor_->setFocus(Qt::MouseFocusReason);
  editor_->selectAll();
}

// Queued, because the picture is made while it is painted.
void PicturePanel::offer_focus() {
  const auto wanted = std::ranges::find_if(picture_.fields, &TextField::wants_focus);
  const std::string now = wanted == picture_.fields.end() ? "" : wanted->verb + " " + wanted->text;
  if (std::exchange(focused_field_, now) == now || now.empty()) return;
  const auto* typed_in = qobject_cast<QLineEdit*>(QApplication::focusWidget());
  if (typed_in != nullptr && typed_in != editor_) return;
  QMetaObject::invokeMethod(
      this, [this, field = *wanted] { edit_field(field); }, Qt::QueuedConnection);
}

void PicturePanel::drag_to(QPointF at, std::string_view how) {
  const Point point = plain(on_picture(at));
  const std::vector<Item>& items = picture().items;
  const auto target = std::ranges::find_if(
      items, [&](const Item& one) { return !one.drop.empty() && one.area.contains(point); });
  if (target == items.end()) return change_view(text("{} {}", dragged_, how));
  const double across = (point.x() - target->area.left()) / target->area.width();
  change_view(text("{} {} {} {}", dragged_, how, target->drop, static_cast<int>(across * 1000)));
}

void PicturePanel::stale() {
  fresh_ = false;
  follow_due_ = true;
  viewport()->update();
}

QPointF PicturePanel::origin() const {
  return {static_cast<double>(horizontalScrollBar()->value()),
          static_cast<double>(verticalScrollBar()->value())};
}

QPointF PicturePanel::on_picture(QPointF at) const {
  return at + origin();
}

int PicturePanel::item_under(QPointF at) {
  return picture().item_at(plain(on_picture(at)));
}

void PicturePanel::hide_bars() {
  setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
}

// At most two passes: the first finds the size, and the second redraws if the scroll bars changed.
void PicturePanel::refresh() {
  if (std::exchange(was_at_rest_, is_at_rest()) != is_at_rest()) fresh_ = false;
  if (fresh_ || session_->is_changing_run()) return;
  if (cursor_moved_ && motion_ != Motion::None && !picture_.parts.empty()) before_ = picture_;
  follow_session();
  const std::string subtitle = picture_.subtitle;
  for (int pass = 0; pass < 2 && !fresh_; ++pass) {
    const Scene scene =
        panel_scene(*session_, {.name = name_,
                                .metrics = theme_->metrics(),
                                .visible = plain(QRectF(origin(), viewport()->size())),
                                .selected = session_->selected(),
                                .member = member_,
                                .view = view_,
                                .is_at_rest = was_at_rest_});
    picture_ = draw_(*session_, scene);
    view_.drawn = picture_.framing;
    const QPointF before = origin();
    update_bars();
    fresh_ = origin() == before;
  }
  fresh_ = true;
  find_focus();
  offer_focus();
  if (cursor_moved_) begin_motion();
  cursor_moved_ = false;
  if (picture_.subtitle != subtitle) Q_EMIT subtitle_changed(q(picture_.subtitle));
}

// Finds the focused item in the new picture.
void PicturePanel::find_focus() {
  if (focused_ < 0) return;
  const std::vector<Item>& items = picture_.items;
  if (focus_.ref.kind == Ref::Kind::Nothing) {
    if (focused_ >= static_cast<int>(items.size())) focused_ = -1;
    return;
  }
  // Several items can refer to one object, such as a member and its vote, and their names change between steps.
  const auto distance = [&](const Item& one) {
    const Point way = one.area.centre() - focus_.area.centre();
    if (one.ref != focus_.ref) return std::numeric_limits<double>::infinity();
    if (one.name == focus_.name) return 0.0;
    return 1 + way.x() * way.x() + way.y() * way.y();
  };
  const auto found = std::ranges::min_element(items, {}, distance);
  const bool is_there = found != items.end() && found->ref == focus_.ref;
  focused_ = is_there ? static_cast<int>(found - items.begin()) : -1;
}

void PicturePanel::begin_motion() {
  way_.stop();
  const bool has_parts = !before_.parts.empty() && before_.size == picture_.size;
  if (motion_ == Motion::None || !has_parts || !differs(before_, picture_)) return;
  way_.setDuration(motion_ == Motion::Moves ? kMotionMillis : kRingMillis);
  way_.start();
}

void PicturePanel::end_motion() {
  way_.stop();
  viewport()->update();
}

// Returns the picture for the current animation frame.
const Picture& PicturePanel::moment() {
  if (way_.state() != QAbstractAnimation::Running) return picture_;
  moment_ = motion_ == Motion::Moves ? between(before_, picture_, way_.currentValue().toDouble())
                                     : ringed(before_, picture_);
  return moment_;
}

void PicturePanel::update_bars() {
  const QSize viewport_size = viewport()->size();
  const auto set = [](QScrollBar* bar, double whole, int part) {
    bar->setRange(0, std::max(0, static_cast<int>(whole) - part));
    bar->setPageStep(part);
    bar->setSingleStep(24);
  };
  set(horizontalScrollBar(), picture_.size.width(), viewport_size.width());
  set(verticalScrollBar(), picture_.size.height(), viewport_size.height());
  if (!follow_due_) return;
  follow_due_ = false;
  if (follows_bottom_) verticalScrollBar()->setValue(verticalScrollBar()->maximum());
}

const Picture& PicturePanel::picture() {
  refresh();
  return picture_;
}

void PicturePanel::paintEvent(QPaintEvent*) {
  refresh();
  QPainter painter(viewport());
  const QRectF seen(origin(), QSizeF(viewport()->size()));
  painter.translate(-origin());
  if (painter.paintEngine()->type() == QPaintEngine::Raster) {
    raster_.update(moment(), *theme_, seen, painter.deviceTransform().m11());
    painter.drawImage(origin(), raster_.image());
  } else {
    // An exported drawing needs the shapes themselves.
    painter.fillRect(seen, theme_->color(Color::Card));
    paint(painter, moment(), *theme_, seen);
  }
  if (focused_ < 0 || !hasFocus() || is_marked_as_chosen()) return;
  painter.setRenderHint(QPainter::Antialiasing, false);
  painter.setBrush(Qt::NoBrush);
  painter.setPen(QPen(theme_->color(Color::Accent), 2));
  const Item& one = picture_.items[static_cast<std::size_t>(focused_)];
  if (one.area.empty()) {
    painter.drawLine(q(one.along));
  } else {
    painter.drawRect(q(one.area.adjusted(-1, -1, 1, 1)));
  }
}

// Whether the picture itself highlights the selection, as mouse users need. The focus frame is for keyboard users.
bool PicturePanel::is_marked_as_chosen() const {
  if (!came_by_key_ &&
      picture_.items[static_cast<std::size_t>(focused_)].name.contains(scene::kRelatedSuffix))
    return true;
  const Ref::Kind kind = focus_.ref.kind;
  return is_cluster_ && !came_by_key_ &&
         (kind == Ref::Kind::Member || kind == Ref::Kind::Message || kind == Ref::Kind::Link);
}

void PicturePanel::resizeEvent(QResizeEvent*) {
  if (editor_ != nullptr && editor_->hasFocus()) setFocus();
  stale();
}

void PicturePanel::hideEvent(QHideEvent*) {
  raster_ = {};
}

void PicturePanel::scrollContentsBy(int, int) {
  fresh_ = false;
  viewport()->update();
}

void PicturePanel::focus(int item) {
  refresh();
  focused_ = item;
  if (item < 0 && is_cluster_) session_->select({});
  // A click on nothing clears the highlight but leaves the shown member as it is. Why? keeps its topic.
  if (item < 0 && fits_ && name_ != kWhyPanel && session_->selected().kind != Ref::Kind::Nothing) {
    session_->select({.kind = Ref::Kind::Nothing, .member = session_->chosen_member()});
  }
  if (item >= 0) {
    place_ = item;
    focus_ = picture_.items[static_cast<std::size_t>(item)];
    setAccessibleDescription(q(focus_.name));
    QAccessibleEvent event(this, QAccessible::Focus);
    event.setChild(item);
    QAccessible::updateAccessibility(&event);
    if (focus_.ref.kind != Ref::Kind::Nothing) session_->select(focus_.ref);
  }
  viewport()->update();
  Q_EMIT chosen(item);
}

QRect PicturePanel::area_on_screen(int item) {
  const Item& one = picture().items[static_cast<std::size_t>(item)];
  const Rect along(one.along.p1(), one.along.p2());
  const Rect area = one.area.empty() ? along.normalized() : one.area;
  const QRect seen = q(area).translated(-origin()).toAlignedRect();
  return {viewport()->mapToGlobal(seen.topLeft()), seen.size()};
}

bool PicturePanel::act_on(int item) {
  refresh();
  if (item < 0 || item >= static_cast<int>(picture_.items.size())) return false;
  const Item one = picture_.items[static_cast<std::size_t>(item)];
  if (one.view_action.empty()) return !one.command.empty() && session_->attempt(q(one.command));
  change_view(one.view_action);
  return true;
}

void PicturePanel::mousePressEvent(QMouseEvent* event) {
  if (event->button() != Qt::LeftButton) return;
  end_motion();
  for (const TextField& field : picture().fields) {
    if (q(field.area).contains(on_picture(event->position()))) return edit_field(TextField(field));
  }
  const int item = item_under(event->position());
  const Item clicked = item < 0 ? Item() : picture_.items[static_cast<std::size_t>(item)];
  came_by_key_ = false;
  is_chosen_by_user_ = true;
  focus(item);
  if (!acts_on_click(clicked)) return;
  // Selecting may redraw the picture, so the item's index is no longer valid.
  if (clicked.ref.kind == Ref::Kind::Nothing) focused_ = -1;
  dragged_ = clicked.drag;
  if (!dragged_.empty()) return drag_to(event->position(), "over");
  change_view(clicked.view_action);
  if (clicked.is_button) session_->attempt(q(clicked.command));
}

void PicturePanel::mouseMoveEvent(QMouseEvent* event) {
  if (session_->is_busy()) return;
  if (!event->buttons().testFlag(Qt::LeftButton)) dragged_.clear();
  if (!dragged_.empty()) return drag_to(event->position(), "over");
  const int item = item_under(event->position());
  const bool is_link = item >= 0 && acts_on_click(picture_.items[static_cast<std::size_t>(item)]);
  viewport()->setCursor(is_link ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void PicturePanel::wheelEvent(QWheelEvent* event) {
  if (!fits_) return QAbstractScrollArea::wheelEvent(event);
  event->accept();
  if (session_->is_busy()) return;
  const bool zooms = (event->modifiers() & Qt::ControlModifier) != 0;
  const bool is_shifted = (event->modifiers() & Qt::ShiftModifier) != 0;
  wheel_ += is_shifted ? QPoint(event->angleDelta().x() + event->angleDelta().y(), 0)
                       : event->angleDelta();
  const auto turn = [this](int& rotation, std::string_view forward, std::string_view backward) {
    for (; rotation >= kWheelNotch; rotation -= kWheelNotch) make_gesture(forward);
    for (; rotation <= -kWheelNotch; rotation += kWheelNotch) make_gesture(backward);
  };
  turn(wheel_.rx(), "left", "right");
  turn(wheel_.ry(), zooms ? "zoom-in" : "up", zooms ? "zoom-out" : "down");
}

bool PicturePanel::has_actions(int item) {
  return item >= 0 &&
         !choices_for(session_->world(), picture().items[static_cast<std::size_t>(item)].ref)
              .rows.empty();
}

void PicturePanel::mouseReleaseEvent(QMouseEvent* event) {
  if (!dragged_.empty()) drag_to(event->position(), "to");
  dragged_.clear();
  if (!is_cluster_ || width() < kActionsFrom || event->button() != Qt::LeftButton) return;
  const int item = item_under(event->position());
  if (item != focused_ || !has_actions(item) || acts_on_click(focus_)) return;
  show_menu(item, event->globalPosition().toPoint() + QPoint(2, 2));
}

void PicturePanel::mouseDoubleClickEvent(QMouseEvent* event) {
  const int item = item_under(event->position());
  if (item < 0) return;
  const Item& one = picture_.items[static_cast<std::size_t>(item)];
  // Qt reports the second of two quick clicks on a paging arrow as a double click.
  if (!one.view_action.empty()) return change_view(std::string(one.view_action));
  if (!one.is_button) act_on(item);
}

bool PicturePanel::choose_by_key(int key) {
  const int count = static_cast<int>(picture().items.size());
  const bool on = key == Qt::Key_Down || (key == Qt::Key_Right && !is_cluster_);
  const bool back = key == Qt::Key_Up || (key == Qt::Key_Left && !is_cluster_);
  if (count == 0 || (!on && !back)) return false;
  // If the focused item is gone, the next one takes its place.
  came_by_key_ = true;
  is_chosen_by_user_ = true;
  const int from = focused_ >= 0 ? focused_ : std::min(place_, count) - (on ? 1 : 0);
  focus((from + (on ? 1 : count - 1)) % count);
  return true;
}

void PicturePanel::keyPressEvent(QKeyEvent* event) {
  if (event->matches(QKeySequence::Copy)) {
    QApplication::clipboard()->setText(q(picture().text_twin()));
  } else if (event->matches(QKeySequence::Paste) && picture().gestures.contains("paste")) {
    change_view(picture_.gestures.at("paste") + " " +
                QApplication::clipboard()->text().toStdString());
  } else if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) {
    if (!act_on(focused_) && has_actions(focused_))
      show_menu(focused_, area_on_screen(focused_).center());
  } else if (event->key() == Qt::Key_Slash && !picture().fields.empty()) {
    edit_field(TextField(picture_.fields.front()));
  } else if (!make_gesture(gesture_of_key(event->key())) && !choose_by_key(event->key())) {
    QAbstractScrollArea::keyPressEvent(event);
  }
}

void PicturePanel::add_item_actions(QMenu& menu, const Item& item) {
  const auto take = [this, ref = item.ref](const scene::Choice& choice) {
    if (!choice.look.empty() && !is_why_action(choice.look)) session_->select(ref);
    session_->take(choice);
  };
  const std::string& action = item.command.empty() ? item.view_action : item.command;
  if (const auto of_mark = session_->marks().choices_of(action); !of_mark.empty()) {
    return add_choices(menu, of_mark, *theme_,
                       [this](const scene::Choice& choice) { session_->take(choice); });
  }
  const Choices choices = session_->choices_for(item.ref);
  if (!choices.rows.empty()) menu.addSection(q(choices.title));
  add_choices(menu, session_->explainer().questions_for(item.ref), *theme_, take);
  menu.addSeparator();
  add_choices(menu, choices.rows, *theme_, take);
  if (choices.rows.empty() && !item.command.empty()) {
    menu.addAction(q(item.command), this, [this, item] { session_->attempt(q(item.command)); });
  }
  menu.addSeparator();
  add_choices(menu, value_choices(session_->world(), item.ref), *theme_, take);
  menu.addSeparator();
}

void PicturePanel::contextMenuEvent(QContextMenuEvent* event) {
  const bool by_key = event->reason() == QContextMenuEvent::Keyboard;
  const int item = by_key ? focused_ : item_under(event->pos());
  show_menu(item, by_key && item >= 0 ? area_on_screen(item).center() : event->globalPos());
}

void PicturePanel::show_menu(int item, QPoint place) {
  auto* menu = new_popup(this);
  if (item >= 0) {
    const Item one = picture().items[static_cast<std::size_t>(item)];
    // Selecting a member would pin the panels to it.
    if (one.ref.kind != Ref::Kind::Member) focus(item);
    add_item_actions(*menu, one);
  }
  for (const auto& [gesture, label] :
       {std::pair("zoom-in", "Zoom in\t+"), std::pair("zoom-out", "Zoom out\t-")}) {
    if (!picture().gestures.contains(gesture)) continue;
    menu->addAction(phrase(label), this, [this, name = gesture] { make_gesture(name); });
  }
  menu->addAction(phrase("Copy as text"), this,
                  [this] { QApplication::clipboard()->setText(q(picture().text_twin())); });
  menu->popup(place);
}

bool PicturePanel::viewportEvent(QEvent* event) {
  if (event->type() != QEvent::ToolTip) return QAbstractScrollArea::viewportEvent(event);
  const auto* help = static_cast<QHelpEvent*>(event);
  const Point at = plain(on_picture(help->pos()));
  const int item = picture().item_at(at);
  const QString written = is_cluster_ ? meaning_of_written(picture_, at) : QString();
  if (!written.isEmpty()) {
    QToolTip::showText(help->globalPos(), written, this);
  } else if (item >= 0) {
    const Item& one = picture_.items[static_cast<std::size_t>(item)];
    const QString meaning = is_cluster_ ? meaning_of(one.ref) : QString();
    const QString name = q(one.name);
    QToolTip::showText(help->globalPos(), meaning.isEmpty() ? name : name + u"\n\n"_s + meaning,
                       this);
  } else {
    QToolTip::hideText();
  }
  return true;
}

}  // namespace orrery::gui
