#include "narration/watcher_owners.h"

#include "sim/world_lookups.h"

namespace orrery::narration {

const client::Watch* WatcherOwners::find_watch(const client::Client& client, std::uint64_t stream,
                                               watch::WatchId id) {
  const auto known = shared_.find({client.no(), stream});
  if (known == shared_.end()) {
    const client::Watch* first = client.watch_on(stream);
    // Until the `created` response arrives, the client does not know its watch's id.
    if (first == nullptr || first->watch_id == id || (id == 0 && first->create_order != 0))
      return first;
  }
  const auto [by_id, is_new] = shared_.try_emplace({client.no(), stream});
  if (is_new) {
    for (const auto& [number, watch] : client.watches()) {
      if (watch.stream == stream) by_id->second[watch.watch_id] = &watch;
    }
  }
  const auto found = by_id->second.find(id);
  return found == by_id->second.end() ? nullptr : found->second;
}

WatcherOwner WatcherOwners::find(watch::WatcherKey watcher_key) {
  WatcherOwner out{.name = watch::to_text(watcher_key)};
  const server::VolatileState* memory = sim::find_running(world_, member_);
  const server::StreamLane* lane =
      memory == nullptr ? nullptr : memory->streams.find(watcher_key.stream.value());
  if (lane == nullptr || lane->client.kind != server::Address::Kind::Client) return out;
  out.client = lane->client.no;
  const client::Client* client = sim::find_client(world_, out.client);
  out.watch =
      client == nullptr ? nullptr : find_watch(*client, lane->client_stream, watcher_key.id);
  if (out.watch == nullptr) return out;
  const client::Program* program = client->programs().find(out.watch->program);
  const std::string& name = watch_name(*client, *out.watch);
  out.paused = !out.watch->is_read() || (program != nullptr && program->paused);
  out.is_named = !name.empty();
  if (out.is_named) out.name = name;
  return out;
}

const std::string& watch_name(const client::Client& client, const client::Watch& watch) {
  const client::Program* program = client.programs().find(watch.program);
  return program != nullptr ? program->name : watch.name;
}

std::optional<watch::WatcherKey> watcher_of(const sim::World& world, std::uint32_t client,
                                            const client::Watch& watch) {
  const server::VolatileState* memory = sim::find_running(world, watch.via);
  if (memory == nullptr) return std::nullopt;
  const auto* stream =
      memory->stream_numbers.find(std::pair(server::client_address(client), watch.stream));
  if (stream == nullptr) return std::nullopt;
  return watch::WatcherKey{watch::StreamId(*stream), watch.watch_id};
}

}  // namespace orrery::narration
