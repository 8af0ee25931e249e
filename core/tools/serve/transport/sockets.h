// Provides helpers for socket addresses and non-blocking socket I/O.
#pragma once

#include <cerrno>
#include <optional>
#include <poll.h>
#include <string>
#include <string_view>
#include <sys/socket.h>

#include "base/result.h"

namespace orrery::net {

struct SocketName {
  sockaddr_storage bytes{};
  socklen_t size = 0;

  const sockaddr* address() const { return reinterpret_cast<const sockaddr*>(&bytes); }
};

// Returns the first address that getaddrinfo() finds with these flags. Errors: Unavailable, with its message.
Result<SocketName> look_up(const std::string& host, const std::string& port, int flags);
// Returns the address of a Unix socket, or nothing if the path is too long.
std::optional<SocketName> file_socket(const std::string& path);
bool is_ip_address(const std::string& host);
// Returns "127.0.0.1:2380" for "http://127.0.0.1:2380".
std::string_view without_scheme(std::string_view url);

// Reports whether a result of recv() or send() means "try again later".
inline bool comes_later(ssize_t moved) {
  return moved < 0 && (errno == EAGAIN || errno == EINTR);
}

// A descriptor with no events is omitted, because poll() would still report its hangup.
inline pollfd waiting_for(int descriptor, int events) {
  return {.fd = events == 0 ? -1 : descriptor, .events = static_cast<short>(events), .revents = 0};
}

}  // namespace orrery::net
