// Routes key presses. No letter is a shortcut: outside a text field and Why?, typing goes to the console.
#include <algorithm>

#include <QAbstractItemView>
#include <QApplication>
#include <QComboBox>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QTreeView>

#include "gui/qt/main_window.h"
#include "gui/qt/paint/qt_strings.h"
#include "gui/qt/panels/console_panel.h"
#include "gui/qt/panels/next_steps_panel.h"
#include "gui/qt/start_page/book_page.h"
#include "gui/qt/start_page/story_page.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

bool is_letter(int key) {
  return key >= Qt::Key_A && key <= Qt::Key_Z;
}

// Ignores Shift for punctuation, because keyboard layouts differ in which characters need it.
QKeyCombination pressed_key(const QKeyEvent& event) {
  Qt::KeyboardModifiers modifiers = event.modifiers() & ~Qt::KeypadModifier;
  const int key = event.key() == Qt::Key_Enter ? Qt::Key_Return : event.key();
  const bool is_sign = key < Qt::Key_Escape && !is_letter(key) && key != Qt::Key_Space;
  if (is_sign) modifiers &= ~Qt::ShiftModifier;
  return QKeyCombination(modifiers, static_cast<Qt::Key>(key));
}

bool has_key(const WindowCommand& command, const QKeyCombination& pressed) {
  return std::ranges::any_of(command.keys, [&](const QString& key) {
    return QKeySequence::fromString(key)[0] == pressed;
  });
}

// Whether the focused widget has a use of its own for a key that is also a shortcut.
bool is_used_by_focus(int key) {
  QWidget* focus = QApplication::focusWidget();
  auto* panel = qobject_cast<PicturePanel*>(focus);
  const bool is_button = qobject_cast<QAbstractButton*>(focus) != nullptr;
  if (key == Qt::Key_Space) return is_button;
  if (key == Qt::Key_Left || key == Qt::Key_Right) {
    if (panel != nullptr) return !panel->is_cluster();
    return qobject_cast<QAbstractItemView*>(focus) != nullptr;
  }
  const bool is_view_key = key == Qt::Key_Home || key == Qt::Key_End || key == Qt::Key_Slash;
  return is_view_key && panel != nullptr && !panel->picture().fields.empty();
}

}  // namespace

bool MainWindow::is_typing() const {
  const QWidget* focus = QApplication::focusWidget();
  if (qobject_cast<const QLineEdit*>(focus) != nullptr) return true;
  if (qobject_cast<const QComboBox*>(focus) != nullptr) return true;
  const auto* text = qobject_cast<const QPlainTextEdit*>(focus);
  return text != nullptr && !text->isReadOnly();
}

bool MainWindow::eventFilter(QObject* watched, QEvent* event) {
  const QEvent::Type type = event->type();
  const bool is_hand = type == QEvent::MouseButtonPress || type == QEvent::MouseButtonDblClick ||
                       type == QEvent::ContextMenu;
  if ((type != QEvent::KeyPress && !is_hand) || !watched->isWidgetType()) return false;
  auto* widget = static_cast<QWidget*>(watched);
  const bool floats = widget->window()->windowType() == Qt::Tool &&
                      widget->window()->parentWidget() != nullptr &&
                      widget->window()->parentWidget()->window() == this;
  if (widget->window() != this && !floats) return false;
  // By their next action, the user has seen which run they are in.
  if (!notices_->underMouse() && !notices_->isAncestorOf(widget))
    notices_->dismiss(Notice::Topic::Beside);
  const bool must_wait = session_->input().is_holding();
  if (is_hand) return must_wait && hold_click(widget);
  auto* key = static_cast<QKeyEvent*>(event);
  if (must_wait) return hold_key(widget, *key), true;
  if (QApplication::activeModalWidget() != nullptr ||
      QApplication::activePopupWidget() != nullptr) {
    return false;
  }
  if (tour_->isVisible()) return false;  // the tour handles its own keys
  if (blank_->isVisible()) return blank_->hide(), true;
  return start_command(*key) || on_key(pressed_key(*key));
}

bool MainWindow::start_command(const QKeyEvent& key) {
  if (!shows_shell() || is_typing() || !is_character(key) || !key.text().front().isLetter())
    return false;
  if (shell().why()->hasFocus() && shell().why()->type_in_field(key.text())) return true;
  PromptLine* line = shell().console()->line();
  shell().focus_console();
  line->end(false);
  line->insert(key.text());
  return true;
}

