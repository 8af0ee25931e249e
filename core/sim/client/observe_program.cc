// Implements the clients that observe an election and keep a lease alive.
// from: etcd clientv3/concurrency/election.go (observe), lease.go (keepAliveLoop); etcdctl lease keep-alive
#include "base/text.h"
#include "sim/client/lock_requests.h"
#include "sim/client/program_api.h"

namespace orrery::client {
namespace {

using ObservePhase = Observe::Phase;

void find_leader(ProgramApi& api, Observe& work) {
  work.phase = ObservePhase::Find;
  api.ask(oldest_below(work.name));
}

void show(ProgramApi& api, const mvccpb::KeyValue& pair) {
  api.say(std::string(pair.key.view()));
  api.say(std::string(pair.value.view()));
}

void follow(ProgramApi& api, Observe& work, const Blob& key, std::int64_t from) {
  if (work.watch != 0) api.unwatch(work.watch);
  work.phase = ObservePhase::FollowLeader;
  work.key = key;
  rpc::WatchCreateRequest request;
  request.key = key;
  request.start_revision = from;
  work.watch = api.watch(std::move(request));
}

void await_leader(ProgramApi& api, Observe& work, std::int64_t from) {
  work.phase = ObservePhase::AwaitLeader;
  rpc::WatchCreateRequest request;
  request.key = below(work.name);
  request.range_end = end_below(work.name);
  request.start_revision = from;
  request.filters = {rpc::WatchFilter::NoDelete};
  work.watch = api.watch(std::move(request));
}

void ask_renewal(ProgramApi& api, const KeepAlive& work) {
  api.ask(rpc::LeaseRequest(rpc::LeaseKeepAliveRequest{work.lease}));
}

}  // namespace

void start(ProgramApi& api, Observe& work) {
  find_leader(api, work);
}

void answered(ProgramApi& api, Observe& work, const PendingInput& notice) {
  if (notice.call != api.program().asked || work.phase != ObservePhase::Find) return;
  if (notice.answer.error) return api.fail_with(notice.answer.error->detail);
  const auto& found = get<rpc::RangeResponse>(notice.answer.response);
  if (found.kvs.empty()) return await_leader(api, work, found.header.revision);
  show(api, found.kvs.front());
  follow(api, work, found.kvs.front().key, found.header.revision + 1);
}

void on_notification(ProgramApi& api, Observe& work, const PendingInput& notice) {
  if (notice.watch != work.watch) return;
  if (notice.response.canceled) return find_leader(api, work);
  for (const mvccpb::Event& event : notice.response.events) {
    const bool is_put = event.type == mvccpb::EventType::Put;
    if (work.phase == ObservePhase::AwaitLeader && is_put) {
      show(api, event.kv);
      return follow(api, work, event.kv.key, event.kv.mod_revision + 1);
    }
    if (work.phase != ObservePhase::FollowLeader) continue;
    if (is_put) {
      show(api, event.kv);
      continue;
    }
    api.unwatch(work.watch);
    return find_leader(api, work);
  }
}

void stop(ProgramApi& api, Observe& work) {
  if (work.watch != 0) api.unwatch(work.watch);
  api.end(0);
}

void start(ProgramApi& api, KeepAlive& work) {
  ask_renewal(api, work);
}

void answered(ProgramApi& api, KeepAlive& work, const PendingInput& notice) {
  if (notice.answer.error) return api.fail_with(notice.answer.error->detail);
  const auto& lease = get<rpc::LeaseResponse>(notice.answer.response);
  const auto& alive = get<rpc::LeaseKeepAliveResponse>(lease);
  if (alive.ttl <= 0) {
    api.say(text("lease {:016x} expired or revoked.", work.lease.value()));
    return api.end(0);
  }
  api.say(text("lease {:016x} keepalived with TTL({})", work.lease.value(), alive.ttl));
  api.sleep_until(api.now() + seconds(alive.ttl).value() / 3);
}

void woken(ProgramApi& api, KeepAlive& work) {
  ask_renewal(api, work);
}

}  // namespace orrery::client
