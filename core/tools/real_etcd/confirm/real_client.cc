#include "real_etcd/confirm/real_client.h"

#include "real_etcd/confirm/processes.h"
#include "sim/client/connections/retry.h"

namespace orrery::real_etcd {
namespace {

using CallReply = RealClient::Reply;

// etcd gets the deadline too, and may report it in its own words just before the client does.
constexpr Nanos kDeadlineSlack = millis(50);

CallReply deadline_reply() {
  return {.code = grpc_code(Errc::Timeout), .message = std::string(kContextDeadline), .bytes = {}};
}

bool is_late(const CallReply& reply, Nanos deadline) {
  return reply.code != 0 && steady_time() + kDeadlineSlack.value() >= deadline;
}

bool was_never_sent(const CallReply& reply) {
  return reply.message.starts_with("failed to connect");
}

bool has_lost_connection(const CallReply& reply) {
  return reply.code == kGrpcUnavailable && !reply.message.starts_with("etcdserver: ");
}

bool is_sent_again(const rpc::Request& request, const CallReply& reply, std::size_t endpoints,
                   bool is_stream) {
  // A deadline that is not the client's own comes from a member that has found no leader, and proposed nothing.
  if (was_never_sent(reply) || reply.code == kGrpcDeadlineExceeded) return true;
  if (reply.message == wire_text(Errc::NotForLearner)) return endpoints > 1;
  if (is_stream && !has_lost_connection(reply)) return false;
  return reply.code == kGrpcUnavailable && client::is_repeatable(request);
}

}  // namespace

CallReply RealClient::call(const rpc::Request& request, const rpc::Response* model, Nanos timeout,
                           const std::stop_token& stop, bool is_stream) {
  const Nanos deadline = steady_time() + timeout.value();
  CallReply reply = deadline_reply();
  std::uint32_t attempts = 0;
  // The pause between two polls is also clientv3's backoff between two attempts.
  const bool has_ended = poll_until(timeout, [&] {
    if (stop.stop_requested()) return true;
    const std::uint32_t member = endpoints_.pick();
    if (member == 0) return false;
    cluster_.set_time_limit(Nanos(deadline - steady_time()));
    reply = cluster_.exchange(member, login_, request, model);
    if (!is_sent_again(request, reply, endpoints_.size(), is_stream)) return true;
    endpoints_.move_on();
    return !was_never_sent(reply) && ++attempts == client::kMaxAttempts;
  });
  if (!has_ended || is_late(reply, deadline)) return deadline_reply();
  // gRPC's C++ library has other words for it than Go's.
  if (has_lost_connection(reply)) reply.message = wire_text(Errc::Unavailable);
  return reply;
}

// etcdctl would keep dialing a member that is down until its deadline. The script is spared that wait.
CallReply RealClient::call_member(std::uint32_t member, const rpc::Request& request,
                                  const rpc::Response* model, Nanos timeout) {
  const Nanos deadline = steady_time() + timeout.value();
  CallReply reply;
  const bool has_ended = poll_until(timeout, [&] {
    cluster_.set_time_limit(Nanos(deadline - steady_time()));
    reply = cluster_.exchange(member, login_, request, model);
    return reply.code != kGrpcDeadlineExceeded;
  });
  if (!has_ended || is_late(reply, deadline)) return deadline_reply();
  if (!has_lost_connection(reply)) return reply;
  if (was_never_sent(reply) || client::is_repeatable(request)) return deadline_reply();
  reply.message = wire_text(Errc::Unavailable);
  return reply;
}

bool RealClient::open_stream(std::string_view method, bool needs_leader) {
  const std::uint32_t member = endpoints_.pick();
  if (member != 0) stream_ = cluster_.open_stream(member, login_, method, needs_leader).stream;
  return has_stream();
}

void RealClient::write(BytesView request) {
  // read() notices a broken stream.
  if (has_stream()) (void)stream_->write(request);
}

std::optional<Bytes> RealClient::read() {
  if (!has_stream()) return std::nullopt;
  std::optional<Bytes> response = stream_->read(millis(2));
  if (response) {
    endpoints_.note_response();
  } else if (stream_->ending() || endpoints_.has_ping_timed_out()) {
    close_stream();
    endpoints_.move_on();
  }
  return response;
}

}  // namespace orrery::real_etcd