// Editing keys belong to the text field. The search box handles Escape itself.
std::optional<bool> MainWindow::on_key_while_typing(int key, bool is_text) {
  if (key == Qt::Key_Escape) return !tools_->search()->line()->hasFocus() && on_escape();
  const bool is_function_key = key >= Qt::Key_F1 && key <= Qt::Key_F35;
  const bool edits = is_text || (is_letter(key) && QString(u"ACVXZY"_s).contains(QChar(key)));
  if (is_function_key || !edits) return std::nullopt;
  // An empty console has nothing to edit, so stepping and Undo go on working after a command.
  const bool is_idle = shows_shell() && shell().console()->line()->hasFocus() &&
                       shell().console()->line()->text().isEmpty();
  const bool acts =
      is_text ? key == Qt::Key_Left || key == Qt::Key_Right : key == Qt::Key_Z || key == Qt::Key_Y;
  return is_idle && acts ? std::nullopt : std::optional(false);
}

std::optional<bool> MainWindow::on_plain_key(int key) {
  if (view_ == WindowView::Start && start().on_key(key)) return true;
  if (view_ == WindowView::BugStory && story().on_key(key)) return true;
  if (view_ == WindowView::Book && book().on_key(key)) return true;
  if (key == Qt::Key_Escape) return on_escape();
  if (view_ == WindowView::Lecture && on_lecture_key(key)) return true;
  if (key == Qt::Key_Return) return on_enter();
  if (key >= Qt::Key_1 && key <= Qt::Key_9 && shows_shell()) return on_digit(key - Qt::Key_0);
  return is_used_by_focus(key) ? std::optional(false) : std::nullopt;
}

bool MainWindow::on_key(const QKeyCombination& pressed) {
  const int key = pressed.key();
  const bool plain = pressed.keyboardModifiers() == Qt::NoModifier;
  const bool is_text = plain || pressed.keyboardModifiers() == Qt::ShiftModifier;
  std::optional<bool> done;
  if (is_typing()) {
    done = on_key_while_typing(key, is_text);
  } else if (plain) {
    done = on_plain_key(key);
  }
  if (done) return *done;
  const bool is_function_key = key >= Qt::Key_F1 && key <= Qt::Key_F35;
  if (!shows_shell() && is_text && !is_function_key && key != Qt::Key_Question) return false;
  const auto found = std::ranges::find_if(
      commands_, [&](const WindowCommand& command) { return has_key(command, pressed); });
  if (found == commands_.end()) return false;
  leave_start_for(found->menu);
  found->act();
  return true;
}

// Escape leaves the innermost mode or page.
bool MainWindow::on_escape() {
  if (player_->is_playing()) {
    player_->stop();
  } else if (view_ == WindowView::Symptoms) {
    show_view(WindowView::Start);
  } else if (view_ == WindowView::BugStory) {
    show_view(WindowView::Symptoms);
  } else if (view_ == WindowView::Book) {
    show_view(before_book_);
  } else if (view_ == WindowView::History) {
    show_view(before_history_);
  } else if (!shows_shell()) {
    if (view_ != WindowView::Start) show_shell();
  } else if (is_typing()) {
    if (shell().console()->line()->hasFocus()) shell().console()->line()->clear();
    main_part()->setFocus();
  } else if (!shell().leave_overlay()) {
    view_ == WindowView::Lecture ? show_view(before_lecture_) : session_->select({});
  }
  return true;
}

// Enter runs the selected item and never falls back to a step.
bool MainWindow::on_enter() {
  const QWidget* focus = QApplication::focusWidget();
  if (qobject_cast<const QAbstractButton*>(focus) != nullptr) return false;
  if (view_ == WindowView::History) return history().show_next(), true;
  if (view_ == WindowView::Findings && findings_.on_enter) return findings_.on_enter(), true;
  if (!shows_shell() || focus != shell().next_steps()->view()) return false;
  const QString command = shell().next_steps()->chosen_command();
  if (command.isEmpty()) {
    notices_->show_notice({.message = phrase("No step is selected. Click one, or press 1 to 9.")});
  } else {
    session_->execute(command);
  }
  return true;
}

// A digit selects a row of Next steps, or else a message in the cluster view.
bool MainWindow::on_digit(int number) {
  if (shell().next_steps()->isVisible()) {
    shell().next_steps()->setFocus();
    return shell().next_steps()->choose_numbered(number);
  }
  PicturePanel* cluster = shell().cluster();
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

// Presentation clickers send Page Up and Page Down, and a period to blank the screen.
bool MainWindow::on_lecture_key(int key) {
  const OpenLab& lab = session_->lab();
  if (key == Qt::Key_PageDown && lab.speaks()) {
    if (lab.waits_for_answer() && !lab.has_points)
      return session_->lab_player().answer_lab(0), true;
    return guide().go_on(), true;
  }
  if (key == Qt::Key_PageDown) return step(), true;
  if (key == Qt::Key_PageUp) return step_back(), true;
  if (key != Qt::Key_Period) return false;
  blank_->setGeometry(rect());
  blank_->show();
  blank_->raise();
  return true;
}

}  // namespace orrery::gui
