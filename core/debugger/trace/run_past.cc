#include "trace/run_past.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "sim/replay.h"
#include "sim/world_lookups.h"

namespace orrery::trace {

RunPast::RunPast(const sim::Timeline& timeline) : run_(timeline) {
  worlds_.emplace(timeline.position(), timeline.world());
}

const sim::World& RunPast::world_at(std::size_t position) {
  // A known world that is this close is a shorter way than the timeline's last checkpoint.
  constexpr std::size_t kNear = 16;
  const auto later = worlds_.upper_bound(position);
  if (later == worlds_.begin() || position - std::prev(later)->first > kNear)
    return worlds_.emplace(position, run_.world_at(position)).first->second;
  const auto& [known, start] = *std::prev(later);
  if (known == position) return start;
  sim::World world = start;
  for (std::size_t at = known; at < position; ++at) sim::walk_on(run_, at, world);
  return worlds_.emplace(position, std::move(world)).first->second;
}

const sim::World& RunPast::world_before(std::size_t step) {
  constexpr std::size_t kNeighbors = 64;
  if (!worlds_.contains(step - 1)) {
    for (std::size_t at = step - std::min(step, kNeighbors); at < step; ++at) world_at(at);
  }
  return world_at(step - 1);
}

std::size_t RunPast::step_of_call(std::uint32_t client, std::uint64_t call, std::size_t until) {
  const auto has_call = [&](const sim::World& world) {
    const client::Client* caller = sim::find_client(world, client);
    return caller != nullptr && caller->calls().contains(call);
  };
  if (has_call(world_at(until))) return since(until, has_call);
  // The world forgets the calls of real clients.
  return last_action(run_, until, [&](const sim::Action& action) {
    const auto* sent = sim::external_client_submitted<client::ExternalClientRequest>(action);
    return sent != nullptr && sent->ticket == call && get<sim::Submit>(action).client == client;
  });
}

std::vector<std::size_t> RunPast::steps_behind(const std::vector<Blocker>& blockers,
                                               std::size_t position) {
  std::vector<std::size_t> out;
  for (const Blocker& blocker : blockers) {
    const std::size_t step = step_behind(blocker, run_, position);
    if (step != 0) out.push_back(end_of_partition(run_, step, position));
  }
  return out;
}

}  // namespace orrery::trace
