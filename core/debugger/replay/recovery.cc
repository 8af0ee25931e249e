#include "replay/recovery.h"

#include "base/seeded_random.h"
#include "sim/fault_repairs.h"

namespace orrery::explain {
namespace {

constexpr std::uint64_t kMaxStepsPerFuture = 100'000;
constexpr Nanos kTimePerFuture = seconds(10);

// Follows the default schedule, except that another future may first run an event that is due slightly later.
std::optional<sim::Action> next_in_future(const sim::World& world, Nanos until,
                                          std::uint64_t future, std::uint64_t i) {
  constexpr std::uint64_t kNear = 4;
  const auto due = world.next_due();
  if (!due || *due > until) return std::nullopt;
  const std::uint64_t roll = draw(future, Purpose::Schedule, 1, i);
  if (future == 0 || below(roll, 3) != 0) return world.next();
  std::uint64_t skip = below(mix(roll), kNear);
  for (const auto& [key, on] : world.event_queue()) {
    if (!world.held().contains(key.subject) && skip-- == 0) return action_of(world, key.subject);
  }
  return world.next();
}

}  // namespace

std::vector<sim::Action> power_failure_of(const sim::World& world, std::uint32_t only,
                                          const disk::CrashOutcome& survivors) {
  std::vector<sim::Action> out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!world.member(no).up() || (only != 0 && only != no)) continue;
    out.emplace_back(sim::Crash{.member = no, .survivors = survivors});
  }
  return out;
}

std::vector<sim::Action> all_repairs(const sim::World& world) {
  std::vector<sim::Action> out;
  for (std::uint32_t a = 1; a <= world.member_count(); ++a) {
    for (std::uint32_t b = 1; b <= world.member_count(); ++b) {
      const auto from = server::member_address(a);
      const auto to = server::member_address(b);
      if (world.network().is_cut(from, to)) out.emplace_back(sim::HealLink{from, to});
    }
  }
  for (const auto& what : invariants::all_held(world)) out.emplace_back(sim::ReleaseHold{what});
  for (const sim::Action& repair : sim::repairs_of(world)) out.push_back(repair);
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!world.member(no).up()) out.emplace_back(sim::Restart{.member = no});
  }
  return out;
}

sim::World recovered_future(sim::World world, std::uint64_t future) {
  const Nanos until = world.now() + kTimePerFuture.value();
  const auto next = [&](std::uint64_t i) { return next_in_future(world, until, future, i); };
  // The other members recover even if one cannot restart.
  const auto perform = [&](const sim::Action& action) {
    return world.perform(action) || holds_alternative<sim::Restart>(action);
  };
  recover(world, kMaxStepsPerFuture, next, perform);
  return world;
}

sim::World unrepaired_future(sim::World world) {
  const Nanos until = world.now() + kTimePerFuture.value();
  for (std::uint64_t i = 0; i < kMaxStepsPerFuture; ++i) {
    const auto action = next_in_future(world, until, 0, i);
    if (!action || !world.perform(*action)) break;
  }
  return world;
}

}  // namespace orrery::explain
