// PlayPace decides how far each tick of Play goes, and how long its picture stays, for both front ends.
//
// Play stops at each event, and stays longer at a notable one. It hurries through heartbeats, and through bulk work:
// events of a kind that it has just shown several times. A fault, a command or a pause in the run makes every kind
// new again.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string_view>

#include "narration/narration.h"
#include "sim/external_node_interface.h"
#include "sim/timeline.h"

namespace orrery::gui {

struct PlaySpeed {
  std::string_view label;
  int percent = 100;
};

// From the slowest to the fastest.
inline constexpr std::array kPlaySpeeds{PlaySpeed{"0.25\u00d7", 25}, PlaySpeed{"0.5\u00d7", 50},
                                        PlaySpeed{"1\u00d7", 100}, PlaySpeed{"2\u00d7", 200},
                                        PlaySpeed{"4\u00d7", 400}};
inline constexpr int kNormalPlaySpeed = 2;

struct PlayTick {
  std::size_t steps = 0;  // 0 if nothing can happen without input
  int millis = 0;         // until the next tick
};

class PlayPace {
 public:
  // Previews the steps after the cursor, recorded ones first, up to the position `end`. A step of the rank `limit` or
  // above is an event.
  PlayTick next_tick(const sim::Timeline& timeline, const sim::ExternalNodeInterface& programs,
                     narration::Rank limit, std::size_t end);
  void forget_shown() {
    shown_.clear();
    is_in_bulk_ = false;
  }
  // How long the result of a command stays that the user gave during Play.
  int millis_after_command() const;

  // An index into kPlaySpeeds, which is clamped.
  void set_speed(int speed);
  int speed() const { return speed_; }

 private:
  // Returns how long the step deserves to stay, or 0 if Play may pass it.
  int note_step(const sim::World& before, const sim::Action& action, const sim::World& after,
                narration::Rank limit);
  int at_speed(int duration) const;

  int speed_ = kNormalPlaySpeed;
  std::map<std::string_view, std::uint32_t> shown_;  // events, by the kind of their sentence
  bool is_in_bulk_ = false;                          // the last event was passed
  Nanos last_event_;
};

// The time that a reader needs for a text and a look at its picture.
int reading_millis(std::string_view sentences);

}  // namespace orrery::gui
