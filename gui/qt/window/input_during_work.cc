// Decides what becomes of the keys and clicks that arrive during long work. The console's line can be edited at once,
// Escape stops the work, and the rest waits in the InputQueue.
#include <QApplication>
#include <QKeyEvent>

#include "gui/qt/panels/console_panel.h"
#include "gui/qt/shell/headline.h"
#include "gui/qt/window/key_router.h"

namespace orrery::gui {

namespace {

bool is_modifier_key(int key) {
  return (key >= Qt::Key_Shift && key <= Qt::Key_ScrollLock) || key == Qt::Key_AltGr ||
         key == Qt::Key_Super_L || key == Qt::Key_Super_R;
}

// Completion and history depend on the commands that wait, and the arrows step while the line is empty.
bool edits_or_enters_line(const QKeyEvent& key, const QLineEdit& line) {
  switch (key.key()) {
    case Qt::Key_Backspace:
    case Qt::Key_Delete: return true;
    case Qt::Key_Return:
    case Qt::Key_Enter: return !key.modifiers().testFlag(Qt::ControlModifier);
    case Qt::Key_Left:
    case Qt::Key_Right:
    case Qt::Key_Home:
    case Qt::Key_End: return !line.text().isEmpty();
    default: return is_character(key) || key.matches(QKeySequence::Paste);
  }
}

bool is_of_console(ConsolePanel& console, const QWidget* widget) {
  return console.isAncestorOf(widget) || console.prompt_row()->isAncestorOf(widget);
}

}  // namespace

void KeyRouter::hold_key(const QWidget* receiver, QKeyEvent& key) {
  // The key that started the work goes on to the focused widget's parents when the work ends.
  const QWidget* focus = QApplication::focusWidget();
  const bool is_passed_on =
      !session_->is_busy() && receiver != focus && receiver->isAncestorOf(focus);
  if (is_passed_on || is_modifier_key(key.key())) return;
  if (key.key() == Qt::Key_Escape) return session_->input().stop_work();
  if (pages_->shows_shell() && !session_->input().has_keys()) {
    if (start_command(key)) return;
    QLineEdit* line = pages_->shell().console()->line();
    if (line->hasFocus() && edits_or_enters_line(key, *line)) {
      line->event(&key);
      return;
    }
  }
  // A shortcut that is held down would pile up, and go on acting long after its release.
  if (!key.isAutoRepeat() || is_character(key)) session_->input().add_key(key, window_);
}

// Only a button whose meaning is fixed can wait. Anything else may be gone or mean something else after the work.
bool KeyRouter::hold_click(QWidget* widget) {
  if (notices_->isAncestorOf(widget) ||
      (pages_->shows_shell() && is_of_console(*pages_->shell().console(), widget)))
    return false;
  const QPointer<QAbstractButton> button = qobject_cast<QAbstractButton*>(widget);
  const bool is_why = pages_->shows_shell() && widget == pages_->shell().headline()->why();
  if (button != nullptr && (is_why || pages_->tools().isAncestorOf(widget))) {
    session_->input().submit(button->text(), [button] {
      if (button != nullptr) button->click();
    });
    return true;
  }
  session_->input().submit({}, [notices = QPointer<NoticeBar>(notices_)] {
    if (notices == nullptr) return;
    notices->show_notice(
        {.message = phrase("Your click had no effect, because Orrery was busy. Click again.")});
  });
  return true;
}

}  // namespace orrery::gui
