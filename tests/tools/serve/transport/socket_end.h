// Provides connections of which the test holds one end.
//   used by: tests/tools/serve
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <limits>
#include <netinet/in.h>
#include <poll.h>
#include <string>
#include <string_view>
#include <sys/socket.h>
#include <unistd.h>

#include <gtest/gtest.h>

namespace orrery::net::testing {

class SocketEnd {
 public:
  explicit SocketEnd(int descriptor) : descriptor_(descriptor) {}
  SocketEnd(const SocketEnd&) = delete;
  SocketEnd& operator=(const SocketEnd&) = delete;
  ~SocketEnd() { ::close(descriptor_); }

  int number() const { return descriptor_; }

  void say(std::string_view data) const {
    EXPECT_EQ(::send(descriptor_, data.data(), data.size(), MSG_NOSIGNAL),
              static_cast<ssize_t>(data.size()));
  }

  // So many bytes; fewer if the other side closes, or says nothing for so long. units: milliseconds
  std::string receive(std::size_t max_bytes = std::numeric_limits<std::size_t>::max(),
                      int time_limit = 5'000) const {
    std::string out;
    pollfd ready{.fd = descriptor_, .events = POLLIN, .revents = 0};
    while (out.size() < max_bytes && ::poll(&ready, 1, time_limit) > 0) {
      std::array<char, 4'096> piece{};
      const std::size_t size = std::min(piece.size(), max_bytes - out.size());
      const ssize_t got = ::recv(descriptor_, piece.data(), size, 0);
      if (got <= 0) break;
      out.append(piece.data(), static_cast<std::size_t>(got));
    }
    return out;
  }

  // What has come already.
  std::string received() const { return receive(std::numeric_limits<std::size_t>::max(), 0); }

 private:
  int descriptor_;
};

// Two ends; neither ever waits.
inline std::array<int, 2> connected_sockets() {
  std::array<int, 2> out{-1, -1};
  EXPECT_EQ(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0, out.data()), 0);
  return out;
}

// To a port of this machine.
inline int connect_to(std::uint16_t port) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = ::htons(port);
  address.sin_addr.s_addr = ::htonl(INADDR_LOOPBACK);
  const int out = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  EXPECT_EQ(::connect(out, reinterpret_cast<const sockaddr*>(&address), sizeof address), 0);
  return out;
}

}  // namespace orrery::net::testing
