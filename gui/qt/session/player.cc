#include "gui/qt/session/player.h"

#include <algorithm>
#include <array>

namespace orrery::gui {

namespace {

struct PlayPace {
  int narrated_ms;  // milliseconds between two narrated steps
  int phases;       // milliseconds between two ticks of `at_once` phases
  std::size_t at_once;
};

constexpr std::array<PlayPace, 3> kPlayPaces{{{2400, 250, 1}, {1200, 40, 4}, {500, 40, 60}}};

}  // namespace

Player::Player(Session* session, QObject* parent) : QObject(parent), session_(session) {
  connect(&timer_, &QTimer::timeout, this, &Player::turn);
}

int Player::pause() const {
  const PlayPace& pace = kPlayPaces[static_cast<std::size_t>(pace_)];
  return session_->detail() == scene::StepGranularity::Engineer ? pace.phases : pace.narrated_ms;
}

void Player::toggle() {
  if (is_playing()) return stop();
  timer_.start(pause());
  Q_EMIT changed();
  turn();
}

void Player::play_until(std::size_t position) {
  stop();
  end_ = position;
  if (session_->position() < position) toggle();
}

void Player::stop() {
  if (!is_playing()) return;
  end_.reset();
  timer_.stop();
  session_->end_play();
  Q_EMIT changed();
}

void Player::set_pace(int pace) {
  pace_ = std::clamp(pace, 0, static_cast<int>(kPlayPaces.size()) - 1);
  if (is_playing()) timer_.start(pause());
}

void Player::turn() {
  if (session_->is_busy()) return;
  timer_.setInterval(pause());
  const bool goes_on = session_->play_tick(kPlayPaces[static_cast<std::size_t>(pace_)].at_once);
  if (!goes_on || (end_ && session_->position() >= *end_)) stop();
}

}  // namespace orrery::gui
