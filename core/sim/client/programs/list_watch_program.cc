// Implements the list-then-watch clients: an agent that takes tasks under a prefix, and a Kubernetes-style informer.
// from: client-go tools/cache reflector.go (ListAndWatch)
#include "base/text.h"
#include "sim/client/programs/handlers.h"

namespace orrery::client {
namespace {

using Kind = ListWatch::Kind;

void list(ProgramApi& api, ListWatch& work) {
  work.listing = true;
  ++work.lists;
  rpc::RangeRequest range;
  range.key = work.prefix;
  range.range_end = Blob(rpc::prefix_end(work.prefix.view()));
  api.ask(range);
}

void show(ProgramApi& api, const ListWatch& work, std::string_view what,
          const mvccpb::KeyValue& pair) {
  if (work.kind == Kind::Agent) {
    if (what != "DELETED") api.say(text("task {}: {}", pair.key.view(), pair.value.view()));
    return;
  }
  const std::string value = what == "DELETED" ? "" : " " + std::string(pair.value.view());
  api.say(text("{} {}{}", what, pair.key.view(), value));
}

void take_put(ProgramApi& api, ListWatch& work, const mvccpb::KeyValue& pair) {
  const mvccpb::KeyValue* known = work.known.find(pair.key);
  const bool is_update = known == nullptr || known->mod_revision < pair.mod_revision;
  const bool is_new = known == nullptr || known->create_revision != pair.create_revision;
  work.known.put(pair.key, pair);
  if (is_update) show(api, work, is_new ? "ADDED" : "MODIFIED", pair);
}

void take_delete(ProgramApi& api, ListWatch& work, const Blob& key) {
  const mvccpb::KeyValue* known = work.known.find(key);
  if (known == nullptr) return;
  const mvccpb::KeyValue pair = *known;
  work.known.erase(key);
  show(api, work, "DELETED", pair);
}

// The list is authoritative: known keys that it lacks have been deleted meanwhile.
void take_list(ProgramApi& api, ListWatch& work, const rpc::RangeResponse& found) {
  OrderedMap<Blob, bool> listed;
  for (const mvccpb::KeyValue& pair : found.kvs) listed.put(pair.key, true);
  std::vector<Blob> gone;
  for (const auto& [key, pair] : work.known) {
    if (!listed.contains(key)) gone.push_back(key);
  }
  for (const Blob& key : gone) take_delete(api, work, key);
  for (const mvccpb::KeyValue& pair : found.kvs) take_put(api, work, pair);
  work.revision = found.header.revision;
}

// Revision 0 starts at the server's revision when the request arrives, so earlier writes are never seen.
void begin_watch(ProgramApi& api, ListWatch& work, std::int64_t from) {
  work.listing = false;
  rpc::WatchCreateRequest request;
  request.key = work.prefix;
  request.range_end = Blob(rpc::prefix_end(work.prefix.view()));
  request.start_revision = from;
  work.watch = api.watch(std::move(request));
}

}  // namespace

void start(ProgramApi& api, ListWatch& work) {
  list(api, work);
}

void answered(ProgramApi& api, ListWatch& work, const PendingInput& input) {
  if (input.call != api.program().asked || !work.listing) return;
  if (input.answer.error) return api.fail_with(input.answer.error->detail);
  take_list(api, work, get<rpc::RangeResponse>(input.answer.response));
  begin_watch(api, work, work.faults.no_revision ? 0 : work.revision + 1);
}

void on_notification(ProgramApi& api, ListWatch& work, const PendingInput& input) {
  const rpc::WatchResponse& response = input.response;
  if (input.watch != work.watch) return;
  if (response.canceled && !api.program().stopping) {
    const std::string why = response.compact_revision > 0
                                ? text("compacted at {}", response.compact_revision)
                                : response.cancel_reason;
    if (work.faults.no_retry) return api.fail_with("the watch ended: " + why);
    if (work.faults.no_relist) {
      api.say(text("the watch ended ({}): watches from now on", why));
      return begin_watch(api, work, 0);
    }
    api.say(text("the watch ended ({}): lists anew", why));
    return list(api, work);
  }
  for (const mvccpb::Event& event : response.events) {
    if (event.type == mvccpb::EventType::Put) take_put(api, work, event.kv);
    if (event.type == mvccpb::EventType::Delete) take_delete(api, work, event.kv.key);
    work.revision = event.kv.mod_revision;
  }
}

bool forgets_its_place(const ListWatch& work, std::uint64_t watch) {
  return work.faults.no_resume && work.watch == watch;
}

void watch_lost(ProgramApi& api, ListWatch& work) {
  api.say("the connection broke: watches from now on");
  begin_watch(api, work, 0);
}

void stop(ProgramApi& api, ListWatch& work) {
  if (work.watch != 0) api.unwatch(work.watch);
  api.end(0);
}

}  // namespace orrery::client
