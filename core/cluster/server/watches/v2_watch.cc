// Serves the v2 watch API: it accepts long polls and answers them with the events of finished transactions.
// from: etcd v2store watcher_hub.go
#include "server/watches/v2_watch.h"

#include "base/text.h"
#include "server/context.h"

namespace orrery::server {
namespace {

void answer_v2_watch(Context& context, std::uint32_t client, v2watch::V2WatchResponse answer) {
  context.send(client_address(client), Channel::Calls, std::move(answer));
}

// Reads the key and everything below it from the v3 store, since there is no separate v2 store.
v2watch::V2WatchResponse read_all(const Context& context, const v2watch::V2WatchRequest& request) {
  const VolatileState& memory = context.memory;
  rpc::RangeRequest range;
  range.key = request.key;
  if (request.recursive) {
    range.key = request.key.empty() ? Blob(BytesView("\0", 1)) : request.key;
    range.range_end = Blob(BytesView("\0", 1));
  }
  v2watch::V2WatchResponse out{.poll = request.poll,
                               .etcd_index = memory.v2_watches.open()
                                                 ? memory.v2_watches.history().last_index()
                                                 : memory.store.current_revision(),
                               .event = {},
                               .cleared = {},
                               .nodes = {}};
  const auto found = memory.store.range(memory.backend, range);
  if (!found) return out;
  for (const mvccpb::KeyValue& kv : found->kvs) {
    if (v2watch::concerns(request.key, request.recursive, kv.key)) out.nodes.push_back(kv);
  }
  return out;
}

}  // namespace

void receive_v2_watch(Context& context, const Address& client,
                      const v2watch::V2WatchRequest& request) {
  v2watch::Hub& hub = context.memory.v2_watches;
  switch (request.verb) {
    case v2watch::V2Verb::Close: return hub.forget({client.no, request.poll});
    case v2watch::V2Verb::Read:
      hub.count_read();
      return answer_v2_watch(context, client.no, read_all(context, request));
    case v2watch::V2Verb::Wait: break;
  }
  auto answer =
      hub.poll({client.no, request.poll}, request, context.memory.store.current_revision());
  if (answer) answer_v2_watch(context, client.no, *std::move(answer));
}

void notify_v2_watches(Context& context, const std::vector<mvccpb::Event>& events) {
  if (!context.memory.v2_watches.open()) return;
  for (auto& [poll_key, answer] : context.memory.v2_watches.notify(events)) {
    context.note("answers the long poll {} of c{}", poll_key.poll, poll_key.client);
    answer_v2_watch(context, poll_key.client, std::move(answer));
  }
}

}  // namespace orrery::server
