#include "serve/transport/grpc_call.h"

#include <algorithm>

#include "auth/certificate_user.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "proto/codec.h"
#include "proto/rpc/rpc.h"
#include "serve/api/range_stream.h"
#include "serve/transport/grpc_frame.h"
#include "serve/transport/reflection.h"

namespace orrery::net {

namespace {

using rpc::Method;
using rpc::Streaming;

// How far a gRPC message may exceed the request size limit (etcd: grpcOverheadBytes).
constexpr std::size_t kOverhead = 524'288;
constexpr std::size_t kMaxHeaderBytes = 65'536;  // names and values of one call
constexpr std::uint64_t kCreditUnit = 16'384;    // bytes taken that are reported together

// The version becomes a metric label, so it must be validated.
bool is_version_word(std::string_view word) {
  constexpr std::size_t kLongest = 32;
  return !word.empty() && word.size() <= kLongest && std::ranges::all_of(word, [](char one) {
    return one > ' ' && one < '\x7f' && one != '"';
  });
}

// With the buckets of Prometheus' library for Go.
Histogram call_times() {
  constexpr std::int64_t kMilli = 1'000'000;
  return Histogram({5 * kMilli, 10 * kMilli, 25 * kMilli, 50 * kMilli, 100 * kMilli, 250 * kMilli,
                    500 * kMilli, 1'000 * kMilli, 2'500 * kMilli, 5'000 * kMilli, 10'000 * kMilli});
}

server::Version first_with(const Method& method) {
  if (method.shape == Streaming::Parts) return server::Version::V3_7;
  const bool is_newer = method.path == "/etcdserverpb.Auth/AuthStatus" ||
                        method.path == "/etcdserverpb.Maintenance/Downgrade";
  return is_newer ? server::Version::V3_5 : server::Version::V3_4;
}

// Whether the call is treated as a read when its deadline passes. Any other may still take effect.
bool is_read_method(const Method& method) {
  return method.path == "/etcdserverpb.KV/Range" ||
         method.path == "/etcdserverpb.Lease/LeaseTimeToLive" ||
         method.path == "/etcdserverpb.Lease/LeaseLeases" ||
         method.path == "/etcdserverpb.Cluster/MemberList" ||
         method.path.starts_with("/etcdserverpb.Maintenance/");
}

// Parses a grpc-timeout header such as "20S" or "1500m". Returns nothing if it is malformed.
std::optional<std::chrono::nanoseconds> parse_timeout(std::string_view word) {
  constexpr std::size_t kMaxDigits = 8;
  if (word.size() < 2 || word.size() > kMaxDigits + 1) return std::nullopt;
  const std::int64_t number =
      whole_number<std::int64_t>(word.substr(0, word.size() - 1)).value_or(-1);
  if (number < 0) return std::nullopt;
  switch (word.back()) {
    case 'H': return std::chrono::hours(number);
    case 'M': return std::chrono::minutes(number);
    case 'S': return std::chrono::seconds(number);
    case 'm': return std::chrono::milliseconds(number);
    case 'u': return std::chrono::microseconds(number);
    case 'n': return std::chrono::nanoseconds(number);
    default: return std::nullopt;
  }
}

}  // namespace

GrpcCall::~GrpcCall() {
  if (!finished_) finish({GrpcCode::Cancelled, "context canceled"});
  forget_deadline();
}

void GrpcCall::header(std::string_view name, std::string_view value) {
  header_bytes_ += name.size() + value.size();
  if (header_bytes_ > kMaxHeaderBytes) return;
  if (name == ":method") verb_ = value;
  if (name == ":path") path_ = value;
  if (name == "content-type") content_type_ = value;
  if (name == "grpc-encoding") encoding_ = value;
  if (name == "grpc-timeout") timeout_ = value;
  if (name == "token") caller_.token = value;
  if (name == "authorization") bearer_ = value;
  if (name == "hasleader") caller_.needs_leader = value == "true";
  if (name == "client-api-version" && is_version_word(value)) api_version_ = value;
}

// Returns true if the headers are rejected, which ends the call.
bool GrpcCall::reject_headers() {
  if (header_bytes_ > kMaxHeaderBytes) http_status_ = "431";
  if (!content_type_.starts_with("application/grpc")) http_status_ = "415";
  if (verb_ != "POST") http_status_ = "405";
  if (!http_status_.empty()) {
    finished_ = true;
    return true;
  }
  method_ = rpc::find_method(path_);
  extra_method_ = find_extra_method(path_);
  const bool too_new = method_ != nullptr && server_->options.version < first_with(*method_);
  if (too_new) method_ = nullptr;
  if (method_ != nullptr || extra_method_) return false;
  finished_ = true;
  last_ = unknown(path_);
  return true;
}

// A token takes precedence over a certificate. Only the API server may create certificate identities.
void GrpcCall::identify_caller() {
  constexpr std::string_view kBearer = "Bearer ";
  if (caller_.token.empty()) caller_.token = bearer_;
  if (server_->options.accepts_bearer && caller_.token.starts_with(kBearer)) {
    caller_.token.erase(0, kBearer.size());
  }
  const bool is_word =
      std::ranges::all_of(caller_.token, [](char one) { return one > ' ' && one < '\x7f'; });
  if (!is_word || auth::name_in_certificate_word(caller_.token)) caller_.token = "nobody";
  if (caller_.token.empty() && !place_.user.empty()) {
    caller_.token = auth::certificate_word(place_.user);
  }
  caller_.member = place_.member;
  caller_.peer = text("{}/{}", place_.member, place_.connection);
  caller_.presence = place_.presence;
}

void GrpcCall::set_deadline(HostTime now) {
  if (timeout_.empty()) return;
  const auto timeout = parse_timeout(timeout_);
  if (!timeout) {
    return finish({GrpcCode::Internal, text("malformed grpc-timeout: {}", quoted(timeout_))});
  }
  // A timeout this long is treated as no deadline.
  if (*timeout > std::chrono::hours(1'000)) return;
  // Reject a call whose deadline has already passed.
  if (*timeout <= std::chrono::nanoseconds(0)) return on_deadline();
  deadline_ = now + *timeout;
  server_->deadlines.emplace(*deadline_, this);
}

void GrpcCall::forget_deadline() {
  if (deadline_) server_->deadlines.erase({*deadline_, this});
  deadline_.reset();
}

void GrpcCall::on_deadline() {
  const bool may_write = method_ != nullptr && is(Streaming::Unary) && !is_read_method(*method_);
  if (may_write) return finish(status_of(fail(Errc::Timeout).error()));
  finish({GrpcCode::DeadlineExceeded, "context deadline exceeded"});
}

void GrpcCall::begin(HostTime now) {
  if (reject_headers()) return;
  identify_caller();
  began_ = now;
  ServerMetrics& metrics = server_->metrics[place_.member];
  ++metrics.started[path_];
  ++metrics.requests[{api_version_, is_stream() ? "stream" : "unary"}];
  traffic_ = &metrics.traffic[path_];
  set_deadline(now);
}

void GrpcCall::receive(std::string_view more) {
  if (finished_) return;
  incoming_ += more;
  read_more();
}

// Reads complete messages until one has to wait for its response.
void GrpcCall::read_more() {
  std::size_t at = 0;
  while (!finished_ && can_read() && incoming_.size() - at >= kGrpcHead) {
    const std::string_view rest = std::string_view(incoming_).substr(at);
    const std::size_t size = size_in_head(rest);
    if (is_too_large(size)) return;
    if (rest.size() < kGrpcHead + size) break;
    if (rest.front() != '\0') {
      return finish(
          {GrpcCode::Unimplemented,
           text("grpc: Decompressor is not installed for grpc-encoding {}", quoted(encoding_))});
    }
    on_message(rest.substr(kGrpcHead, size));
    at += kGrpcHead + size;
  }
  incoming_.erase(0, at);
  if (half_closed_) end_of_requests();
}

bool GrpcCall::is_too_large(std::size_t size) {
  const std::size_t max_bytes = server_->options.max_request_bytes + kOverhead;
  if (size <= max_bytes) return false;
  finish({GrpcCode::ResourceExhausted,
          text("grpc: received message larger than max ({} vs. {})", size, max_bytes)});
  return true;
}

void GrpcCall::on_message(BytesView bytes) {
  ++traffic_->received;
  traffic_->received_bytes += bytes.size();
  request_bytes_ += bytes.size();
  if (is_reflection()) {
    on_reflection_request(bytes);
  } else if (extra_method_) {
    on_extra_request(bytes);
  } else if (is_watch()) {
    on_watch_request(bytes);
  } else {
    on_request(bytes);
  }
}

// A watch outlives the end of its requests; a keepalive stream ends with its last answer, and so does reflection.
void GrpcCall::end_of_requests() {
  half_closed_ = true;
  if (finished_ || is_watch() || !can_read()) return;
  const bool may_end = is(Streaming::KeepAlive) || is_reflection();
  if (!may_end) return finish({GrpcCode::Internal, "the stream ended without a request message"});
  end_with({});
}

void GrpcCall::wait_for_answer() {
  call_id_ = new_call_id();
  server_->waiting.emplace(call_id_, this);
}

void GrpcCall::on_request(BytesView bytes) {
  auto request = method_->decode(bytes);
  // The decoder names the field, but etcd's clients know this error by its text.
  // differs: before 3.6, etcd ignores an unknown sort order, and panics at an unknown sort target. Orrery refuses both.
  if (!request && request.error().code == Errc::InvalidSortOption)
    request = fail(Errc::InvalidSortOption);
  if (!request) return finish(status_of(request.error()));
  if (is(Streaming::Parts) && is_at_learner()) return refuse_at_learner();
  if (is(Streaming::Parts)) {
    const std::string_view refusal = refusal_of_parts(get<rpc::RangeRequest>(*request));
    if (!refusal.empty()) return finish({GrpcCode::Unimplemented, std::string(refusal)});
  }
  wait_for_answer();
  server_->to->put(
      RpcEvent(RpcRequest{.call_id = call_id_, .caller = caller_, .request = std::move(*request)}));
}

void GrpcCall::on_extra_request(BytesView bytes) {
  auto request = decode_extra_request(*extra_method_, bytes);
  if (!request) return finish(status_of(request.error()));
  if (*extra_method_ == ExtraMethod::HealthCheck || *extra_method_ == ExtraMethod::HealthWatch) {
    return answer_health_check(*request);
  }
  wait_for_answer();
  server_->to->put(RecipeRequest{.call_id = call_id_,
                                 .caller = caller_,
                                 .method = *extra_method_,
                                 .request = std::move(*request)});
}

void GrpcCall::refuse_at_learner() {
  finish(status_of(fail(Errc::NotForLearner).error(), server_->options.version));
}

// The only health service is the unnamed one, and its status never changes for a watcher.
void GrpcCall::answer_health_check(const ExtraRequest& request) {
  if (is_at_learner()) return refuse_at_learner();
  const bool known = request.name.empty();
  if (*extra_method_ == ExtraMethod::HealthCheck && !known) {
    return finish({GrpcCode::NotFound, "unknown service"});
  }
  push(encode_health(known ? ServingStatus::Serving : ServingStatus::ServiceUnknown));
  if (*extra_method_ == ExtraMethod::HealthCheck) return end_with({});
  wait_for_answer();
}

// Answered without the world. The next request is read once this response has been taken.
void GrpcCall::on_reflection_request(BytesView bytes) {
  const auto answer = Reflection::of_api_server().answer(bytes);
  if (answer) return push(*answer);
  const bool is_empty = answer.error().code == Errc::InvalidArgument;
  if (is_empty) return finish({GrpcCode::InvalidArgument, answer.error().detail});
  finish(status_of(answer.error()));
}

void GrpcCall::on_watch_request(BytesView bytes) {
  // A request that asks for nothing is passed over, as etcd's receive loop does.
  if (bytes.empty()) return;
  auto request = rpc::decode<rpc::WatchRequest>(bytes);
  if (!request) return finish(status_of(request.error()));
  if (call_id_ == 0) wait_for_answer();
  server_->to->put(
      RpcWatchRequest{.call_id = call_id_, .caller = caller_, .request = std::move(*request)});
}

void GrpcCall::push(const Bytes& message) {
  ++traffic_->sent;
  traffic_->sent_bytes += message.size();
  response_bytes_ += message.size();
  queue_.push_back(framed(message));
}

void GrpcCall::respond(const RpcResponse& response) {
  if (finished_) return;
  if (response.message && is(Streaming::Parts)) {
    for (const Bytes& part : range_parts(*response.message, server_->options.max_request_bytes)) {
      push(part);
    }
  } else if (response.message) {
    push(*response.message);
  }
  if (!response.is_last) return;
  server_->waiting.erase(std::exchange(call_id_, 0));
  if (response.error) return end_with(status_of(*response.error, server_->options.version));
  if (!is(Streaming::KeepAlive)) return end_with({});
  read_more();
}

// from: etcd server/etcdserver/api/v3rpc/interceptor.go (newLogUnaryInterceptor)
void GrpcCall::count_time() {
  const GrpcOptions& options = server_->options;
  const bool is_watched = options.on_slow && options.slow_time.count() > 0 && !is_stream();
  if (traffic_ == nullptr || (!is_watched && !options.counts_times)) return;
  const std::chrono::nanoseconds time = std::chrono::steady_clock::now() - began_;
  if (options.counts_times) {
    if (!traffic_->times) traffic_->times = call_times();
    traffic_->times->add(time.count());
  }
  if (!is_watched || time <= options.slow_time) return;
  options.on_slow({.path = path_,
                   .time = time,
                   .request_bytes = request_bytes_,
                   .response_bytes = response_bytes_});
}

// Ends the call. The status is sent after the responses that are already queued.
void GrpcCall::end_with(GrpcStatus status) {
  finished_ = true;
  count_time();
  if (method_ != nullptr || extra_method_) {
    ++server_->metrics[place_.member].handled[{.path = path_, .code = status.code}];
  }
  last_ = std::move(status);
  forget_deadline();
  cancel();
}

void GrpcCall::finish(GrpcStatus status) {
  if (finished_) return;
  // A partly sent message must be completed.
  if (front_at_ > 0) {
    queue_.erase(queue_.begin() + 1, queue_.end());
  } else {
    queue_.clear();
  }
  incoming_.clear();
  end_with(std::move(status));
}

void GrpcCall::cancel() {
  if (call_id_ == 0) return;
  server_->waiting.erase(call_id_);
  server_->to->put(RpcEvent(RpcCancelled{.call_id = std::exchange(call_id_, 0)}));
}

void GrpcCall::end_leaderless() {
  if (extra_method_) return finish({GrpcCode::Cancelled, "context canceled"});
  finish(status_of(fail(Errc::NoLeader).error()));
}

std::size_t GrpcCall::take(std::uint8_t* to, std::size_t max_bytes) {
  std::size_t copied = 0;
  while (copied < max_bytes && !queue_.empty()) {
    const Bytes& front = queue_.front();
    const std::size_t size = std::min(max_bytes - copied, front.size() - front_at_);
    front.copy(reinterpret_cast<char*>(to) + copied, size, front_at_);
    copied += size;
    front_at_ += size;
    if (front_at_ < front.size()) break;
    const std::size_t whole = front.size();
    front_at_ = 0;
    queue_.pop_front();
    count_read(whole);
  }
  return copied;
}

void GrpcCall::count_read(std::size_t bytes) {
  unreported_ += bytes;
  if (!is_watch() || call_id_ == 0 || unreported_ < kCreditUnit) return;
  server_->to->put(
      RpcEvent(RpcBytesRead{.call_id = call_id_, .bytes = std::exchange(unreported_, 0)}));
}

}  // namespace orrery::net
