#include "trace/watch_obstacles.h"

#include "base/text.h"
#include "sim/world_lookups.h"

namespace orrery::trace {
namespace {

std::int64_t revision_on(const sim::World& world, std::uint32_t member) {
  return world.member(member).running().store.current_revision();
}

std::int64_t newest_revision(const sim::World& world) {
  return sim::find_furthest(world)->store.current_revision();
}

Obstacle describe_watcher_ahead(const sim::World& world, std::uint32_t member,
                                std::int64_t wanted) {
  const server::Member& process = world.member(member);
  Obstacle lost;
  if (process.faults().is_damaged || process.installs() > 0) {
    lost = obstacle_of(world,
                       {{.kind = Blocker::Kind::LostDisk, .at = server::member_address(member)}});
  }
  return with_obstacle(
      text("The watcher waits for revision {}, but n{}'s store is only at revision {}, so writes "
           "before revision {} are not delivered",
           wanted, member, revision_on(world, member), wanted),
      lost);
}

}  // namespace

Obstacle starvation_obstacle(const sim::World& world, std::uint32_t member) {
  if (revision_on(world, member) >= newest_revision(world)) return {};
  const Obstacle out = apply_obstacle(world, member, sim::find_furthest(world)->applied);
  return out.blockers.empty() ? Obstacle() : out;
}

Obstacle delivery_obstacle(const sim::World& world, std::uint32_t member, std::uint32_t client) {
  const server::Address address = server::client_address(client);
  Obstacle out = process_obstacle(world, member);
  if (out.empty()) out = link_obstacle(world, server::member_address(member), address);
  if (!out.empty()) return out;
  for (const auto& [subject, is_held] : world.held()) {
    if (subject.kind != sim::Subject::Kind::Lane || subject.owner != member) continue;
    const server::LaneId& lane = subject.lane;
    const server::StreamLane* stream = world.member(member).running().streams.find(lane.no);
    const bool sends =
        lane.kind == server::LaneKind::StreamSend && stream != nullptr && stream->client == address;
    if (sends || (lane.kind == server::LaneKind::Transport && lane.no == client))
      return lane_obstacle(world, member, lane);
  }
  return {};
}

Obstacle describe_synced_watcher(const sim::World& world, std::uint32_t member,
                                 std::uint32_t client, std::int64_t wanted) {
  if (const Obstacle starved = starvation_obstacle(world, member); !starved.empty()) {
    return with_obstacle(
        text("The watcher is starved, because n{}'s store is at revision {} and the cluster at {}",
             member, revision_on(world, member), newest_revision(world)),
        starved);
  }
  if (wanted > revision_on(world, member) + 1) return describe_watcher_ahead(world, member, wanted);
  if (const Obstacle stuck = delivery_obstacle(world, member, client); !stuck.empty()) {
    return with_obstacle(
        text("The watcher on n{} is synced, but its events do not reach c{}", member, client),
        stuck);
  }
  if (const Obstacle apart = leader_obstacle(world, member); !apart.blockers.empty()) {
    return with_obstacle(
        text("The watcher is synced with n{}'s store, which new writes do not reach", member),
        apart);
  }
  return {
      text("The watcher on n{} is synced: each write to its keys notifies it directly.", member)};
}

std::string starvation_label(const sim::World& world, std::uint32_t member, std::int64_t wanted) {
  const std::int64_t revision = revision_on(world, member);
  if (!starvation_obstacle(world, member).empty()) {
    return text("starved: n{} is at revision {} of {}", member, revision, newest_revision(world));
  }
  return wanted > revision + 1 ? text("awaits revision {}; n{} is at {}", wanted, member, revision)
                               : std::string();
}

}  // namespace orrery::trace
