// Implements the client's endpoint failover and decides which requests are safe to retry.
// from: etcd clientv3/retry.go (isSafeRetry), retry_interceptor.go (backoff 25 ms after each round of a quorum)
#include "sim/client/retry.h"

#include <algorithm>

#include "base/assert.h"
#include "sim/client/client.h"

namespace orrery::client {
namespace {

constexpr Nanos kBackoff = millis(25);
constexpr std::uint32_t kMaxAttempts = 100;
constexpr int kGrpcUnavailable = 14;

template <class... Ms, class Group>
bool is_any(const Group& group) {
  return (holds_alternative<Ms>(group) || ...);
}

}  // namespace

bool is_repeatable(const rpc::Request& request) {
  if (const auto* lease = get_if<rpc::LeaseRequest>(&request)) {
    return !is_any<rpc::LeaseGrantRequest>(*lease);
  }
  if (const auto* auth = get_if<rpc::AuthRequest>(&request)) {
    return is_any<rpc::AuthUserListRequest, rpc::AuthUserGetRequest, rpc::AuthRoleListRequest,
                  rpc::AuthRoleGetRequest, rpc::AuthStatusRequest>(*auth);
  }
  if (const auto* cluster = get_if<rpc::ClusterRequest>(&request)) {
    return is_any<rpc::MemberListRequest>(*cluster);
  }
  if (const auto* maintenance = get_if<rpc::MaintenanceRequest>(&request)) {
    return !is_any<rpc::DefragmentRequest>(*maintenance);
  }
  return holds_alternative<rpc::RangeRequest>(request);
}

std::size_t Client::endpoint_count(const std::vector<std::uint32_t>& among) const {
  return among.empty() ? endpoints_ : among.size();
}

std::uint32_t Client::endpoint_after(const std::vector<std::uint32_t>& among,
                                     std::uint32_t via) const {
  if (among.empty()) return via % endpoints_ + 1;
  const auto at = static_cast<std::size_t>(std::ranges::find(among, via) - among.begin());
  return among[(at + 1) % among.size()];
}

void Client::try_next(server::Effects& effects, std::uint64_t number) {
  Call& call = *calls_.edit(number);
  ++call.attempts;
  if (!call.fixed_via) call.via = endpoint_after(call.among, call.via);
  send_call(effects, number);
}

// The connection was refused, or it broke while the request was in flight.
void Client::connection_lost(server::Effects& effects, std::uint64_t number, bool refused) {
  const Call& call = *calls_.find(number);
  if (timers_.contains(TimerId{TimerId::Kind::Call, number})) return;
  const auto failed = [&](Error error) {
    return server::CallAnswer{.call = number, .error = std::move(error), .response = {}};
  };
  if (call.each) return take_part(effects, number, failed(deadline_exceeded(effects)));
  const bool harmless = refused || call.logging_in || is_repeatable(call.request);
  // A watch reconnects and logs in again by itself, so only one login runs at a time.
  if (call.watches_on != 0 || !harmless)
    return finish(effects, number, failed(fail(Errc::Unavailable).value()));
  // If no endpoint is reachable, the call waits for its deadline, like a blocked dial.
  if (call.fixed_via || call.attempts >= endpoint_count(call.among)) return;
  try_next(effects, number);
}

// When a member cannot answer (no leader, or a server timeout), reads fail over to the next one, with a pause after
// each quorum's worth of attempts.
bool Client::tries_again(server::Effects& effects, std::uint64_t number,
                         const server::CallAnswer& answer) {
  const Call& call = *calls_.find(number);
  // The request was not executed, and the reply names another member: an external node's leader hint.
  if (answer.elsewhere != 0 && !call.fixed_via && call.attempts < kMaxAttempts) {
    Call& open = *calls_.edit(number);
    ++open.attempts;
    open.via = answer.elsewhere;
    send_call(effects, number);
    return true;
  }
  if (!answer.error || call.each || grpc_code(answer.error->code) != kGrpcUnavailable) return false;
  const bool again = !call.logging_in && call.asides.empty() && is_repeatable(call.request) &&
                     call.attempts < kMaxAttempts;
  if (!effects.guards()(again, "the request is safe to retry and has attempts left")) return false;
  const std::size_t quorum = endpoint_count(call.among) / 2 + 1;
  if (call.fixed_via || call.attempts % quorum == 0) {
    Call& open = *calls_.edit(number);
    ++open.attempts;
    if (!open.fixed_via) open.via = endpoint_after(open.among, open.via);
    set_timer({TimerId::Kind::Call, number}, effects.now() + kBackoff.value());
    return true;
  }
  try_next(effects, number);
  return true;
}

}  // namespace orrery::client
