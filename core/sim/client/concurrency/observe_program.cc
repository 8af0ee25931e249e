// Implements the client that observes an election.
// from: etcd clientv3/concurrency/election.go (observe); etcdctl/ctlv3/command/elect_command.go
#include "sim/client/concurrency/lock_requests.h"
#include "sim/client/programs/handlers.h"

namespace orrery::client {
namespace {

using ObservePhase = Observe::Phase;

void find_leader(ProgramApi& api, Observe& work) {
  work.phase = ObservePhase::Find;
  api.ask(oldest_below(work.name));
}

void show(ProgramApi& api, const rpc::ResponseHeader& header, const mvccpb::KeyValue& pair) {
  rpc::RangeResponse response;
  response.header = header;
  response.kvs = {pair};
  api.say(std::string(pair.key.view()), std::move(response));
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

// clientv3 closes an observer's channel at the first error, and does not say which it was.
void lose_observer(ProgramApi& api) {
  api.fail_with("elect: observer lost");
}

void session_granted(ProgramApi& api, Observe& work, const Call& grant) {
  const auto& response = get<rpc::LeaseResponse>(grant.answer->response);
  if (api.has_correction(Correction::ElectionsFollowEtcdctl))
    api.keep_alive(get<rpc::LeaseGrantResponse>(response).id, &grant);
  find_leader(api, work);
}

}  // namespace

void start(ProgramApi& api, Observe& work) {
  if (!api.program().style.as_etcdctl) return find_leader(api, work);
  // etcdctl opens a session even to listen, so it needs a quorum to start.
  api.ask(rpc::LeaseRequest(rpc::LeaseGrantRequest{.ttl = LockHold().ttl, .id = {}}));
}

void answered(ProgramApi& api, Observe& work, const PendingInput& input) {
  if (input.call != api.program().asked || work.phase != ObservePhase::Find) return;
  const Call& call = api.call(input.call);
  const bool is_grant = holds_alternative<rpc::LeaseRequest>(call.request);
  if (input.answer.error) {
    if (api.has_correction(Correction::ElectionsFollowEtcdctl) && !is_grant &&
        api.program().style.as_etcdctl)
      return lose_observer(api);
    return api.fail_with(input.answer.error->detail);
  }
  if (is_grant) return session_granted(api, work, call);
  const auto& found = get<rpc::RangeResponse>(input.answer.response);
  if (found.kvs.empty()) return await_leader(api, work, found.header.revision);
  show(api, found.header, found.kvs.front());
  follow(api, work, found.kvs.front().key, found.header.revision + 1);
}

void on_notification(ProgramApi& api, Observe& work, const PendingInput& input) {
  if (input.watch != work.watch) return;
  if (input.response.canceled) {
    if (!api.has_correction(Correction::ElectionsFollowEtcdctl)) return find_leader(api, work);
    // The response to its own cancel request comes while it is looking for the next leader.
    if (work.phase != ObservePhase::Find) lose_observer(api);
    return;
  }
  for (const mvccpb::Event& event : input.response.events) {
    const bool is_put = event.type == mvccpb::EventType::Put;
    if (work.phase == ObservePhase::AwaitLeader && is_put) {
      show(api, input.response.header, event.kv);
      return follow(api, work, event.kv.key, event.kv.mod_revision + 1);
    }
    if (work.phase != ObservePhase::FollowLeader) continue;
    if (is_put) {
      show(api, input.response.header, event.kv);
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

}  // namespace orrery::client
