// Admits a renewal: fills in its header, and makes it wait for the apply loop. A leader that has not applied a lease's
// grant yet must not answer that the lease is gone.
//   from: etcd server/etcdserver/v3_server.go (LeaseRenew), api/v3rpc/lease.go (leaseKeepAlive)
#include <algorithm>

#include "datadir/entry_payload.h"
#include "server/lanes/handler/handler_parts.h"

namespace orrery::server {
namespace {

bool is_fast_renewal(const Context& context, const HandlerLane& handler) {
  if (!context.release_does(Change::FastLeaseKeepAlive)) return false;
  return handler.is_of_client() && context.memory.lessor.find(renewed(handler)) != nullptr;
}

// etcd serves a follower's forwarded call in a handler of its own, which has always waited.
bool is_in_peer_handler(const ConstContext& context, const HandlerLane& handler) {
  if (!context.has_correction(Correction::ForwardedRenewalsWaitForApply)) return false;
  return handler.client.kind == Address::Kind::Member;
}

bool skips_apply_wait(const ConstContext& context, const HandlerLane& handler) {
  const bool is_in_grpc_handler = !is_in_peer_handler(context, handler);
  // etcd #13690: the leader answers without waiting for its apply loop.
  if (context.has_bug(Bug::LeaseRenewBeforeApplied)) return is_in_grpc_handler;
  return false;
}

bool grants(const raftpb::Entry& entry, LeaseId id) {
  if (entry.type != raftpb::EntryType::Normal || entry.data.empty()) return false;
  const auto request = datadir::decode_payload(entry.data);
  const auto* grant = request ? lease_request<rpc::LeaseGrantRequest>(request->request) : nullptr;
  return grant != nullptr && grant->id == id;
}

// A follower may acknowledge a grant before the leader has applied it. The leader must wait, or it would answer a
// renewal with "lease not found" (etcd #13690). etcd does not search its log: it waits for all committed entries.
bool is_grant_under_way(const ConstContext& context, const HandlerLane& handler) {
  const VolatileState& memory = context.memory;
  const LeaseId id = renewed(handler);
  if (!memory.lessor.is_primary() || memory.lessor.find(id) != nullptr) return false;
  if (skips_apply_wait(context, handler)) return false;
  const raft::Log& log = memory.raft.log();
  const Index from = std::max(memory.applied + 1, log.first_index());
  for (Index at = from; at <= log.committed(); ++at) {
    if (!grants(log.at(at), id)) continue;
    guards(false, "the lease's grant is applied");
    return true;
  }
  return false;
}

// A renewal that has waited is admitted again, and keeps its first header.
void begin_response(const Context& context, HandlerLane& handler) {
  if (holds_alternative<rpc::LeaseResponse>(handler.response)) return;
  rpc::LeaseKeepAliveResponse response;
  response.header = header(context, context.memory.store.current_revision());
  handler.response = rpc::LeaseResponse(response);
}

}  // namespace

LeaseId renewed(const HandlerLane& handler) {
  return get<rpc::LeaseKeepAliveRequest>(get<rpc::LeaseRequest>(handler.request)).id;
}

// The header is filled in first, so that its revision is never one at which the lease had already ended.
void begin_response_on_arrival(const Context& context, HandlerLane& handler) {
  if (!context.has_correction(Correction::RenewalHeaderIsFilledOnArrival)) return;
  begin_response(context, handler);
}

bool must_apply_first(const Context& context, const HandlerLane& handler) {
  return !is_fast_renewal(context, handler) && waits_for_apply(context, handler);
}

// A leader whose apply loop is blocked therefore renews no lease.
bool waits_for_apply(const Context& context, const HandlerLane& handler) {
  if (!context.has_correction(Correction::LeaseCallsWaitForApply)) return false;
  const auto& jobs = context.memory.apply.jobs;
  if (!is_leader(context.memory) || jobs.empty() || jobs.back()->entries.empty()) return false;
  if (skips_apply_wait(ConstContext(context.member), handler)) return false;
  return must_catch_up(context, handler, last_handed_over(context.memory));
}

Index last_handed_over(const VolatileState& memory) {
  return memory.apply.jobs.back()->entries.back().index;
}

// If Renew has to wait for the grant, the apply loop must know whom to wake.
void begin_renewal(Context& context, std::uint64_t no, HandlerLane& handler) {
  const bool waits = is_grant_under_way(ConstContext(context.member), handler);
  if (waits) context.memory.waiting_for_apply.push_back(no);
  if (!context.has_correction(Correction::RenewalHeaderIsFilledOnArrival))
    begin_response(context, handler);
}

Readiness renew_readiness(const ConstContext& context, const HandlerLane& handler) {
  return is_grant_under_way(context, handler) ? ready_at(handler.deadline) : kReady;
}

}  // namespace orrery::server
