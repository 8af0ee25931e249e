#include "host/confirm/real_session.h"

#include <algorithm>
#include <type_traits>
#include <utility>

#include "base/text.h"
#include "host/confirm/processes.h"
#include "proto/codec.h"
#include "sim/client/lock_requests.h"

namespace orrery::cli {

RealSession::RealSession(const real::StartSession& step, MirroredCluster cluster)
    : step_(step),
      cluster_(std::move(cluster)),
      lock_(get_if<client::LockHold>(&step.program.work)),
      lease_(step.lease),
      phase_(lock_ == nullptr ? Phase::Wait : Phase::Grant),
      thread_([this](const std::stop_token& stop) {
        (void)poll_until(seconds(24 * 3600L), [&] {
          if (is_canceled_) release();
          if (phase_ != Phase::Over && !is_paused_) advance();
          return phase_ == Phase::Over || stop.stop_requested();
        });
      }) {}

template <class Response>
Result<Response> RealSession::ask(const rpc::Request& request) {
  const std::uint32_t member = step_.members[failures_ % step_.members.size()];
  const auto reply = cluster_.exchange(member, step_.program.login, request, nullptr);
  if (reply.code == 0) return rpc::decode<Response>(reply.bytes);
  ++failures_;
  const bool is_retried = std::is_same_v<Response, rpc::LeaseKeepAliveResponse> ||
                          reply.code == kGrpcUnavailable || reply.code == kGrpcDeadlineExceeded;
  if (!is_retried) phase_ = Phase::Over;
  return fail(Errc::Unavailable, reply.message);
}

void RealSession::advance() {
  if (phase_ == Phase::Grant) {
    const auto granted = ask<rpc::LeaseGrantResponse>(
        rpc::LeaseRequest(rpc::LeaseGrantRequest{.ttl = lock_->ttl, .id = lease_}));
    if (!granted) return;
    lease_ = granted->id;
    key_ = Blob(text("{}{:x}", client::below(lock_->name).view(), lease_.value()));
    phase_ = Phase::Try;
  }
  if (std::chrono::steady_clock::now() >= renew_at_) renew();
  if (phase_ == Phase::Try) try_to_hold();
  if (phase_ == Phase::Wait && lock_ != nullptr) await_predecessor();
}

// Like etcd's client, it renews after a third of the TTL.
void RealSession::renew() {
  const auto renewed =
      ask<rpc::LeaseKeepAliveResponse>(rpc::LeaseRequest(rpc::LeaseKeepAliveRequest{lease_}));
  if (renewed && renewed->ttl <= 0) phase_ = Phase::Over;
  renew_at_ = std::chrono::steady_clock::now() +
              std::chrono::milliseconds(renewed ? renewed->ttl * 1000 / 3 : 500);
}

void RealSession::try_to_hold() {
  const Blob value(lock_->value.view());  // the plan's Blob belongs to the run's thread
  const auto txn = ask<rpc::TxnResponse>(client::stand_for(lock_->name, key_, value, lease_));
  if (!txn) return;
  // The key exists already if an earlier attempt took effect without a response.
  const auto first_revision = [&](std::size_t op) {
    const auto* range = op < txn->responses.size()
                            ? get_if<rpc::RangeResponse>(&txn->responses[op].response)
                            : nullptr;
    return range == nullptr || range->kvs.empty() ? txn->header.revision
                                                  : range->kvs.front().create_revision;
  };
  token_ = first_revision(0);
  if (first_revision(1) == token_) return hold();
  phase_ = Phase::Wait;
}

bool RealSession::may_predecessor_be_gone() {
  if (watch_ == nullptr || watch_->ending()) return true;
  const auto bytes = watch_->read(millis(2));
  if (!bytes) return false;
  const auto response = rpc::decode<rpc::WatchResponse>(*bytes);
  return !response || response->canceled ||
         std::ranges::count(response->events, mvccpb::EventType::Delete, &rpc::Event::type) > 0;
}

void RealSession::await_predecessor() {
  if (!may_predecessor_be_gone()) return;
  watch_.reset();
  const auto older = ask<rpc::RangeResponse>(client::newest_below_before(lock_->name, token_));
  if (!older) return;
  if (!older->kvs.empty()) {
    rpc::WatchCreateRequest request;
    request.key = older->kvs.front().key;
    request.start_revision = older->header.revision;
    const std::uint32_t member = step_.members[failures_ % step_.members.size()];
    watch_ = cluster_.watch(member, step_.program.login, request).stream;
    return;
  }
  const auto own = ask<rpc::RangeResponse>(client::range_of(key_));
  if (own && own->kvs.empty()) phase_ = Phase::Over;
  if (own && !own->kvs.empty()) hold();
}

// A lock with a command is released when the command, which is only `echo`, has run.
void RealSession::hold() {
  if (!lock_->command.empty()) return release();
  phase_ = Phase::Held;
}

void RealSession::release() {
  if (!key_.empty() && phase_ != Phase::Over) {
    (void)ask<rpc::DeleteRangeResponse>(rpc::DeleteRangeRequest{.key = key_, .range_end = {}});
    (void)ask<rpc::LeaseRevokeResponse>(rpc::LeaseRequest(rpc::LeaseRevokeRequest{lease_}));
  }
  phase_ = Phase::Over;
}

}  // namespace orrery::cli
