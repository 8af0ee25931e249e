#include "gui/qt/session/input_queue.h"

#include <algorithm>
#include <memory>
#include <utility>

#include <QApplication>
#include <QKeyEvent>
#include <QPointer>
#include <QScopedValueRollback>
#include <QWidget>

#include "gui/qt/session/session.h"

namespace orrery::gui {
namespace {

// A dialog that an earlier key has opened may not be the active window yet.
QWidget* key_receiver(QWidget* window) {
  for (QWidget* top : {QApplication::activePopupWidget(), QApplication::activeModalWidget(),
                       QApplication::activeWindow(), window}) {
    if (top != nullptr) return top->focusWidget() != nullptr ? top->focusWidget() : top;
  }
  return nullptr;
}

// Space clicks a button when it is released.
void press_and_release(const QKeyEvent& key, QWidget* window) {
  const QPointer<QWidget> receiver = key_receiver(window);
  for (const QEvent::Type type : {QEvent::KeyPress, QEvent::KeyRelease}) {
    QKeyEvent event(type, key.key(), key.modifiers(), key.text());
    if (receiver != nullptr) QCoreApplication::sendEvent(receiver, &event);
  }
}

}  // namespace

bool is_character(const QKeyEvent& key) {
  const bool is_chord =
      (key.modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier)) != 0;
  return !is_chord && !key.text().isEmpty() && key.text().front().isPrint();
}

InputQueue::InputQueue(Session* session) : session_(session) {
  timer_.setSingleShot(true);
  QObject::connect(&timer_, &QTimer::timeout, &timer_, [this] { deliver_next(); });
  QObject::connect(session, &Session::rested, &timer_, [this] { schedule(); });
}

bool InputQueue::is_holding() const {
  return session_->is_busy() || (!waiting_.empty() && !is_delivering_);
}

void InputQueue::submit(const QString& label, std::function<void()> act) {
  if (!is_holding()) return act();
  add({.label = label, .act = std::move(act)});
}

void InputQueue::add_key(const QKeyEvent& key, QWidget* window) {
  const bool types = is_character(key);
  add({.kind = types ? Input::Kind::Character : Input::Kind::Key,
       .label = types ? key.text() : QKeySequence(key.keyCombination()).toString(),
       .act = [copy = std::shared_ptr<QKeyEvent>(key.clone()), to = QPointer<QWidget>(window)] {
         press_and_release(*copy, to);
       }});
}

bool InputQueue::has_keys() const {
  return std::ranges::any_of(waiting_,
                             [](const Input& one) { return one.kind != Input::Kind::Action; });
}

QStringList InputQueue::labels() const {
  QStringList out;
  bool is_in_line = false;
  for (const Input& one : waiting_) {
    if (one.label.isEmpty()) continue;
    const bool types = one.kind == Input::Kind::Character;
    if (is_in_line && types) {
      out.back() += one.label;
    } else if (one.label == u" ") {
      out << QKeySequence(Qt::Key_Space).toString();
      continue;
    } else if (!is_in_line || one.label != u"Return") {
      out << one.label;
    }
    is_in_line = types;
  }
  return out;
}

// The notes wait for the running command, so that they do not come between it and its output.
void InputQueue::cancel() {
  const QStringList canceled = labels();
  std::erase_if(waiting_, [](const Input& one) { return !one.label.isEmpty(); });
  for (const QString& label : canceled) {
    submit({}, [this, label] {
      session_->transcript().note("Canceled before it ran: " + label.toStdString());
    });
  }
  Q_EMIT session_->input_changed();
}

void InputQueue::stop_work() {
  session_->stop();
  cancel();
}

void InputQueue::add(Input input) {
  waiting_.push_back(std::move(input));
  schedule();
  Q_EMIT session_->input_changed();
}

void InputQueue::schedule() {
  if (!waiting_.empty() && !timer_.isActive()) timer_.start(0);
}

// One input for each turn of the event loop, so that the window reacts to it before the next, as if it were typed now.
void InputQueue::deliver_next() {
  if (session_->is_busy() || waiting_.empty()) return;
  const Input next = std::move(waiting_.front());
  waiting_.pop_front();
  Q_EMIT session_->input_changed();
  const QScopedValueRollback delivering(is_delivering_, true);
  next.act();
  schedule();
}

}  // namespace orrery::gui
