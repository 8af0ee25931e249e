#include "gui/qt/window/key_router.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QComboBox>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QTreeView>

#include "gui/qt/controls/layout_helpers.h"
#include "gui/qt/panels/console_panel.h"
#include "gui/qt/panels/next_steps_panel.h"
#include "gui/qt/start_page/book_page.h"
#include "gui/qt/start_page/story_page.h"
#include "gui/session/presenter.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

bool is_letter(int key) {
  return key >= Qt::Key_A && key <= Qt::Key_Z;
}

// Ignores Shift for punctuation and digits, because keyboard layouts differ in which characters need it.
Qt::KeyboardModifiers modifiers_of(const QKeyEvent& event) {
  const int key = event.key();
  const bool is_sign = key < Qt::Key_Escape && !is_letter(key) && key != Qt::Key_Space;
  const Qt::KeyboardModifiers modifiers = event.modifiers() & ~Qt::KeypadModifier;
  return is_sign ? modifiers & ~Qt::ShiftModifier : modifiers;
}

// Whether the focused widget has a use of its own for a key that is also a shortcut.
bool is_used_by_focus(int key) {
  QWidget* focus = QApplication::focusWidget();
  auto* panel = qobject_cast<PicturePanel*>(focus);
  const bool is_button = qobject_cast<QAbstractButton*>(focus) != nullptr;
  if (key == Qt::Key_Space) return is_button;
  if (key == Qt::Key_Left || key == Qt::Key_Right) {
    if (panel != nullptr) return !panel->is_cluster() && panel->objectName() != u"slide-panel"_s;
    return qobject_cast<QAbstractItemView*>(focus) != nullptr;
  }
  const bool is_view_key = key == Qt::Key_Home || key == Qt::Key_End || key == Qt::Key_Slash;
  return is_view_key && panel != nullptr && !panel->picture().fields.empty();
}

}  // namespace

bool is_typing() {
  const QWidget* focus = QApplication::focusWidget();
  if (qobject_cast<const QLineEdit*>(focus) != nullptr) return true;
  if (qobject_cast<const QComboBox*>(focus) != nullptr) return true;
  const auto* text = qobject_cast<const QPlainTextEdit*>(focus);
  return text != nullptr && !text->isReadOnly();
}

KeyRouter::KeyRouter(const WindowContext& context, Menus* menus, RunControls* controls,
                     UiTour* tour)
    : WindowPart(context),
      menus_(menus),
      controls_(controls),
      tour_(tour),
      blank_(new QWidget(window_)) {
  blank_->setObjectName(u"blank"_s);
  blank_->setStyleSheet(u"background: black"_s);
  blank_->hide();
  on_events(blank_, {QEvent::MouseButtonPress}, [this] { blank_->hide(); });
  qApp->installEventFilter(this);
}

// A floating panel is part of the window.
bool KeyRouter::is_of_window(const QWidget& widget) const {
  const QWidget* top = widget.window();
  return top == window_ || (top->windowType() == Qt::Tool && top->parentWidget() != nullptr &&
                            top->parentWidget()->window() == window_);
}

bool KeyRouter::eventFilter(QObject* watched, QEvent* event) {
  const QEvent::Type type = event->type();
  if (type == QEvent::Resize && watched == window_) blank_->hide();
  const bool is_click = type == QEvent::MouseButtonPress || type == QEvent::MouseButtonDblClick ||
                        type == QEvent::ContextMenu;
  const bool is_key = type == QEvent::KeyPress || type == QEvent::ShortcutOverride;
  if ((!is_key && !is_click) || !watched->isWidgetType()) return false;
  auto* widget = static_cast<QWidget*>(watched);
  if (!is_of_window(*widget)) return false;
  // By their next action, the user has seen which run they are in.
  if (!notices_->underMouse() && !notices_->isAncestorOf(widget))
    notices_->dismiss(Notice::Topic::Beside);
  const bool must_wait = session_->input().is_holding();
  if (is_click) return must_wait && hold_click(widget);
  auto* key = static_cast<QKeyEvent*>(event);
  if (type == QEvent::KeyPress) return must_wait ? (hold_key(widget, *key), true) : on_key(*key);
  // Qt asks this before it looks for a shortcut. A key that is accepted here arrives as a KeyPress instead.
  const bool is_free = !must_wait && may_be_shortcut(*key);
  if (is_free) menus_->refresh();
  key->setAccepted(!is_free);
  return true;
}

bool KeyRouter::may_be_shortcut(const QKeyEvent& key) {
  if (tour_->isVisible() || blank_->isVisible()) return false;
  const bool is_text = (modifiers_of(key) & ~Qt::ShiftModifier) == 0;
  if (key.key() >= Qt::Key_F1 && key.key() <= Qt::Key_F35) return true;
  if (is_typing()) return may_be_shortcut_while_typing(key.key(), is_text);
  if (!is_text) return true;
  return pages_->shows_shell() ? !is_used_by_focus(key.key()) : key.key() == Qt::Key_Question;
}

// Editing keys belong to the text field. An empty prompt has nothing to edit, so stepping and Undo go on working after
// a command.
bool KeyRouter::may_be_shortcut_while_typing(int key, bool is_text) {
  if (!is_text && !(is_letter(key) && u"ACVXZY"_s.contains(QChar(key)))) return true;
  if (!pages_->shows_shell()) return false;
  const PromptLine* line = pages_->shell().console()->line();
  const bool acts =
      is_text ? key == Qt::Key_Left || key == Qt::Key_Right : key == Qt::Key_Z || key == Qt::Key_Y;
  return acts && line->hasFocus() && line->text().isEmpty();
}

