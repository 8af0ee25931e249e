// What a renewal waits for before the lessor gets to see it (lease_renewal.cc).
//
// A client can hear of its grant from a follower that has applied the entry, and renew the lease at a leader that has
// not. If the leader looked at once, it would answer that the lease is gone (etcd #13690). So it first waits until it
// has applied what is committed. The price is that a leader whose apply loop is stuck renews no lease.
//
// The wait has two parts here. In the phase CatchUp, a renewal waits for the entries that the Raft loop has handed to
// the apply loop. Raft may have committed more by then, so Renew also waits if the grant is among those.
//
//   from: etcd server/etcdserver/v3_server.go (LeaseRenew), api/v3rpc/lease.go (leaseKeepAlive)
#include <algorithm>

#include "datadir/entry_payload.h"
#include "server/calls/handler_parts.h"

namespace orrery::server {

namespace {

bool is_fast_renewal(const Context& context, const HandlerLane& handler);
bool skips_apply_wait(const ConstContext& context, const HandlerLane& handler);

}  // namespace

LeaseId renewed(const HandlerLane& handler) {
  return lease_request<rpc::LeaseKeepAliveRequest>(handler.request)->id;
}

// ---- The response's header

namespace {

// A renewal that has waited is admitted again, and keeps its first header.
void begin_response(const Context& context, HandlerLane& handler) {
  if (holds_alternative<rpc::LeaseResponse>(handler.response)) return;
  rpc::LeaseKeepAliveResponse response;
  response.header = header(context, context.memory.store.current_revision());
  handler.response = rpc::LeaseResponse(response);
}

}  // namespace

// The client takes the header to mean that its lease was alive at that revision. One that was read after the renewal
// could be from after a revocation, so it is read first.
void begin_response_on_arrival(const Context& context, HandlerLane& handler) {
  if (!context.has_correction(Correction::RenewalHeaderIsFilledOnArrival)) return;
  begin_response(context, handler);
}

// ---- Waiting for the entries that have been handed over

bool must_apply_first(const Context& context, const HandlerLane& handler) {
  return !is_fast_renewal(context, handler) && waits_for_apply(context, handler);
}

// A question about a lease's remaining time waits in the same way.
bool waits_for_apply(const Context& context, const HandlerLane& handler) {
  if (!context.has_correction(Correction::LeaseCallsWaitForApply)) return false;
  const auto& jobs = context.memory.apply.jobs;
  if (!is_leader(context.memory) || jobs.empty() || jobs.back()->entries.empty()) return false;
  if (skips_apply_wait(ConstContext(context.member), handler)) return false;
  return must_catch_up(context, *leader_wait_of(handler), last_handed_over(context.memory));
}

Index last_handed_over(const VolatileState& memory) {
  return memory.apply.jobs.back()->entries.back().index;
}

// ---- Waiting for the grant itself

namespace {

// Searches the entries that are committed but not applied. etcd does not search: it waits for them all.
bool has_unapplied_grant(const VolatileState& memory, LeaseId id) {
  const raft::Log& log = memory.raft.log();
  for (Index at = std::max(memory.applied + 1, log.first_index()); at <= log.committed(); ++at) {
    const raftpb::Entry& entry = log.at(at);
    if (entry.type != raftpb::EntryType::Normal || entry.data.empty()) continue;
    const auto decoded = datadir::decode_payload(entry.data);
    const auto* grant = decoded ? lease_request<rpc::LeaseGrantRequest>(decoded->request) : nullptr;
    if (grant != nullptr && grant->id == id) return true;
  }
  return false;
}

bool is_grant_under_way(const ConstContext& context, const HandlerLane& handler) {
  const VolatileState& memory = context.memory;
  const LeaseId id = renewed(handler);
  if (!memory.lessor.is_primary() || memory.lessor.find(id) != nullptr) return false;
  if (skips_apply_wait(context, handler)) return false;
  /// True if every committed grant of the lease is applied.
  const bool is_applied = !has_unapplied_grant(memory, id);
  return !is_applied;
}

}  // namespace

// If Renew has to wait, the apply loop must know whom to wake.
void begin_renewal(Context& context, std::uint64_t no, HandlerLane& handler) {
  const bool waits = is_grant_under_way(ConstContext(context.member), handler);
  if (waits) context.memory.waiting_for_apply.push_back(no);
  if (!context.has_correction(Correction::RenewalHeaderIsFilledOnArrival))
    begin_response(context, handler);
}

Readiness renew_readiness(const ConstContext& context, const HandlerLane& handler) {
  return is_grant_under_way(context, handler) ? ready_at(handler.deadline) : kReady;
}

// ---- Releases that do not wait

namespace {

// From 3.7 on, a leader that knows the lease sees no reason to wait for its grant.
bool is_fast_renewal(const Context& context, const HandlerLane& handler) {
  if (!context.release_does(Change::FastLeaseKeepAlive)) return false;
  return handler.is_of_client() && context.memory.lessor.find(renewed(handler)) != nullptr;
}

// etcd serves a follower's forwarded call in a handler of its own, which has always waited.
bool is_in_peer_handler(const ConstContext& context, const HandlerLane& handler) {
  if (!context.has_correction(Correction::ForwardedRenewalsWaitForApply)) return false;
  return !handler.is_of_client();
}

bool skips_apply_wait(const ConstContext& context, const HandlerLane& handler) {
  const bool is_in_grpc_handler = !is_in_peer_handler(context, handler);
  /// Bug #13690: the leader answers its own clients without waiting for its apply loop.
  if (context.has_bug(Bug::LeaseRenewBeforeApplied)) return is_in_grpc_handler;
  return false;
}

}  // namespace

}  // namespace orrery::server
