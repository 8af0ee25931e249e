// The remaining calls of the Lease service. A grant and a revocation are proposed like a put (write_call.cc), and only
// the grant needs a little preparation. The two questions, a lease's time to live and the list of leases, bypass the
// log. A renewal is in lease_renewal.cc.
//   differs: a lease's remaining time can be some seconds lower in etcd, where each line of a script takes real time.
//   from: etcd server/etcdserver/v3_server.go (LeaseGrant, LeaseTimeToLive), api/v3rpc/lease.go
#include "server/leases/lease_calls.h"

#include <algorithm>
#include <limits>
#include <utility>

#include "server/calls/handler_parts.h"

namespace orrery::server {

// ---- A grant

// Most clients leave the lease's ID to the server. It is chosen before the proposal, so that all members agree on it.
// A request ID serves well, because no member ever repeats one. Only its sign bit has to go.
rpc::Request lease_proposal(Context& context, const rpc::LeaseRequest& request) {
  const auto* original = get_if<rpc::LeaseGrantRequest>(&request);
  if (original == nullptr || original->id != LeaseId(0)) return request;
  const std::uint64_t unique = ++context.memory.next_request_id;
  rpc::LeaseGrantRequest grant = *original;
  grant.id = LeaseId(static_cast<std::int64_t>(unique & 0x7fff'ffff'ffff'ffffU));
  return rpc::LeaseRequest(grant);
}

// ---- Questions

namespace {

rpc::LeaseTimeToLiveResponse time_to_live(const Context& context,
                                          const rpc::LeaseTimeToLiveRequest& request) {
  const lease::Lessor& lessor = context.memory.lessor;
  rpc::LeaseTimeToLiveResponse response;
  response.header = header(context, context.memory.store.current_revision());
  response.id = request.id;
  response.ttl = -1;  // there is no such lease
  if (const lease::Lease* lease = lessor.find(request.id)) {
    response.ttl = lessor.time_to_live(request.id, context.now());
    response.granted_ttl = lease->ttl;
    if (request.keys) response.keys = lessor.keys_of(request.id);
  }
  return response;
}

// The leader lists the leases by expiry. A follower knows no expiries, so its list is by ID.
rpc::LeaseLeasesResponse list_leases(const Context& context) {
  std::vector<std::pair<Nanos, LeaseId>> by_expiry;
  for (const auto& [id, lease] : context.memory.lessor.leases()) {
    by_expiry.emplace_back(lease.expiry.value_or(Nanos(0)), id);
  }
  std::ranges::sort(by_expiry);
  rpc::LeaseLeasesResponse response;
  response.header = header(context, context.memory.store.current_revision());
  for (const auto& [expiry, id] : by_expiry) response.leases.push_back({.id = id});
  return response;
}

// etcd's handler for forwarded questions does not check who leads.
bool answers_ttl_itself(const Context& context, const HandlerLane& handler) {
  if (context.has_correction(Correction::TtlIsAnsweredWhereItArrives) && !handler.is_of_client())
    return true;
  return is_leader(context.memory);
}

// Only the primary lessor counts down. To any other, a lease never expires (etcd #12381).
LeaseQueryPhase answer_time_to_live(const Context& context, HandlerLane& handler,
                                    rpc::LeaseTimeToLiveResponse response) {
  const bool is_counting = context.memory.lessor.is_primary() || response.granted_ttl == 0;
  if (!context.has_correction(Correction::TtlIsAnsweredWhereItArrives) || is_counting)
    return answer(handler, rpc::LeaseResponse(std::move(response)));
  if (context.release_does(Change::DeposedLeaderWithholdsTtl))
    return refuse(handler, handler.is_of_client() ? Errc::LeaderChanged : Errc::NotLeader);
  response.ttl = std::numeric_limits<std::int64_t>::max() / seconds(1).value();
  return answer(handler, rpc::LeaseResponse(std::move(response)));
}

}  // namespace

// Any member can list the leases, but only the leader knows how much time one has left.
std::optional<LeaseQueryPhase> lease_query_call(Context& context, std::uint64_t no,
                                                HandlerLane& handler) {
  const auto* ttl = lease_request<rpc::LeaseTimeToLiveRequest>(handler.request);
  const bool wants_list = ttl == nullptr;
  auto& call = get<LeaseQueryCall>(handler.kind);
  switch (call.phase) {
    case LeaseQueryPhase::Admit:  // waits until the member serves clients
      if (!admit(context, no, handler)) return LeaseQueryPhase::Answer;
      if (wants_list) return LeaseQueryPhase::Serve;
      if (waits_for_apply(context, handler)) {  // the leader may not have applied the grant yet
        begin_catch_up(context, no, call.wait, last_handed_over(context.memory));
        return LeaseQueryPhase::CatchUp;
      }
      return answers_ttl_itself(context, handler) ? LeaseQueryPhase::Serve
                                                  : LeaseQueryPhase::Forward;

    case LeaseQueryPhase::CatchUp:  // waits for the apply loop, or for a second
      if (!end_catch_up(context, no, call.wait)) return refuse(handler, Errc::TimeoutWaitApplied);
      return LeaseQueryPhase::Admit;

    case LeaseQueryPhase::Forward: {  // waits for a leader, or the deadline
      const Forwarding forwarding = forward(context, no, handler, call.wait);
      if (forwarding == Forwarding::NotNeeded) return LeaseQueryPhase::Serve;
      return forwarding == Forwarding::Waits ? LeaseQueryPhase::WaitPeer : LeaseQueryPhase::Answer;
    }

    case LeaseQueryPhase::WaitPeer:  // waits for the leader's answer, or the time to ask again
      return call.wait.is_answered ? LeaseQueryPhase::Answer : LeaseQueryPhase::Forward;

    case LeaseQueryPhase::Serve:  // waits while the backend commits
      if (wants_list) return answer(handler, rpc::LeaseResponse(list_leases(context)));
      return answer_time_to_live(context, handler, time_to_live(context, *ttl));

    case LeaseQueryPhase::Answer: send_answer(context, handler); break;
  }
  return kDone;
}

}  // namespace orrery::server
