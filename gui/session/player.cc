#include "gui/session/player.h"

#include <algorithm>
#include <array>

#include "gui/qt/paint/qt_strings.h"

namespace orrery::gui {

using namespace Qt::Literals::StringLiterals;

namespace {

struct PlayPace {
  int told;    // between two steps that are told. units: milliseconds
  int phases;  // between two turns of so many phases
  std::size_t at_once;
};

constexpr std::array<PlayPace, 3> kPlayPaces{{{2400, 250, 1}, {1200, 40, 4}, {500, 40, 60}}};

}  // namespace

Player::Player(Session* session, QObject* parent) : QObject(parent), session_(session) {
  connect(&timer_, &QTimer::timeout, this, &Player::turn);
}

int Player::pause() const {
  const PlayPace& pace = kPlayPaces[static_cast<std::size_t>(pace_)];
  return session_->detail() == Detail::Engineer ? pace.phases : pace.told;
}

void Player::toggle() {
  if (is_playing()) return stop();
  phases_ = 0;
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
  if (phases_ > 0) session_->note_performed(u"step "_s + q(phases_));
  phases_ = 0;
  Q_EMIT changed();
}

void Player::set_pace(int pace) {
  pace_ = std::clamp(pace, 0, static_cast<int>(kPlayPaces.size()) - 1);
  if (is_playing()) timer_.start(pause());
}

void Player::turn() {
  if (session_->is_busy()) return;
  timer_.setInterval(pause());
  const std::size_t from = session_->position();
  const bool done = session_->detail() == Detail::Engineer ? turn_phases() : session_->step();
  const bool is_there = end_ && session_->position() >= *end_;
  if (!done || is_there || session_->position() == from) stop();
}

bool Player::turn_phases() {
  const std::size_t left = session_->branch().length() - session_->position();
  const std::size_t wanted = kPlayPaces[static_cast<std::size_t>(pace_)].at_once;
  const bool in_past = left > 0;
  const std::size_t count = in_past ? std::min(left, wanted) : wanted;
  if (!in_past) phases_ += count;
  return session_->execute_quietly((in_past ? u"forward "_s : u"step "_s) + q(count));
}

}  // namespace orrery::gui
