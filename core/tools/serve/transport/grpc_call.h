// GrpcCall is the server side of one gRPC call, independent of the wire protocol. Every method is handled generically
// as bytes, using Orrery's own codecs. Requests go to the mailbox, and responses come back through respond() and are
// queued until the connection takes them.
// limits: the request size is bounded, and a call reads no further request until the previous one is answered.
//   from: etcd server/etcdserver/api/v3rpc/grpc.go; gRPC over HTTP2 (messages of five bytes and a body)
#pragma once

#include <chrono>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "compat/version.h"
#include "serve/api/http_access.h"
#include "serve/api/rpc_events.h"
#include "serve/api/version_metrics_pages.h"
#include "serve/transport/grpc_status.h"

namespace orrery::net {

using HostTime = std::chrono::steady_clock::time_point;

struct SlowCall {
  std::string path = {};
  std::chrono::nanoseconds time{};
  std::size_t request_bytes = 0;
  std::size_t response_bytes = 0;
};

struct GrpcOptions {
  std::size_t max_request_bytes = std::size_t{3} * 512 * 1024;
  server::Version version = server::Version::V3_6;      // some methods are newer than 3.4
  std::uint32_t max_concurrent_streams = 0xffff'ffffU;  // per connection
  // The minimum time that a client must leave between its pings.
  std::chrono::nanoseconds keepalive_min_time = std::chrono::seconds(5);
  // idle time before the server pings
  std::chrono::nanoseconds keepalive_interval = std::chrono::hours(2);
  // how long to wait for a ping's reply
  std::chrono::nanoseconds keepalive_timeout = std::chrono::seconds(20);
  HttpAccess http = {};        // access rules for JSON clients
  bool accepts_bearer = true;  // a token may have the prefix "Bearer "
  bool counts_times = false;   // record call durations for /metrics
  // A unary call that takes longer is logged; 0 = never.
  std::chrono::nanoseconds slow_time = std::chrono::nanoseconds(0);
  std::function<void(const SlowCall& call)> on_slow = {};
  // Called, on any thread, when the connection limit is reached.
  std::function<void()> on_full = {};
};

class GrpcCall;

// State shared by all calls of one server, guarded by the server's mutex.
struct GrpcServerState {
  GrpcOptions options;
  Mailbox<Incoming>* to = nullptr;
  std::map<CallId, GrpcCall*> waiting;
  std::set<std::pair<HostTime, GrpcCall*>> deadlines;
  std::map<std::uint32_t, ServerMetrics> metrics;     // by member, without leader changes
  std::map<std::uint32_t, std::uint32_t> json_calls;  // JSON calls in progress, by member
  std::set<std::uint32_t> learners;
};

class GrpcCall {
 public:
  // Where the call arrived.
  struct Place {
    std::uint32_t member = 1;
    std::uint64_t connection = 0;
    std::int32_t stream = 0;
    std::string user = {};  // the user in the connection's certificate
    Presence presence = {};
  };

  GrpcCall(GrpcServerState& server, Place place) : server_(&server), place_(std::move(place)) {}
  // Tells the world that the caller has stopped waiting.
  ~GrpcCall();
  GrpcCall(const GrpcCall&) = delete;
  GrpcCall& operator=(const GrpcCall&) = delete;

  const Place& place() const { return place_; }

  // -- input

  // Receives one request header. Unknown headers are ignored.
  void header(std::string_view name, std::string_view value);
  // Starts the call once all headers have arrived.
  void begin(HostTime now);
  void receive(std::string_view more);
  void end_of_requests();
  // Resumes reading buffered requests. Call it after output has been taken, which may unblock them.
  void read_more();

  void respond(const RpcResponse& response);
  // Ends the call and drops any unsent responses.
  void finish(GrpcStatus status);
  void end_leaderless();
  // Handles an expired deadline. As in etcd, a write gets "request timed out", because "deadline exceeded" makes
  // clientv3 retry if its own deadline has not passed, which would apply the write twice.
  void on_deadline();
  bool wants_leader() const { return caller_.needs_leader && is_stream(); }
  // Reports whether the call accepts more input. It does not until the last request's response has been taken.
  bool can_read() const { return finished_ || is_watch() || (call_id_ == 0 && queue_.empty()); }

  // -- output

  // The HTTP status, such as "405" or "415", of a request that is not a valid gRPC call. Otherwise empty.
  const std::string& http_status() const { return http_status_; }
  bool has_bytes() const { return !queue_.empty(); }
  // Copies up to `max_bytes` bytes of framed responses, and returns how many it copied.
  std::size_t take(std::uint8_t* to, std::size_t max_bytes);
  // The final status, or null while more output may follow.
  const GrpcStatus* ending() const { return queue_.empty() && last_ ? &*last_ : nullptr; }

 private:
  bool is(rpc::Streaming shape) const { return method_ != nullptr && method_->shape == shape; }
  bool is_reflection() const { return extra_method_ == ExtraMethod::Reflect; }
  bool is_watch() const { return is(rpc::Streaming::Watch); }
  bool is_at_learner() const { return server_->learners.contains(place_.member); }
  bool is_stream() const {
    return extra_method_ ? *extra_method_ == ExtraMethod::Observe : !is(rpc::Streaming::Unary);
  }

  bool reject_headers();
  void identify_caller();
  void set_deadline(HostTime now);
  void forget_deadline();
  bool is_too_large(std::size_t size);
  void on_message(BytesView bytes);
  void on_request(BytesView bytes);
  void on_extra_request(BytesView bytes);
  void on_watch_request(BytesView bytes);
  void refuse_at_learner();
  void answer_health_check(const ExtraRequest& request);
  void on_reflection_request(BytesView bytes);
  void wait_for_answer();
  void push(const Bytes& message);
  void end_with(GrpcStatus status);
  void count_read(std::size_t bytes);
  void cancel();
  void count_time();

  GrpcServerState* server_;
  Place place_;
  // Headers.
  std::string verb_;
  std::string path_;
  std::string content_type_;
  std::string encoding_;
  std::string timeout_;
  std::string bearer_;
  std::string api_version_ = "unknown";  // the API version that the client reports
  std::size_t header_bytes_ = 0;
  // -- the request
  const rpc::Method* method_ = nullptr;
  std::optional<ExtraMethod> extra_method_;  // instead of a method of etcdserverpb
  Caller caller_;
  CallId call_id_ = 0;  // 0 = no request is pending
  std::string incoming_;
  bool half_closed_ = false;
  std::optional<HostTime> deadline_;
  HostTime began_;
  ServerMetrics::Traffic* traffic_ = nullptr;  // its method's counters; null until the call begins
  std::size_t request_bytes_ = 0;
  std::size_t response_bytes_ = 0;
  // -- the response
  std::string http_status_;
  std::deque<Bytes> queue_;
  std::size_t front_at_ = 0;      // the bytes of the queue's first message already taken
  std::uint64_t unreported_ = 0;  // bytes taken but not yet credited to the watch stream
  bool finished_ = false;
  std::optional<GrpcStatus> last_;  // sent once the queue is empty
};

}  // namespace orrery::net
