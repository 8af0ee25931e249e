#include "real_etcd/confirm/real_session.h"

#include <algorithm>

#include "base/text.h"
#include "proto/codec.h"
#include "real_etcd/confirm/processes.h"
#include "sim/client/concurrency/lock_requests.h"
#include "sim/client/streams/keep_alive.h"

namespace orrery::real_etcd {

namespace {

constexpr Nanos kWholeRun = seconds(24 * 3600L);
// etcdctl gives a lock's requests no deadline. They are safe to send again after this one.
constexpr Nanos kSessionCallLimit = seconds(30);

// The TTL that a renewal's response grants, or none if it cannot be read.
Nanos renewed_ttl(const auto& bytes) {
  const auto renewed = rpc::decode<rpc::LeaseKeepAliveResponse>(bytes);
  return seconds(renewed ? renewed->ttl : 0);
}

}  // namespace

RealSession::RealSession(const real::StartSession& step, const RealClient& client)
    : lock_(get_if<client::LockHold>(&step.program.work)),
      is_etcdctl_(step.program.style.as_etcdctl),
      client_(client),
      lease_(step.lease.value()),
      phase_(lock_ == nullptr ? Phase::Wait : Phase::Grant),
      renewals_([this, client](const std::stop_token& stop) { keep_alive(client, stop); }),
      requests_([this](const std::stop_token& stop) {
        stop_ = stop;
        (void)poll_until(kWholeRun, [&] {
          if (is_canceled_) release();
          if (!is_paused_) advance();
          return phase_ == Phase::Over || stop.stop_requested();
        });
      }) {}

void RealSession::keep_alive(RealClient client, const std::stop_token& stop) {
  const auto is_over = [&] { return phase_ == Phase::Over || stop.stop_requested(); };
  (void)poll_until(kWholeRun, [&] { return phase_ != Phase::Grant || is_over(); });
  Nanos next_tick = steady_time();
  Nanos renewal_due = next_tick;
  Nanos deadline = next_tick + client::first_renewal_timeout(is_etcdctl_).value();
  (void)poll_until(kWholeRun, [&] {
    if (is_paused_ || is_over()) return is_over();
    const bool had_stream = client.has_stream();
    while (const auto bytes = client.read()) {
      const Nanos ttl = renewed_ttl(*bytes);
      renewal_due = steady_time() + ttl.value() / 3;
      deadline = steady_time() + ttl.value();
    }
    has_lost_lease_ = steady_time() >= deadline;
    if (had_stream && !client.has_stream()) next_tick = steady_time() + client::kSendTick.value();
    if (has_lost_lease_ || steady_time() < next_tick) return has_lost_lease_.load();
    if (!client.has_stream() && !client.open_stream("/etcdserverpb.Lease/LeaseKeepAlive", true))
      return false;
    if (steady_time() >= renewal_due)
      client.write(rpc::encode(rpc::LeaseKeepAliveRequest{LeaseId(lease_.load())}));
    next_tick = steady_time() + client::kSendTick.value();
    return false;
  });
}

template <class Response>
Result<Response> RealSession::ask(const rpc::Request& request) {
  const auto reply = client_.call(request, nullptr, kSessionCallLimit, stop_);
  if (reply.code == 0) return rpc::decode<Response>(reply.bytes);
  if (reply.message != kContextDeadline) phase_ = Phase::Over;
  return fail(Errc::Unavailable, reply.message);
}

// A client that waits for a lock does not look at its lease. It learns of the loss only when its turn comes.
void RealSession::advance() {
  if (phase_ == Phase::Grant) grant();
  if (phase_ == Phase::Try) try_to_hold();
  const bool is_waiting = phase_ == Phase::Wait && lock_ != nullptr;
  if (is_waiting && predecessor_.key.empty()) return find_predecessor();
  if (is_waiting) return watch_predecessor();
  if (has_lost_lease_ && phase_ >= Phase::Wait) phase_ = Phase::Over;
}

void RealSession::grant() {
  const rpc::LeaseGrantRequest request{.ttl = lock_->ttl, .id = LeaseId(lease_.load())};
  const auto reply = client_.call(rpc::LeaseRequest(request), nullptr, kSessionCallLimit, stop_);
  // The real client lets etcd choose the ID, so a grant that it repeats cannot collide with its first attempt.
  if (reply.code != 0 && reply.message != wire_text(Errc::LeaseExist)) {
    if (reply.message != kContextDeadline) phase_ = Phase::Over;
    return;
  }
  const auto granted = rpc::decode<rpc::LeaseGrantResponse>(reply.bytes);
  if (reply.code == 0 && granted) lease_ = granted->id.value();
  key_ = Blob(text("{}{:x}", client::below(lock_->name).view(), lease_.load()));
  phase_ = Phase::Try;
}

void RealSession::try_to_hold() {
  const Blob value(lock_->value.view());  // the plan's Blob belongs to the run's thread
  const auto txn =
      ask<rpc::TxnResponse>(client::enter_queue(lock_->name, key_, value, LeaseId(lease_.load())));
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

void RealSession::find_predecessor() {
  const auto older = ask<rpc::RangeResponse>(client::newest_below_before(lock_->name, token_));
  if (!older) return;
  if (!older->kvs.empty()) {
    predecessor_.key = older->kvs.front().key;
    predecessor_.start_revision = older->header.revision;
    return;
  }
  // Only a mutex checks that its own key is still there.
  if (lock_->kind == client::LockHold::Kind::Election) return hold();
  const auto own = ask<rpc::RangeResponse>(client::range_of(key_));
  if (own && own->kvs.empty()) phase_ = Phase::Over;
  if (own && !own->kvs.empty()) hold();
}

// The watch resumes after a broken connection. If its revision has been compacted by then, the client gives up.
void RealSession::watch_predecessor() {
  if (!client_.has_stream() && client_.open_stream("/etcdserverpb.Watch/Watch", false))
    client_.write(rpc::encode(rpc::WatchRequest(predecessor_)));
  const auto bytes = client_.read();
  if (!bytes) return;
  const auto response = rpc::decode<rpc::WatchResponse>(*bytes);
  if (!response || response->canceled) return release();
  if (std::ranges::count(response->events, mvccpb::EventType::Delete, &rpc::Event::type) == 0)
    return;
  client_.close_stream();
  predecessor_ = {};
}

// A lock with a command is released when the command, which is only `echo`, has run.
void RealSession::hold() {
  if (!lock_->command.empty()) return release();
  phase_ = Phase::Held;
}

void RealSession::release() {
  if (!key_.empty() && phase_ != Phase::Over) {
    (void)ask<rpc::DeleteRangeResponse>(rpc::DeleteRangeRequest{.key = key_, .range_end = {}});
    (void)ask<rpc::LeaseRevokeResponse>(
        rpc::LeaseRequest(rpc::LeaseRevokeRequest{LeaseId(lease_.load())}));
  }
  phase_ = Phase::Over;
}

}  // namespace orrery::real_etcd
