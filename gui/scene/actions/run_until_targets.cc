#include "gui/scene/actions/run_until_targets.h"

#include <algorithm>
#include <array>

#include "base/text.h"
#include "gui/scene/queries/entry_message_lookup.h"

namespace orrery::scene {
namespace {

// Signed, because a store that was never compacted has the compact revision -1.
template <class Of>
std::int64_t max_over_members(const sim::World& world, Of&& of) {
  std::int64_t max_value = 0;
  for (const server::VolatileState* memory : sim::all_running(world)) {
    max_value = std::max(max_value, static_cast<std::int64_t>(of(*memory)));
  }
  return max_value;
}

// Waits for the first client that has a call in progress.
std::string next_answer(const sim::World& world, std::uint32_t /*member*/) {
  for (const auto& [no, client] : world.clients()) {
    if (client->open_calls().empty()) continue;
    return text("c{}.answers > {}", no, client->calls().size() - client->open_calls().size());
  }
  return "any c in clients: c.answers > 0";
}

std::string new_leader(const sim::World&, std::uint32_t /*member*/) {
  return "elected";
}

std::string watch_event(const sim::World& world, std::uint32_t /*member*/) {
  std::uint64_t event_count = 0;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [stream, watch] : client->watches())
      event_count = std::max(event_count, watch.events);
  }
  return text("any w in watches: w.events > {}", event_count);
}

// Then the commit belongs to that request, whatever its index is after an edit of the scenario.
bool has_one_open_call(const sim::World& world) {
  std::size_t open = 0;
  for (const auto& [no, client] : world.clients()) open += client->open_calls().size();
  return open == 1;
}

std::string next_commit(const sim::World& world, std::uint32_t /*member*/) {
  if (has_one_open_call(world)) return "committed";
  return text("any m: m.commit > {}",
              max_over_members(world, [](const server::VolatileState& memory) {
                return memory.raft.log().committed().value();
              }));
}

std::string change_of_store(const sim::World& world, std::uint32_t member) {
  const server::Member& one = world.member(member);
  return text("n{}.applied > {}", member, one.up() ? one.running().applied.value() : 0);
}

std::string full_queue(const sim::World&, std::uint32_t /*member*/) {
  return "any w in watches: w.pool == victim";
}

std::string next_compaction(const sim::World& world, std::uint32_t /*member*/) {
  return text("any m: m.compacted > {}",
              max_over_members(world, [](const server::VolatileState& memory) {
                return memory.store.compact_revision();
              }));
}

std::string violated_invariant(const sim::World&, std::uint32_t /*member*/) {
  return "violations > 0";
}

constexpr std::array kGoals{
    RunUntilTarget{"a response to a client", Icon::Client, next_answer},
    RunUntilTarget{"a new leader", Icon::Flag, new_leader},
    RunUntilTarget{"the next watch event", Icon::Eye, watch_event, true},
    RunUntilTarget{"the next commit", Icon::Check, next_commit},
    RunUntilTarget{"the next change of the shown member's store", Icon::Store, change_of_store},
    RunUntilTarget{"a watcher becomes a victim", Icon::Hold, full_queue},
    RunUntilTarget{"the next compaction", Icon::Scissors, next_compaction},
    RunUntilTarget{"an invariant violation", Icon::Warn, violated_invariant, true},
};

}  // namespace

std::string RunUntilTarget::line(const sim::World& world, std::uint32_t member) const {
  return text("until {} within 10s", condition(world, member));
}

std::span<const RunUntilTarget> goals() {
  return kGoals;
}

}  // namespace orrery::scene
