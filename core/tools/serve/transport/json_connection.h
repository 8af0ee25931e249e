// JsonConnection implements etcd's gRPC gateway (JSON over HTTP/1), with one call per connection. It converts the
// JSON request to protobuf, runs an ordinary GrpcCall and converts the response back.
// limits: 64 KiB of headers, buffered input of four times the request size limit, and ten idle seconds before the
// request.
//   from: grpc-gateway runtime/handler.go (ForwardResponseMessage, ForwardResponseStream), errors.go
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "serve/transport/http_reader.h"
#include "serve/transport/http_text.h"
#include "serve/transport/json_messages.h"
#include "serve/transport/json_values.h"
#include "serve/transport/server_connection.h"

namespace orrery::net {

class JsonConnection : public ServerConnection {
 public:
  // `is_secure` means that the connection uses TLS.
  JsonConnection(GrpcServerState& server, std::uint32_t member, std::uint64_t number,
                 bool is_secure = false)
      : server_(&server),
        place_{.member = member, .connection = number, .stream = 1, .presence = new_presence()},
        is_secure_(is_secure) {}
  ~JsonConnection() override;

  bool receive(std::string_view bytes, HostTime now) override;
  void on_output(std::int32_t /*stream*/) override {}
  std::string_view next_bytes() override;
  bool is_over() const override { return phase_ == Phase::Over; }
  bool has_timed_out(HostTime now) override;
  // Gateway clients cannot require a leader.
  void end_leaderless() override {}
  void go_away() override {}

 private:
  enum class Phase : std::uint8_t { Head, Body, Answer, Over };

  // etcd's gateway uses one connection to its own server, so all JSON clients share that connection's stream limit. A
  // call that finds no free stream waits, and retries at least once per second.
  bool has_capacity();
  std::size_t max_body_bytes() const;
  // Reports whether the method takes a request stream and at least one request has arrived.
  bool is_stream_of_requests() const { return method_.takes_stream && has_request_; }
  void read_head(HostTime now);
  void begin_call(const HttpHead& head, HostTime now);
  void read_body();
  // Passes values to the call while it accepts them, and then the end of the body.
  void take_values();
  void end_of_body();
  void send_request(const Bytes& request);
  // Sends this error response instead of any other.
  void refuse(HttpResponse response);
  void reject(const std::string& what);

  void answer();
  void take_messages();
  void append_message(BytesView message);
  void begin_stream(int status);
  void end(const GrpcStatus& status);
  std::string error_json(const GrpcStatus& status) const;

  GrpcServerState* server_;
  GrpcCall::Place place_;
  bool is_secure_;
  std::string origin_ = "*";  // the CORS origin
  Phase phase_ = Phase::Head;
  bool has_capacity_ = false;
  std::optional<HostTime> last_received_;
  JsonMethod method_;
  std::optional<GrpcCall> call_;
  // -- input
  std::string incoming_;
  JsonValues values_;  // of the body, without its transfer coding
  HttpReader reader_;
  std::string body_;  // the decoded bytes of an incomplete chunk
  bool has_request_ = false;
  // -- output
  std::string frames_;  // the call's response frames
  std::string result_;  // the response of a unary call
  bool has_begun_ = false;
  std::string ready_;
  std::string going_;  // the bytes that next_bytes() last returned
};

}  // namespace orrery::net
