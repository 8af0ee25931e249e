// Words a request's result for people. TracedRequest::result_at() knows only the run's events, so it calls a watcher
// "synced" even while its member's store is cut off from the cluster.
#pragma once

#include <cstddef>
#include <string>

#include "sim/world_lookups.h"
#include "trace/request.h"
#include "trace/watch_obstacles.h"

namespace orrery::trace {

// result_at(), but "starved" for a synced watcher that misses writes. `world` is the one at `position`.
inline std::string shown_result(const TracedRequest& request, std::size_t position,
                                const sim::World& world) {
  const RpcAttempt* attempt = request.attempt_at(position);
  const bool is_open = request.is_watch && !request.has_ended(position) && attempt != nullptr &&
                       attempt->find(TraceStage::Crashed, position) == nullptr;
  const Milestone* placed = is_open ? attempt->find_last(TraceStage::Placed, position) : nullptr;
  const bool is_starved = placed != nullptr &&
                          static_cast<watch::Place>(placed->number) == watch::Place::Synced &&
                          sim::find_running(world, attempt->member) != nullptr &&
                          !starvation_obstacle(world, attempt->member).empty();
  return is_starved ? "starved" : request.result_at(position);
}

}  // namespace orrery::trace
