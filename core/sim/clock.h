// Clock models one member's clock drift relative to the world's time. It is piecewise linear: from each change on, it
// runs at a given percentage of the world's rate. It never goes backward, and past readings can still be queried.
//   invariant: at(when(own)) >= own, so a deadline has passed when the world reaches it.
//   note: this is Go's monotonic clock, which etcd's timers and leases use. For the wall clock, see fault_kinds.h.
#pragma once

#include <cstdint>
#include <optional>

#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "base/strong_types.h"

namespace orrery::sim {

inline constexpr std::uint32_t kRightPace = 100;     // units: percent of the world's pace
inline constexpr std::uint32_t kFastestPace = 1000;  // a pace of 0 stops the clock

class Clock {
 public:
  // Returns the clock's reading at this world time.
  Nanos at(Nanos moment) const;
  // The earliest world time, no earlier than the last rate change, at which the clock has reached `own`. Empty if the
  // clock is stopped before that.
  std::optional<Nanos> when(Nanos own) const;
  std::uint32_t pace() const { return stretches_.empty() ? kRightPace : stretches_.back().pace; }
  // Changes the rate from world time `moment` on.
  // requires: `moment` is no earlier than the previous change; pace <= kFastestPace
  void set_pace(Nanos moment, std::uint32_t pace);

  ORRERY_FIELDS(stretches_);
  friend bool operator==(const Clock&, const Clock&) = default;

 private:
  struct Stretch {
    Nanos from;  // a world time
    Nanos own;   // the clock's reading at that time
    std::uint32_t pace = kRightPace;

    ORRERY_FIELDS(from, own, pace);
    friend bool operator==(const Stretch&, const Stretch&) = default;
  };

  Stretch stretch_at(Nanos moment) const;

  Sequence<Stretch> stretches_;  // before the first, the clock equals the world's
};

}  // namespace orrery::sim
