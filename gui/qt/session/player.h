// Drives Play from a Qt timer, at a pace that can be read. Controller::play_tick() decides what each tick does and when
// Play stops.
#pragma once

#include <optional>

#include <QObject>
#include <QTimer>

#include "gui/qt/session/session.h"

namespace orrery::gui {

class Player : public QObject {
  Q_OBJECT

 public:
  Player(Session* session, QObject* parent);

  void toggle();
  // Replays recorded history up to this position.
  void play_until(std::size_t position);
  void stop();
  bool is_playing() const { return timer_.isActive(); }
  // 0 = slow, 1, 2 = fast
  void set_pace(int pace);
  int pace() const { return pace_; }

 Q_SIGNALS:
  void changed();

 private:
  void turn();
  int pause() const;  // units: milliseconds

  Session* session_;
  QTimer timer_;
  int pace_ = 1;
  std::optional<std::size_t> end_;  // where to stop
};

}  // namespace orrery::gui
