// Drives Play from a Qt timer. Controller::play_tick() decides what each tick does, how long its picture stays and when
// Play stops. The user's commands do not stop it.
#pragma once

#include <cstdint>
#include <functional>
#include <utility>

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
  // An index into kPlaySpeeds.
  void set_speed(int speed);
  int speed() const { return session_->stepper().play_pace().speed(); }
  // Play makes no step while this is true, so that the user acts on the moment that they saw.
  void wait_while(std::function<bool()> is_choosing) { is_choosing_ = std::move(is_choosing); }
  // Does what the timer would do next.
  void tick();

 Q_SIGNALS:
  // Play has started or stopped.
  void changed();
  void speed_changed();

 private:
  Session* session_;
  QTimer timer_;
  std::function<bool()> is_choosing_;
  std::size_t end_ = SIZE_MAX;  // where to stop
};

}  // namespace orrery::gui