bool KeyRouter::on_key(const QKeyEvent& key) {
  if (QApplication::activeModalWidget() != nullptr || QApplication::activePopupWidget() != nullptr)
    return false;
  if (tour_->isVisible()) return false;  // the tour handles its own keys
  if (blank_->isVisible()) return blank_->hide(), true;
  if (on_slide_key(key.key()) || start_command(key)) return true;
  // The search box handles Escape itself.
  if (is_typing()) {
    return key.key() == Qt::Key_Escape && !pages_->tools().search()->line()->hasFocus() &&
           on_escape();
  }
  return modifiers_of(key) == Qt::NoModifier &&
         on_plain_key(key.key() == Qt::Key_Enter ? Qt::Key_Return : key.key());
}

// Sends a letter that is typed outside a text field to the prompt.
bool KeyRouter::start_command(const QKeyEvent& key) {
  if (!pages_->shows_shell() || is_typing() || !is_character(key) || !key.text().front().isLetter())
    return false;
  if (pages_->shell().why()->hasFocus() && pages_->shell().why()->type_in_field(key.text()))
    return true;
  PromptLine* line = pages_->shell().console()->line();
  pages_->shell().focus_console();
  if (!line->hasSelectedText()) line->end(false);
  line->insert(key.text());
  return true;
}

bool KeyRouter::on_plain_key(int key) {
  if (pages_->view() == WindowView::Start && pages_->start().on_key(key)) return true;
  if (pages_->view() == WindowView::BugStory && pages_->story().on_key(key)) return true;
  if (pages_->view() == WindowView::Book && pages_->book().on_key(key)) return true;
  if (key == Qt::Key_Escape) return on_escape();
  if (pages_->view() == WindowView::Lecture && on_lecture_key(key)) return true;
  if (key == Qt::Key_Return) return on_enter();
  return key >= Qt::Key_1 && key <= Qt::Key_9 && pages_->shows_shell() && on_digit(key - Qt::Key_0);
}

// Escape leaves the innermost mode or page.
bool KeyRouter::on_escape() {
  if (player_->is_playing()) {
    player_->stop();
  } else if (!pages_->shows_shell()) {
    pages_->go_back();
  } else if (is_typing()) {
    PromptLine* line = pages_->shell().console()->line();
    if (line->hasFocus()) line->clear();
    pages_->main_part()->setFocus();
  } else if (!pages_->shell().leave_overlay()) {
    if (session_->presenter().is_presenting() && !session_->presenter().shows_slide())
      return on_slide_key(Qt::Key_PageUp);
    pages_->view() == WindowView::Lecture ? pages_->go_back() : session_->select({});
  }
  return true;
}

// Enter runs the selected item and never falls back to a step.
bool KeyRouter::on_enter() {
  const QWidget* focus = QApplication::focusWidget();
  if (qobject_cast<const QAbstractButton*>(focus) != nullptr) return false;
  if (pages_->view() == WindowView::History) return pages_->history().show_next(), true;
  if (pages_->view() == WindowView::Findings && pages_->findings().on_enter)
    return pages_->findings().on_enter(), true;
  if (!pages_->shows_shell() || focus != pages_->shell().next_steps()->view()) return false;
  const QString command = pages_->shell().next_steps()->chosen_command();
  if (command.isEmpty()) {
    notices_->show_notice({.message = phrase("No step is selected. Click one, or press 1 to 9.")});
  } else {
    session_->execute(command);
  }
  return true;
}

// A digit selects a row of Next steps, or else a message in the cluster view.
bool KeyRouter::on_digit(int number) {
  if (pages_->shell().next_steps()->isVisible()) {
    pages_->shell().next_steps()->setFocus();
    return pages_->shell().next_steps()->choose_numbered(number);
  }
  PicturePanel* cluster = pages_->shell().cluster();
  if (!cluster->isVisible()) return false;
  const std::vector<Item>& items = cluster->picture().items;
  for (std::size_t i = 0; i < items.size(); ++i) {
    if (items[i].ref.kind != Ref::Kind::Message || --number > 0) continue;
    cluster->setFocus();
    cluster->choose(static_cast<int>(i));
    return true;
  }
  return false;
}

// These work at the prompt too, so that one key returns from whatever the presenter has tried.
bool KeyRouter::on_slide_key(int key) {
  if (!session_->presenter().is_presenting() || (key != Qt::Key_PageDown && key != Qt::Key_PageUp))
    return false;
  return session_->take(
      {.label = {}, .look = key == Qt::Key_PageDown ? "marks next" : "marks previous"});
}

// Presentation clickers send Page Up and Page Down, and a period to blank the screen.
bool KeyRouter::on_lecture_key(int key) {
  const OpenLab& lab = session_->lab();
  if (key == Qt::Key_PageDown && lab.speaks()) {
    if (lab.waits_for_answer() && !lab.has_points)
      return session_->lab_player().answer_lab(0), true;
    return pages_->guide().go_on(), true;
  }
  if (key == Qt::Key_PageDown) return controls_->step(), true;
  if (key == Qt::Key_PageUp) return controls_->step_back(), true;
  if (key != Qt::Key_Period) return false;
  blank_->setGeometry(window_->rect());
  blank_->show();
  blank_->raise();
  return true;
}

}  // namespace orrery::gui
