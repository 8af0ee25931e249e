// Dial opens a TCP connection to a URL without blocking, including the name lookup.
#pragma once

#include <atomic>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "net/transport/sockets.h"
#include "platform/file_descriptor.h"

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

  // "http://etcd2:2380", or "unix://NAME" for a file
  explicit Dial(const std::string& url);

  // Goes on as far as it can now.
  State step();
  // To be polled for output; below 0 = there is none yet.
  int descriptor() const { return socket_.number(); }
  // Takes the socket of an established connection.
  platform::Descriptor take() { return std::move(socket_); }
  // Why it has failed, in Go's words.
  const std::string& why() const { return why_; }

 private:
  struct Found {
    std::atomic<bool> is_over = false;
    std::optional<SocketName> name;  // none if the name does not resolve
  };

  State fail(const std::string& reason);
  State connect();

  State state_ = State::LookingUp;
  std::string whom_;  // "tcp 127.0.0.1:2380"
  std::string why_;
  std::shared_ptr<Found> found_;
  platform::Descriptor socket_;
};

}  // namespace orrery::net
