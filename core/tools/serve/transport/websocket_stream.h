// WebSocketStream is the server's end of a WebSocket (RFC 6455), implemented by Boost.Beast. It has no socket: bytes go
// in and out as strings, so that the server's own event loop drives it like any other connection.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "serve/transport/http_reader.h"

namespace orrery::net {

// Whether the request asks for a WebSocket, however well.
bool asks_for_websocket(const HttpHead& request);

class WebSocketStream {
 public:
  // Answers the handshake, naming `subprotocol` if there is one. A bad one gets an error page, and ends the stream.
  WebSocketStream(const HttpHead& request, std::string_view subprotocol,
                  std::size_t max_message_bytes);
  WebSocketStream(const WebSocketStream&) = delete;
  WebSocketStream& operator=(const WebSocketStream&) = delete;
  ~WebSocketStream();

  // Returns the messages that these bytes complete. It answers pings, a close frame and protocol errors itself.
  std::vector<std::string> receive(std::string_view bytes);
  void send_text(std::string_view message);
  // The bytes to send to the client.
  std::string take_output();
  bool is_open() const;

 private:
  class Session;
  std::unique_ptr<Session> session_;  // null if it could not be started
};

}  // namespace orrery::net
