// InputQueue keeps the commands, keys and clicks that arrive during long work, and delivers them in order when it
// has ended. Input that arrives before the queue is empty waits too, so that it overtakes nothing.
#pragma once

#include <deque>
#include <functional>

#include <QStringList>
#include <QTimer>

class QKeyEvent;

namespace orrery::gui {

class Session;

class InputQueue {
 public:
  explicit InputQueue(Session* session);

  // Whether new input has to wait.
  bool is_holding() const;
  // Calls `act` now, or else in its turn. Input without a label is left out of labels(), and survives cancel().
  void submit(const QString& label, std::function<void()> act);
  // In its turn, the key goes to the widget that has the focus then, or else to `window`.
  void add_key(const QKeyEvent& key, QWidget* window);
  // A waiting key may move the focus, so it is not known yet where later text belongs.
  bool has_keys() const;
  // What waits, in order. Typed characters are joined into lines.
  QStringList labels() const;
  // Discards what waits, and lists it in the console.
  void cancel();
  // Stops the running work too, since what waits was meant to follow the whole of it.
  void stop_work();

 private:
  struct Input {
    enum class Kind : std::uint8_t { Action, Key, Character };
    Kind kind = Kind::Action;
    QString label;
    std::function<void()> act;
  };

  void add(Input input);
  void schedule();
  void deliver_next();

  Session* session_;
  std::deque<Input> waiting_;
  QTimer timer_;
  bool is_delivering_ = false;
};

// Whether the key types a character, as opposed to being a shortcut or an editing key.
bool is_character(const QKeyEvent& key);

}  // namespace orrery::gui
