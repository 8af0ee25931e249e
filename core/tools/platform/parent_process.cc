#include "platform/parent_process.h"

#include <cstdlib>
#include <fcntl.h>
#include <string>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "platform/files.h"
#include "platform/system_calls.h"
#include "platform/system_layer.h"

namespace orrery::platform {

namespace {

// The first process of a container, or one beside the marks that Docker and Podman leave.
bool is_in_container() {
  return ::getpid() == 1 || std::getenv("KUBERNETES_SERVICE_HOST") != nullptr ||
         file_exists("/.dockerenv") || file_exists("/run/.containerenv");
}

}  // namespace

// Ignores redirections, because a background job still has a controlling terminal.
bool is_typed_by_user() {
  const Descriptor terminal(::open("/dev/tty", O_RDWR | O_CLOEXEC | O_NOCTTY));
  return terminal.is_open() && !is_in_container();
}

bool notify_service_manager(std::string_view message) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  const std::string name = variable("NOTIFY_SOCKET");
  if (name.empty() || name.size() >= sizeof address.sun_path) return false;
  name.copy(address.sun_path, name.size());
  if (name.front() == '@') address.sun_path[0] = '\0';  // a name that is no file's
  const Descriptor socket = open_socket(AF_UNIX, SOCK_DGRAM, SocketMode::Blocking);
  const auto size = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + name.size());
  return socket.is_open() && ::sendto(socket.number(), message.data(), message.size(), MSG_NOSIGNAL,
                                      reinterpret_cast<const sockaddr*>(&address), size) >= 0;
}

void raise_open_file_limit() {
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
  limit.rlim_cur = limit.rlim_max;
  ::setrlimit(RLIMIT_NOFILE, &limit);
}

}  // namespace orrery::platform
