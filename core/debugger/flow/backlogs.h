// Backlogs has the queues of watches, which can hold an item for each of thousands of watchers. A step changes only a
// few of those, so listing them all for every step would make a run's cost grow with the square of its watchers. This
// is a cheap copy of the queues, and two of them are compared without reading the parts that they share.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "debugger/flow/queues.h"

namespace orrery::flow {

class Backlogs {
 public:
  Backlogs() = default;
  Backlogs(const sim::World& world, const QueueScope& scope);

  // Adds the items that only this one has to `taken`, and those that only `later` has to `put`. Both may also get an
  // item that has stayed.
  void add_changes(const Backlogs& later, std::vector<WorkItem>& taken,
                   std::vector<WorkItem>& put) const;

 private:
  void read_stream(const server::VolatileState& memory, const server::StreamLane& lane,
                   const QueueScope& scope);

  void add(const rpc::WatchRequest& request, std::vector<WorkItem>& out) const;
  void add(const watch::WatchBatch& batch, std::vector<WorkItem>& out) const;
  void add(Queue queue, const ClientStream& stream, const rpc::WatchResponse& response,
           std::vector<WorkItem>& out) const;
  void add(std::uint64_t no, const client::Watch& watch, std::vector<WorkItem>& out) const;

  server::Address at_;
  // -- of a member's stream
  ClientStream stream_;
  watch::StreamId id_ = {};
  Sequence<rpc::WatchRequest> inbox_;
  Sequence<rpc::WatchResponse> control_;
  std::optional<rpc::WatchResponse> unsent_;
  Sequence<rpc::WatchResponse> outbox_;
  OrderedMap<watch::WatchId, Sequence<rpc::WatchResponse>> pending_;
  Sequence<watch::WatchBatch> events_;
  watch::WatcherMap watchers_;  // of all streams
  // -- of the connection to stream_.client; only stream_.no counts, unless that is 0
  OrderedMap<std::uint64_t, server::OutStream> connection_;
  // -- of a client
  OrderedMap<std::uint64_t, client::Watch> watches_;
};

// "the events", "the watch's confirmation"
std::string_view response_name(const rpc::WatchResponse& response);
// Adds nothing unless the watcher is behind.
void add_watcher_item(const server::Address& at, const ClientStream& stream, std::int64_t id,
                      const watch::Watcher& watcher, std::vector<WorkItem>& out);

}  // namespace orrery::flow
