// WebSocketConnection serves the JSON gateway over a WebSocket, for browsers. Like etcd's proxy, it wraps a
// JsonConnection: each incoming message is a request, and each response line becomes an outgoing message.
// limits: a message may be as large as a JSON request; headers are limited to 64 KiB and ten seconds.
//   from: github.com/tmc/grpc-websocket-proxy wsproxy/websocket_proxy.go
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "serve/transport/http_reader.h"
#include "serve/transport/http_text.h"
#include "serve/transport/json_connection.h"
#include "serve/transport/server_connection.h"
#include "serve/transport/websocket_stream.h"

namespace orrery::net {

class WebSocketConnection : public ServerConnection {
 public:
  WebSocketConnection(GrpcServerState& server, std::uint32_t member, std::uint64_t number,
                      bool is_secure)
      : server_(&server), call_(server, member, number, is_secure), is_secure_(is_secure) {}

  bool receive(std::string_view bytes, HostTime now) override;
  void on_output(std::int32_t stream) override { call_.on_output(stream); }
  std::string_view next_bytes() override;
  bool is_over() const override { return is_over_; }
  bool has_timed_out(HostTime now) override;
  void end_leaderless() override { call_.end_leaderless(); }
  void go_away() override { call_.go_away(); }

 private:
  void read_head(HostTime now);
  // Sends an error page for a request that is not a WebSocket handshake.
  void refuse(const HttpHead& head);
  void accept(const HttpHead& head, HostTime now);
  void take_messages(std::string_view bytes, HostTime now);
  // Drops the header of the call's response, and sends each complete line as a message.
  void take_answer();
  void say_line(std::string_view line);

  GrpcServerState* server_;
  JsonConnection call_;
  bool is_secure_;
  std::optional<WebSocketStream> socket_;  // set once the handshake has arrived
  bool is_over_ = false;
  std::optional<HostTime> since_;
  std::string incoming_;  // the handshake so far
  // The wrapped call's HTTP response, as far as it is not parsed yet.
  std::string answer_;
  HttpReader response_{HttpReader::Kind::Response};
  std::string line_;  // an incomplete line
  std::string ready_;
  std::string going_;  // the bytes that next_bytes() last returned
};

}  // namespace orrery::net
