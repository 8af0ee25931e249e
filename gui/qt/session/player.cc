#include "gui/qt/session/player.h"

#include <algorithm>

#include <QElapsedTimer>

namespace orrery::gui {

Player::Player(Session* session, QObject* parent) : QObject(parent), session_(session) {
  connect(&timer_, &QTimer::timeout, this, &Player::tick);
  // A tick sets its own interval afterward, so this one is for the user's commands.
  connect(session_, &Session::cursor_moved, this, [this] {
    if (is_playing()) timer_.start(session_->stepper().play_pace().millis_after_command());
  });
}

void Player::toggle() {
  if (is_playing()) return stop();
  session_->stepper().play_pace().forget_shown();
  timer_.start(session_->stepper().play_pace().millis_after_command());
  Q_EMIT changed();
  tick();
}

void Player::play_until(std::size_t position) {
  stop();
  if (session_->position() >= position) return;
  end_ = position;
  toggle();
}

void Player::stop() {
  if (!is_playing()) return;
  end_ = SIZE_MAX;
  timer_.stop();
  session_->stepper().end_play();
  Q_EMIT changed();
}

void Player::set_speed(int speed) {
  session_->stepper().play_pace().set_speed(speed);
  if (is_playing()) timer_.start(session_->stepper().play_pace().millis_after_command());
  Q_EMIT speed_changed();
}

void Player::tick() {
  // Leaves time to repaint on a machine that cannot keep up.
  constexpr qint64 kLeastMillis = 10;
  if (!is_playing() || session_->is_busy() || (is_choosing_ && is_choosing_())) return;
  QElapsedTimer spent;
  spent.start();
  const std::optional<int> millis = session_->stepper().play_tick(end_);
  if (!millis) return stop();
  // A long tick handles events, and one of them may have been Pause.
  if (is_playing())
    timer_.start(static_cast<int>(std::max(kLeastMillis, *millis - spent.elapsed())));
}

}  // namespace orrery::gui
