// Reserves loopback ports for servers whose address must be known before they start, and for addresses that must
// refuse connections.
#pragma once

#include <arpa/inet.h>
#include <cstdint>
#include <optional>
#include <string>
#include <sys/socket.h>
#include <unistd.h>

#include "base/assert.h"

namespace orrery::net::testing {

// Binds this port (0 for any), without listening, until this process ends. Meanwhile the kernel gives it to no
// parallel test. Orrery and etcd can still listen on it, because they set SO_REUSEADDR too.
inline std::optional<std::uint16_t> try_reserve_port(std::uint16_t port) {
  const int socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = ::htonl(INADDR_LOOPBACK);
  address.sin_port = ::htons(port);
  socklen_t size = sizeof address;
  auto* const name = reinterpret_cast<sockaddr*>(&address);
  const int on = 1;
  const bool is_bound = ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) == 0 &&
                        ::bind(socket, name, size) == 0 && ::getsockname(socket, name, &size) == 0;
  if (is_bound) return ::ntohs(address.sin_port);
  ::close(socket);
  return std::nullopt;
}

inline std::uint16_t reserve_port() {
  const auto port = try_reserve_port(0);
  orrery::check(port.has_value(), "a loopback port is free");
  return *port;
}

// Returns a reserved port as an address, such as "127.0.0.1:4001".
inline std::string reserve_address() {
  return "127.0.0.1:" + std::to_string(reserve_port());
}

}  // namespace orrery::net::testing
