#include "gui/scene/actions/client_connections.h"

#include <optional>
#include <set>

#include "base/strings/split.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/entry_message_lookup.h"

namespace orrery::scene {
namespace {

std::optional<watch::WatcherKey> key_of(const sim::World& world, std::uint32_t client,
                                        const client::Watch& watch) {
  const server::VolatileState* memory = sim::find_running(world, watch.via);
  if (memory == nullptr) return {};
  const auto* stream =
      memory->stream_numbers.find(std::pair(server::client_address(client), watch.stream));
  if (stream == nullptr) return {};
  const watch::WatcherKey key{.stream = watch::StreamId(*stream), .id = watch.watch_id};
  return memory->watches.find(key) == nullptr ? std::nullopt : std::optional(key);
}

void add_revisions(const rpc::WatchResponse& response, watch::WatchId id,
                   std::vector<std::int64_t>& out) {
  if (response.watch_id != id) return;
  for (const mvccpb::Event& event : response.events) out.push_back(event.kv.mod_revision);
}

// The events from the store's watch channel through to the connection's frames.
std::vector<std::int64_t> revisions_at_member(const server::VolatileState& memory,
                                              std::uint32_t client, const client::Watch& watch,
                                              const watch::WatcherKey& key) {
  std::vector<std::int64_t> out;
  for (const watch::WatchBatch& batch : memory.watches.streams().find(key.stream)->events.queue()) {
    if (batch.watch_id != key.id) continue;
    for (const mvccpb::Event& event : *batch.events) out.push_back(event.kv.mod_revision);
  }
  const watch::Stream& stream = memory.streams.find(key.stream.value())->stream;
  for (const rpc::WatchResponse& one : stream.outbox) add_revisions(one, key.id, out);
  if (const auto* early = stream.pending.find(key.id)) {
    for (const rpc::WatchResponse& one : *early) add_revisions(one, key.id, out);
  }
  const server::Http2Connection* connection = memory.connections.find(client);
  const auto* sent = connection == nullptr ? nullptr : connection->streams().find(watch.stream);
  if (sent == nullptr) return out;
  for (const server::OutMessage& one : sent->queue) add_revisions(one.response, key.id, out);
  return out;
}

}  // namespace

std::vector<std::int64_t> revisions_under_way(const sim::World& world, std::uint32_t client,
                                              const client::Watch& watch) {
  std::vector<std::int64_t> out;
  if (const auto key = key_of(world, client, watch))
    out = revisions_at_member(world.member(watch.via).running(), client, watch, *key);
  const sim::ChannelId way{server::member_address(watch.via), server::client_address(client),
                           server::Channel::Calls};
  const sim::ChannelState* channel = world.network().channels().find(way);
  if (channel == nullptr) return out;
  for (const sim::InFlight& in_flight : channel->queue) {
    const auto* answer = get_if<server::WatchAnswer>(&in_flight.payload);
    if (answer != nullptr && answer->stream == watch.stream)
      add_revisions(answer->response, watch.watch_id, out);
  }
  return out;
}

std::uint64_t events_under_way(const sim::World& world, std::uint32_t client,
                               const client::Watch& watch) {
  return revisions_under_way(world, client, watch).size();
}

std::uint64_t unread_events(const client::Watch& watch) {
  std::uint64_t out = watch.buffered_events;
  for (const rpc::WatchResponse& one : watch.unread) out += one.events.size();
  return out;
}

const watch::Watcher* watcher_of(const sim::World& world, std::uint32_t client,
                                 const client::Watch& watch) {
  const auto key = key_of(world, client, watch);
  return key ? world.member(watch.via).running().watches.find(*key) : nullptr;
}

std::uint32_t talks_to(const client::Client& client) {
  if (const auto* call = client.calls().last()) return call->second.via;
  if (const auto* call = client.external_clients().calls().last()) return call->second.via;
  if (const auto* stream = client.external_clients().streams().last()) return stream->second.via;
  if (const auto* watch = client.watches().last()) return watch->second.via;
  if (const auto* poll = client.polls().last()) return poll->second.via;
  return 0;
}

Ref watcher_ref(const sim::World& world, std::uint32_t client, const client::Watch& watch) {
  const auto key = key_of(world, client, watch);
  if (!key) return {};
  return {.kind = Ref::Kind::Watcher, .member = watch.via, .text = watch::to_text(*key)};
}

std::optional<watch::WatcherKey> parse_watcher_key(std::string_view name) {
  const std::size_t slash = name.find('/');
  if (!name.starts_with('s') || slash == std::string_view::npos) return std::nullopt;
  const auto stream = whole_number<std::uint64_t>(name.substr(1, slash - 1));
  const auto id = whole_number<std::int64_t>(name.substr(slash + 1));
  if (!stream || !id) return std::nullopt;
  return watch::WatcherKey{.stream = watch::StreamId(*stream), .id = *id};
}

script::FoundWatch find_watch(const sim::World& world, const Ref& ref) {
  const server::VolatileState* memory = sim::find_running(world, ref.member);
  const auto watcher_key = parse_watcher_key(ref.text);
  const server::StreamLane* lane = memory != nullptr && watcher_key
                                       ? memory->streams.find(watcher_key->stream.value())
                                       : nullptr;
  const client::Client* client =
      lane == nullptr ? nullptr : sim::find_client(world, lane->client.no);
  if (client == nullptr) return {};
  for (const auto& [number, watch] : client->watches()) {
    if (watch.stream == lane->client_stream && watcher_ref(world, client->no(), watch) == ref) {
      return {.client = client->no(), .watch = &watch};
    }
  }
  return {};
}

}  // namespace orrery::scene
