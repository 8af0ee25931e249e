// Words a request's result for people. TracedRequest::result_at() knows only the run's events, so it calls a watcher
// "synced" even while its member's store is cut off from the cluster.
#pragma once

#include <cstddef>
#include <string>

#include "explain/trace/request.h"
#include "explain/trace/watch_obstacles.h"
#include "sim/world_lookups.h"

namespace orrery::trace {

// result_at(), but "starved" for a synced watcher that misses writes. `world` is the one at `position`.
inline std::string shown_result(const TracedRequest& request, std::size_t position,
                                const sim::World& world) {
  std::string result = request.result_at(position);
  const RpcAttempt* attempt = request.attempt_at(position);
  const bool is_starved = request.is_watch && result == "synced" && attempt != nullptr &&
                          sim::find_running(world, attempt->member) != nullptr &&
                          !starvation_obstacle(world, attempt->member).empty();
  if (is_starved) return "starved";
  return result;
}

}  // namespace orrery::trace
