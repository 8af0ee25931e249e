// GrpcConnection serves gRPC calls on one HTTP/2 connection, using nghttp2 for framing, header compression and flow
// control. Flow-control credit is returned only for data that a call has consumed, so a client cannot exhaust the
// server's memory.
// limits: concurrent streams are bounded, and client pings are policed as in grpc-go.
//   from: gRPC over HTTP2; grpc-go internal/transport/http2_server.go (handlePing, keepalive)
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "serve/transport/server_connection.h"

struct nghttp2_session;

namespace orrery::net {

class GrpcConnection : public ServerConnection {
 public:
  // Takes the member whose endpoint accepted the connection, the connection's number, and the user in its certificate.
  GrpcConnection(GrpcServerState& server, std::uint32_t member, std::uint64_t number,
                 std::string user);
  ~GrpcConnection() override;

  bool receive(std::string_view bytes, HostTime now) override;
  void on_output(std::int32_t stream) override;
  std::string_view next_bytes() override;
  bool is_over() const override;
  bool has_timed_out(HostTime now) override;
  void end_leaderless() override;
  void go_away() override;

 private:
  struct Stream {
    std::unique_ptr<GrpcCall> call;
    std::size_t uncredited = 0;  // received bytes whose flow-control credit is withheld
    bool has_responded = false;  // the response has begun
    bool is_deferred = false;    // waits for more data to send
  };
  friend struct Http2Callbacks;

  void on_data(std::int32_t number, std::string_view bytes);
  void on_ping(HostTime now);
  void answer(std::int32_t number, Stream& stream);
  void refuse(std::int32_t number, const std::string& http_status);
  void end_at_once(std::int32_t number, const GrpcStatus& status);
  void touch(std::int32_t number) { touched_.push_back(number); }
  void process_touched();

  GrpcServerState* server_;
  std::uint32_t member_;
  std::uint64_t number_;
  std::string user_;
  Presence presence_ = new_presence();
  nghttp2_session* session_ = nullptr;
  std::map<std::int32_t, Stream> streams_;
  std::vector<std::int32_t> touched_;  // streams with new input or output to process
  HostTime now_;                       // the arrival time of the bytes being processed
  HostTime last_received_;             // when the last bytes came
  std::optional<HostTime> ping_sent_;
  HostTime last_ping_;
  int ping_strikes_ = 0;
  bool has_answered_ = false;  // a response was sent since the last ping
  bool is_leaving_ = false;    // close the connection once all output is sent
};

}  // namespace orrery::net
