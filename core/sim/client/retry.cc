// Implements the client's endpoint failover and decides which requests are safe to retry.
// differs: gRPC sends a request to whichever of its endpoints connects first, or to a random one. Orrery's client takes
//          the first that would connect, in the order of --endpoints.
// differs: etcdctl keeps connecting to a single endpoint that refuses it, and gRPC's randomized backoff decides whether
//          it finds a member that restarts before the deadline. Orrery's client tries a single endpoint once, or
//          every 500 ms with --command-timeout.
// differs: before 3.6, a learner's refusal has the status Unavailable, so clientv3 repeats a read at its only endpoint
//          for 2.5 s before it reports the refusal. Orrery's client reports it at once.
// differs: if a connection breaks during a request that is not repeated, etcdctl prints gRPC's whole status, whose
//          words depend on the release. Orrery's prints only "transport is closing".
// from: etcd clientv3/retry.go (isSafeRetry), retry_interceptor.go (backoff 25 ms after each round of a quorum)
#include "sim/client/retry.h"

#include <algorithm>
#include <numeric>

#include "base/assert.h"
#include "base/switches/changes.h"
#include "compat/release_changes.h"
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

bool has_running_endpoint(const server::EndpointStates& states,
                          const std::vector<std::uint32_t>& among) {
  return std::ranges::any_of(
      among, [&](std::uint32_t no) { return !states.down.has(no) && !states.silent.has(no); });
}

bool refuses_all(const server::EndpointStates& states, const std::vector<std::uint32_t>& among) {
  const auto is_down = [&](std::uint32_t no) { return states.down.has(no); };
  return std::ranges::any_of(among, is_down) && !has_running_endpoint(states, among);
}

// A call without --endpoints knows every member.
std::vector<std::uint32_t> known_endpoints(const server::Effects& effects, const Call& call,
                                           std::uint32_t members) {
  if (!call.among.empty() || server::clients_try_each_member_once(effects.settings().model()))
    return call.among;
  std::vector<std::uint32_t> all(members);
  std::iota(all.begin(), all.end(), 1U);
  return all;
}

// clientv3 renews a lease on a stream, and does not retry an error that the member has sent there.
bool is_single_renewal(const Call& call) {
  return call.style.as_etcdctl &&
         get_if<rpc::LeaseKeepAliveRequest>(get_if<rpc::LeaseRequest>(&call.request)) != nullptr;
}

bool grants_lease(const rpc::Request& request) {
  return get_if<rpc::LeaseGrantRequest>(get_if<rpc::LeaseRequest>(&request)) != nullptr;
}

bool has_old_rules(const server::Effects& effects) {
  return server::clients_retry_by_old_rules(effects.settings().model());
}

bool retries_too_much(const server::Effects& effects) {
  return server::clients_retry_too_much(effects.settings().model());
}

bool may_repeat(const server::Effects& effects, const rpc::Request& request) {
  const auto* maintenance = get_if<rpc::MaintenanceRequest>(&request);
  if (retries_too_much(effects) && get_if<rpc::DowngradeRequest>(maintenance) != nullptr)
    return true;
  if (!has_old_rules(effects)) return is_repeatable(request);
  const bool asks_auth_status =
      get_if<rpc::AuthStatusRequest>(get_if<rpc::AuthRequest>(&request)) != nullptr;
  return asks_auth_status || (is_repeatable(request) && !grants_lease(request));
}

// A learner has done nothing with a request that it refuses, so clientv3 sends it to another endpoint. Early releases
// do so only for what they would repeat anyway.
bool passes_learner(const server::Effects& effects, const Call& call) {
  if (has_old_rules(effects) || call.fixed_via || call.is_visiting()) return false;
  const bool repeats =
      may_repeat(effects, call.asides.empty() ? call.request : call.asides.front());
  if (retries_too_much(effects))
    return call.style.version != EtcdctlVersion::V3_4 || call.logging_in || repeats;
  if (client_does(effects, switches::Change::ClientPassesLearners)) return true;
  return call.logging_in ? !client_does(effects, switches::Change::ClientLogsInOnce) : repeats;
}

// A login is a write, so it is not repeated after a broken connection. Watches and programs begin again by themselves.
bool gives_up_login(const server::Effects& effects, const Call& call) {
  return call.logging_in && call.program == 0 && call.watches_on == 0 &&
         !retries_too_much(effects) && client_does(effects, switches::Change::ClientLogsInOnce);
}

bool retries_unavailable(const server::Effects& effects, const Call& call, const Error& error) {
  // clientv3 repeats any request after a deadline that was not its own. The member has then proposed nothing.
  if (error.detail == kContextDeadline) return true;
  return !call.logging_in && call.asides.empty() && may_repeat(effects, call.request) &&
         !is_single_renewal(call) && !has_ended_unproposed(effects, call, error);
}

}  // namespace

bool client_does(const server::Effects& effects, switches::Change change) {
  return server::release_does(effects.endpoints().release, change);
}

