#include "serve/transport/sockets.h"

#include <arpa/inet.h>
#include <cstring>
#include <netdb.h>
#include <sys/un.h>

namespace orrery::net {

Result<SocketName> look_up(const std::string& host, const std::string& port, int flags) {
  addrinfo hints{};
  hints.ai_family = host == "localhost" ? AF_INET : AF_UNSPEC;
  hints.ai_socktype = SOCK_STREAM;
  hints.ai_flags = AI_NUMERICSERV | flags;
  addrinfo* all = nullptr;
  const int error = ::getaddrinfo(host.c_str(), port.c_str(), &hints, &all);
  if (error != 0) return fail(Errc::Unavailable, ::gai_strerror(error));
  SocketName out{.size = all->ai_addrlen};
  std::memcpy(&out.bytes, all->ai_addr, out.size);
  ::freeaddrinfo(all);
  return out;
}

std::optional<SocketName> file_socket(const std::string& path) {
  sockaddr_un file{};
  file.sun_family = AF_UNIX;
  if (path.size() >= sizeof file.sun_path) return std::nullopt;
  path.copy(file.sun_path, path.size());
  SocketName out{.size = sizeof file};
  std::memcpy(&out.bytes, &file, out.size);
  return out;
}

bool is_ip_address(const std::string& host) {
  in6_addr address{};
  return ::inet_pton(AF_INET, host.c_str(), &address) == 1 ||
         ::inet_pton(AF_INET6, host.c_str(), &address) == 1;
}

std::string_view without_scheme(std::string_view url) {
  const std::size_t scheme = url.find("://");
  return scheme == std::string_view::npos ? url : url.substr(scheme + 3);
}

}  // namespace orrery::net
