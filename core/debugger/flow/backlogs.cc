#include "debugger/flow/backlogs.h"

#include "debugger/flow/goroutines.h"
#include "sim/world_lookups.h"

namespace orrery::flow {

std::string_view response_name(const rpc::WatchResponse& response) {
  if (response.canceled) return "the watch's cancellation";
  if (response.created) return "the watch's confirmation";
  return response.events.empty() ? "a progress notification" : "the events";
}

void add_watcher_item(const server::Address& at, const ClientStream& stream, std::int64_t id,
                      const watch::Watcher& watcher, std::vector<WorkItem>& out) {
  using enum watch::Place;
  if (watcher.place == Synced || watcher.place == Compacted) return;
  const Cargo cargo = watcher_cargo(stream, id);
  const Queue queue = watcher.place == Unsynced ? Queue::Unsynced : Queue::Victims;
  out.push_back({queue, at, cargo.scope, cargo.first, cargo.first, {cargo}});
}

Backlogs::Backlogs(const sim::World& world, const QueueScope& scope) : at_(scope.at) {
  const server::VolatileState* memory = memory_at(world, at_);
  if (memory == nullptr) {
    const bool is_client = at_.kind == server::Address::Kind::Client && scope.has_watches;
    if (const client::Client* client = is_client ? sim::find_client(world, at_.no) : nullptr)
      watches_ = client->watches();
    return;
  }
  if (const server::StreamLane* lane = memory->streams.find(scope.stream)) {
    read_stream(*memory, *lane, scope);
  } else if (scope.lane && scope.lane->kind == server::LaneKind::Transport) {
    stream_.client = static_cast<std::uint32_t>(scope.lane->no);
  } else {
    return;
  }
  if (const server::Http2Connection* connection = memory->connections.find(stream_.client))
    connection_ = connection->streams();
}

void Backlogs::read_stream(const server::VolatileState& memory, const server::StreamLane& lane,
                           const QueueScope& scope) {
  stream_ = {lane.client.no, lane.client_stream};
  id_ = lane.stream.id;
  inbox_ = lane.inbox;
  control_ = lane.stream.control.queue();
  unsent_ = lane.stream.unsent;
  outbox_ = lane.stream.outbox;
  pending_ = lane.stream.pending;
  const watch::WatchStream* own = memory.watches.streams().find(id_);
  if (own == nullptr) return;
  events_ = own->events.queue();
  if (scope.lane && scope.lane->kind == server::LaneKind::StreamRecv)
    watchers_ = memory.watches.watchers();
}

void Backlogs::add(const rpc::WatchRequest& request, std::vector<WorkItem>& out) const {
  const Cargo cargo = watch_request_cargo(stream_, request);
  out.push_back({Queue::WatchRequests, at_, cargo.scope, cargo.last, cargo.last, {cargo}});
}

void Backlogs::add(const watch::WatchBatch& batch, std::vector<WorkItem>& out) const {
  const Cargo cargo = watcher_cargo(stream_, batch.watch_id);
  const auto revision = static_cast<std::uint64_t>(batch.revision);
  out.push_back({Queue::EventChannel, at_, combine(cargo.scope, cargo.last), revision, revision,
                 Cargoes{cargo}, batch.events->empty() ? "a notice" : "the events"});
}

void Backlogs::add(Queue queue, const ClientStream& stream, const rpc::WatchResponse& response,
                   std::vector<WorkItem>& out) const {
  const Cargo cargo = watcher_cargo(stream, response.watch_id);
  const auto revision = static_cast<std::uint64_t>(
      response.events.empty() ? 0 : response.events.front().kv.mod_revision);
  out.push_back({queue, at_, combine(cargo.scope, cargo.last), revision, revision, Cargoes{cargo},
                 response_name(response)});
}

void Backlogs::add(std::uint64_t no, const client::Watch& watch, std::vector<WorkItem>& out) const {
  using State = client::Watch::State;
  if (watch.state != State::Opening && watch.state != State::Resuming) return;
  const Cargo creation =
      watch_request_cargo({at_.no, watch.stream}, rpc::WatchRequest(watch.request));
  out.push_back({Queue::OpenWatches, at_, watch.stream, no, no,
                 Cargoes{{Cargo::Kind::Watch, at_.no, no}, creation}, "watch"});
}

void Backlogs::add_changes(const Backlogs& later, std::vector<WorkItem>& taken,
                           std::vector<WorkItem>& put) const {
  using Responses = Sequence<rpc::WatchResponse>;
  using Out = std::vector<WorkItem>;
  // Calls add_item(backlogs, key, element, list) for each side of each difference.
  const auto compare = [&](const auto& was, const auto& is, const auto& add_item) {
    difference(was, is, [&](const auto& key, const auto* then, const auto* now) {
      if (then != nullptr) add_item(*this, key, *then, taken);
      if (now != nullptr) add_item(later, key, *now, put);
    });
  };
  const auto compare_responses = [&](Queue queue, const Responses& was, const Responses& is) {
    compare(was, is, [queue](const Backlogs& side, std::size_t, const auto& one, Out& out) {
      side.add(queue, side.stream_, one, out);
    });
  };
  const auto add_plain = [](const Backlogs& side, std::size_t, const auto& one, Out& out) {
    side.add(one, out);
  };
  compare(inbox_, later.inbox_, add_plain);
  compare(events_, later.events_, add_plain);
  compare_responses(Queue::ControlChannel, control_, later.control_);
  if (unsent_) add(Queue::ControlChannel, stream_, *unsent_, taken);
  if (later.unsent_) later.add(Queue::ControlChannel, later.stream_, *later.unsent_, put);
  compare_responses(Queue::Responses, outbox_, later.outbox_);
  difference(pending_, later.pending_, [&](auto, const Responses* was, const Responses* is) {
    compare_responses(Queue::Responses, was == nullptr ? Responses() : *was,
                      is == nullptr ? Responses() : *is);
  });
  const auto compare_stream = [&](std::uint64_t no, const server::OutStream* was,
                                  const server::OutStream* is) {
    const auto queue_of = [no](const Backlogs& side, const server::OutStream* one) {
      const bool counts = one != nullptr && (side.stream_.no == 0 || side.stream_.no == no);
      return counts ? one->queue : Sequence<server::OutMessage>();
    };
    compare(queue_of(*this, was), queue_of(later, is),
            [no](const Backlogs& side, std::size_t, const server::OutMessage& one, Out& out) {
              side.add(Queue::Connection, {side.stream_.client, no}, one.response, out);
            });
  };
  difference(connection_, later.connection_, compare_stream);
  compare(watchers_, later.watchers_,
          [](const Backlogs& side, watch::WatcherKey key, const watch::Watcher& one, Out& out) {
            if (key.stream == side.id_) add_watcher_item(side.at_, side.stream_, key.id, one, out);
          });
  compare(watches_, later.watches_,
          [](const Backlogs& side, std::uint64_t no, const client::Watch& one, Out& out) {
            side.add(no, one, out);
          });
}

}  // namespace orrery::flow