bool has_ended_unproposed(const server::Effects& effects, const Call& call, const Error& error) {
  if (!retries_too_much(effects)) {
    return grants_lease(call.request) && error.code == Errc::Unmapped &&
           error.detail == kContextDeadline;
  }
  return call.style.version == EtcdctlVersion::V3_4 && grants_lease(call.request) &&
         error.detail == wire_text(Errc::Timeout) && effects.endpoints().leaderless.has(call.via);
}

bool is_repeatable(const rpc::Request& request) {
  if (const auto* auth = get_if<rpc::AuthRequest>(&request)) {
    return is_any<rpc::AuthUserListRequest, rpc::AuthUserGetRequest, rpc::AuthRoleListRequest,
                  rpc::AuthRoleGetRequest>(*auth);
  }
  if (const auto* cluster = get_if<rpc::ClusterRequest>(&request)) {
    return is_any<rpc::MemberListRequest>(*cluster);
  }
  if (const auto* maintenance = get_if<rpc::MaintenanceRequest>(&request)) {
    return !is_any<rpc::DefragmentRequest, rpc::DowngradeRequest>(*maintenance);
  }
  // A grant that is repeated may leave a second lease behind, which has no keys and expires.
  return is_any<rpc::RangeRequest, rpc::LeaseRequest>(request);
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

bool Client::skip_silent(const server::Effects& effects, const std::vector<std::uint32_t>& among,
                         std::uint32_t& via) const {
  if (among.size() < 2) return true;
  for (std::size_t tried = 0; tried < among.size(); ++tried) {
    if (!effects.endpoints().silent.has(via)) return true;
    via = endpoint_after(among, via);
  }
  return false;
}

void Client::try_next(server::Effects& effects, std::uint64_t number) {
  Call& call = *calls_.edit(number);
  ++call.attempts;
  if (!call.fixed_via) call.via = endpoint_after(call.among, call.via);
  send_call(effects, number);
}

void Client::redial_later(server::Effects& effects, std::uint64_t number) {
  Call& call = *calls_.edit(number);
  if (!call.fixed_via && !call.is_visiting()) call.via = endpoint_after(call.among, call.via);
  set_timer({TimerId::Kind::Call, number}, effects.now() + kRedial.value());
}

// The connection was refused, or it broke while the request was in flight.
void Client::connection_lost(server::Effects& effects, std::uint64_t number, bool refused) {
  const Call& call = *calls_.find(number);
  if (timers_.contains(TimerId{TimerId::Kind::Call, number})) return;
  const auto failed = [&](Error error) {
    return server::CallAnswer{.call = number, .error = std::move(error), .response = {}};
  };
  if (call.is_visiting()) {
    if (refused && call.plan.has_chosen_timeout) return redial_later(effects, number);
    // etcdctl keeps connecting until its deadline. A script is spared the wait.
    if (!call.style.as_etcdctl) take_part(effects, number, failed(deadline_exceeded(effects)));
    return;
  }
  if (!refused && gives_up_login(effects, call))
    return login_failed(effects, number, failed(fail(Errc::Unavailable).value()));
  const bool harmless = refused || call.logging_in || may_repeat(effects, call.request) ||
                        !call.plan.lists_members_at.empty();
  if (call.watches_on != 0 && call.style.as_etcdctl && watches_.find(call.watches_on)->fixed_via)
    return login_failed(effects, number, failed(deadline_exceeded(effects)));
  // A watch reconnects and logs in again by itself, so only one login runs at a time.
  if (call.watches_on != 0 || !harmless)
    return finish(effects, number, failed(fail(Errc::Unavailable).value()));
  reconnect(effects, number);
}

// If no endpoint is reachable, the call waits for its deadline, like a blocked dial.
void Client::reconnect(server::Effects& effects, std::uint64_t number) {
  const Call& call = *calls_.find(number);
  if (!call.fixed_via) {
    const server::EndpointStates& states = effects.endpoints();
    const std::vector<std::uint32_t> known = known_endpoints(effects, call, endpoints_);
    if (known.size() > 1 && refuses_all(states, known)) return redial_later(effects, number);
    const bool has_other = known.size() > 1 && states.down.has(call.via);
    if (has_other || call.attempts < endpoint_count(call.among)) return try_next(effects, number);
  }
  if (call.plan.has_chosen_timeout) redial_later(effects, number);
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
  if (!answer.error) return false;
  const bool tries_voter = answer.error->code == Errc::NotForLearner &&
                           endpoint_count(call.among) > 1 && passes_learner(effects, call);
  const bool is_unavailable = !call.each && grpc_code(answer.error->code) == kGrpcUnavailable;
  if (!tries_voter && !is_unavailable) return false;
  const bool again = (tries_voter || retries_unavailable(effects, call, *answer.error)) &&
                     call.attempts < kMaxAttempts;
  /// Go on only if the request is safe to retry and has attempts left.
  if (!again) return false;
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
