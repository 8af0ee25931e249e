// Dial opens a TCP connection to a URL without blocking, including the name lookup.
#pragma once

#include <atomic>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "platform/file_descriptor.h"
#include "serve/transport/sockets.h"

namespace orrery::net {

struct HostAndPort {
  std::string host;
  std::string port;
};
// Splits a URL such as "http://[::1]:2380".
HostAndPort host_and_port(std::string_view url);

class Dial {
 public:
  enum class State { LookingUp, Connecting, Connected, Failed };

  // `url` is "http://etcd2:2380", or "unix://NAME" for a Unix socket.
  explicit Dial(const std::string& url);

  // Advances the connection attempt without blocking, and returns its state.
  State step();
  // The socket to poll for writability. Negative while there is none yet.
  int descriptor() const { return socket_.number(); }
  // Takes the socket of an established connection.
  platform::Descriptor take() { return std::move(socket_); }
  // The reason for a failure, worded as in Go.
  const std::string& why() const { return why_; }

 private:
  struct Found {
    std::atomic<bool> is_over = false;
    std::optional<SocketName> name;  // none if the name does not resolve
  };

  State fail(const std::string& reason);
  State connect();

  State state_ = State::LookingUp;
  std::string whom_;  // for error messages: "tcp 127.0.0.1:2380"
  std::string why_;
  std::shared_ptr<Found> found_;
  platform::Descriptor socket_;
};

}  // namespace orrery::net
