#include "real_etcd/confirm/real_watches.h"

#include <algorithm>
#include <utility>

#include "proto/codec.h"

namespace orrery::real_etcd {

void RealWatches::open(const client::BeginWatch& begin, RealClient client) {
  const auto shared = watches_.find(begin.shares);
  const bool is_shared = shared != watches_.end();
  const std::size_t stream = is_shared ? shared->second.stream : streams_.size();
  watches_.insert_or_assign(begin.name, Watch{.command = begin, .stream = stream});
  if (is_shared) return create(begin.name);
  streams_.push_back({.client = std::move(client)});
  reconnect(stream);
}

void RealWatches::cancel(const std::string& name) {
  const Watch& watch = watches_.at(name);
  send(watch.stream, rpc::WatchRequest(rpc::WatchCancelRequest{watch.id}));
}

void RealWatches::ask_progress(const std::string& name) {
  send(watches_.at(name).stream, rpc::WatchRequest(rpc::WatchProgressRequest{}));
}

void RealWatches::pause(const std::string& name, bool is_paused) {
  streams_[watches_.at(name).stream].is_paused = is_paused;
}

void RealWatches::send(std::size_t stream, const rpc::WatchRequest& request) {
  streams_[stream].client.write(rpc::encode(request));
}

void RealWatches::create(const std::string& name) {
  const Watch& watch = watches_.at(name);
  streams_[watch.stream].creating.push_back(name);
  send(watch.stream, rpc::WatchRequest(watch.command.request));
}

void RealWatches::reconnect(std::size_t stream) {
  if (!streams_[stream].client.open_stream("/etcdserverpb.Watch/Watch", false)) return;
  streams_[stream].creating.clear();
  for (auto& [name, watch] : watches_) {
    if (watch.stream != stream || watch.is_canceled) continue;
    watch.is_created = false;
    create(name);
  }
}

void RealWatches::receive() {
  for (std::size_t i = 0; i < streams_.size(); ++i) {
    if (streams_[i].is_paused) continue;
    while (const auto bytes = streams_[i].client.read()) {
      if (const auto response = rpc::decode<rpc::WatchResponse>(*bytes)) dispatch(i, *response);
    }
    if (!streams_[i].client.has_stream()) reconnect(i);
  }
}

void RealWatches::dispatch(std::size_t stream, const rpc::WatchResponse& response) {
  const auto record = [&](Watch& watch) {
    watch.responses.push_back(response);
    watch.is_canceled = response.canceled;
    std::int64_t& next = watch.command.request.start_revision;
    if (!response.events.empty()) {
      next = response.events.back().kv.mod_revision + 1;
    } else if (!response.created || next == 0) {
      next = std::max(next, response.header.revision + 1);
    }
  };
  std::deque<std::string>& creating = streams_[stream].creating;
  if (response.created && !creating.empty()) {
    Watch& watch = watches_.at(creating.front());
    creating.pop_front();
    watch.id = response.watch_id;
    watch.is_created = true;
    return record(watch);
  }
  // A requested progress notification has the ID -1, and is meant for every watch on the stream.
  const bool is_for_all = response.watch_id == -1 && !response.canceled;
  for (auto& [name, watch] : watches_) {
    const bool is_open = watch.stream == stream && watch.is_created && !watch.is_canceled;
    if (is_open && (is_for_all || watch.id == response.watch_id)) record(watch);
  }
}

}  // namespace orrery::real_etcd
