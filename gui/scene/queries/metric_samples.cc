#include "gui/scene/queries/metric_samples.h"

#include <algorithm>

#include "gui/scene/base/memo.h"
#include "mvcc/store.h"
#include "script/console/show/server_log.h"

namespace orrery::scene {
namespace {

constexpr Nanos kFirstDistance(25'000'000);
constexpr std::uint64_t kSlowFsyncMs = 10;

Sample sample_of(const sim::World& world, Nanos at, std::size_t position) {
  Sample out{.at = at, .position = position, .members = {}};
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Member& member = world.member(no);
    out.members.push_back(member.up() ? std::optional(figures_of(member)) : std::nullopt);
  }
  return out;
}

// The last position in [low, high] whose time is at most `at`.
// requires: the time at `low` is at most `at`
std::size_t position_at(sim::Timeline& timeline, std::size_t low, std::size_t high, Nanos at) {
  while (low < high) {
    const std::size_t middle = low + (high - low + 1) / 2;
    if (timeline.world_at(middle).now() <= at) {
      low = middle;
    } else {
      high = middle - 1;
    }
  }
  return low;
}

}  // namespace

std::uint64_t key_count(const server::VolatileState& memory) {
  const auto all = mvcc::KeyInterval::of({}, BytesView("\0", 1));
  const std::int64_t revision = memory.store.current_revision();
  static Memo<std::int64_t, 24> memo;
  const Digest input = combine(digest_of(memory.store.index()), digest_of(revision));
  return static_cast<std::uint64_t>(
      *memo.get(input, [&] { return memory.store.index().count(all, revision); }));
}

Figures figures_of(const server::Member& member) {
  const server::VolatileState& memory = member.running();
  const Nanos fsync = script::slow_wal_fsync(member);
  return {.keys = key_count(memory),
          .revision = static_cast<std::uint64_t>(memory.store.current_revision()),
          .auth_revision = memory.auth.revision(),
          .wal_fsync_ms = static_cast<std::uint64_t>(fsync.value() / 1'000'000),
          .pending_proposals = memory.waiters.size()};
}

bool has_slow_fsync(const Series& series) {
  const auto is_slow = [](const std::optional<Figures>& member) {
    return member && member->wal_fsync_ms > kSlowFsyncMs;
  };
  return std::ranges::any_of(series.samples, [&](const Sample& sample) {
    return std::ranges::any_of(sample.members, is_slow);
  });
}

std::uint64_t spread(const Sample& sample, std::uint64_t Figures::* figure) {
  std::optional<std::uint64_t> least;
  std::uint64_t max_value = 0;
  for (const auto& member : sample.members) {
    if (!member) continue;
    const std::uint64_t value = (*member).*figure;
    least = std::min(least.value_or(value), value);
    max_value = std::max(max_value, value);
  }
  return least ? max_value - *least : 0;
}

std::vector<bool> alerts(const Series& series, std::uint64_t Figures::* figure) {
  std::vector<bool> out;
  std::size_t in_a_row = 0;
  for (const Sample& sample : series.samples) {
    in_a_row = spread(sample, figure) > kTolerance ? in_a_row + 1 : 0;
    out.push_back(in_a_row >= kAlertAfter);
  }
  return out;
}

const Series& Sampler::update(const sim::Timeline& timeline) {
  const Nanos now = timeline.world().now();
  if (timeline.branch() != branch_ || series_.distance == Nanos(0)) {
    series_ = {.distance = kFirstDistance, .samples = {}};
    branch_ = timeline.branch();
  }
  std::erase_if(series_.samples, [&](const Sample& one) {
    return one.at > now || one.position > timeline.position();
  });
  while (now.value() / series_.distance.value() >= static_cast<std::int64_t>(kMaxSamples)) {
    series_.distance = Nanos(series_.distance.value() * 2);
  }
  std::erase_if(series_.samples,
                [&](const Sample& one) { return one.at.value() % series_.distance.value() != 0; });
  const Nanos from =
      series_.samples.empty() ? Nanos(0) : series_.samples.back().at + series_.distance.value();
  sim::Timeline copy = timeline;  // the cursor's timeline is only read
  for (Nanos at = from; at <= now; at = at + series_.distance.value()) {
    const std::size_t low = series_.samples.empty() ? 0 : series_.samples.back().position;
    const std::size_t position = position_at(copy, low, timeline.position(), at);
    series_.samples.push_back(sample_of(copy.world_at(position), at, position));
  }
  return series_;
}

}  // namespace orrery::scene
