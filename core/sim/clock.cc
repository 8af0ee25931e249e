// Implements the arithmetic of member clocks and their conversion to the world's time.
#include "sim/clock.h"

#include <algorithm>

#include "base/assert.h"
#include "base/text.h"
#include "sim/external_node/dispatch.h"
#include "sim/merged_cluster.h"
#include "sim/world.h"

namespace orrery::sim {

namespace {

constexpr std::int64_t kWhole = kRightPace;
// A time beyond any run, to which later times are clamped.
constexpr std::int64_t kFarAway = INT64_MAX / 4;

}  // namespace

Clock::Stretch Clock::stretch_at(Nanos moment) const {
  for (std::size_t i = stretches_.size(); i > 0; --i) {
    if (stretches_[i - 1].from <= moment) return stretches_[i - 1];
  }
  return {};
}

Nanos Clock::at(Nanos moment) const {
  const Stretch stretch = stretch_at(moment);
  const std::int64_t passed = moment - stretch.from;
  const std::int64_t pace = stretch.pace;
  return stretch.own + (passed / kWhole * pace + passed % kWhole * pace / kWhole);
}

std::optional<Nanos> Clock::when(Nanos own) const {
  const Stretch stretch = stretches_.empty() ? Stretch{} : stretches_.back();
  const std::int64_t ahead = own - stretch.own;
  if (ahead <= 0) return stretch.from;
  const std::int64_t pace = stretch.pace;
  if (pace == 0) return std::nullopt;
  if (ahead / pace >= kFarAway / kWhole) return Nanos(kFarAway);
  return stretch.from + (ahead / pace * kWhole + (ahead % pace * kWhole + pace - 1) / pace);
}

void Clock::set_pace(Nanos moment, std::uint32_t pace) {
  check(pace <= kFastestPace, "the clock rate does not exceed the maximum");
  check(stretches_.empty() || stretches_.back().from <= moment,
        "clock rate changes are in chronological order");
  stretches_.push_back({.from = moment, .own = at(moment), .pace = pace});
}

Nanos World::clock_of(std::uint32_t no, Nanos moment) const {
  if (!elsewhere_.joined.empty()) return MergedCluster::clock_of(*this, no, moment);
  const Clock* clock = clocks_.empty() ? nullptr : clocks_.find(no);
  return clock == nullptr ? moment : clock->at(moment);
}

// The event queue uses the world's time, so convert the deadline from the member's clock.
server::Readiness World::readiness(const server::Member& member, const server::LaneId& lane) const {
  const server::Readiness ready = member_readiness(member, lane);
  if (clocks_.empty() || !ready.enabled || ready.due == Nanos(0)) return ready;
  const Clock* clock = clocks_.find(member.no());
  if (clock == nullptr) return ready;
  const auto when = clock->when(ready.due);
  /// Go on only if the member's clock will reach the time that this goroutine is waiting for. It shows
  /// `clock->at(now_)`, and the wait ends at `ready.due`.
  if (!when.has_value()) {
    return server::kBlocked;
  }
  return server::ready_at(*when);
}

Result<void> World::act(ActionContext& /*effects*/, const SetClock& action) {
  const std::uint32_t no = action.member;
  if (no < 1 || no > members_.size()) {
    return fail(Errc::NotFound, text("there is no member n{}", no));
  }
  if (action.pace > kFastestPace) {
    return fail(
        Errc::LimitExceeded,
        text("a member's clock can run at no more than {} percent of normal speed", kFastestPace));
  }
  const Clock* known = clocks_.find(no);
  Clock clock = known == nullptr ? Clock{} : *known;
  if (clock.pace() == action.pace) {
    return fail(Errc::InvalidState,
                text("n{}'s clock already runs at {} percent of normal speed", no, action.pace));
  }
  clock.set_pace(now_, action.pace);
  clocks_.put(no, std::move(clock));
  if (!member(no).up()) return {};
  server::Member& changed = edit_member(no);
  for (const server::LaneId& lane : member_lanes(changed)) refresh_lane(no, changed, lane);
  return {};
}

}  // namespace orrery::sim
