#include "serve/transport/acceptor.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstring>
#include <fcntl.h>
#include <netdb.h>
#include <netinet/tcp.h>
#include <optional>
#include <sys/resource.h>
#include <unistd.h>
#include <vector>

#include "base/text.h"
#include "platform/own_files.h"
#include "platform/system_layer.h"
#include "serve/api/go_formatting.h"
#include "serve/transport/sockets.h"

namespace orrery::net {

namespace {

using Clock = std::chrono::steady_clock;

constexpr std::string_view kFilePrefix = "unix:";
constexpr auto kSniffTime = std::chrono::seconds(10);
constexpr std::size_t kMaxUndecided = 1'024;

// A connection that has not yet sent enough bytes to detect its protocol.
struct Undecided {
  platform::Descriptor socket;
  Clock::time_point since;
};

// Detects the connection's protocol. Returns nothing if it has closed.
std::optional<Protocol> sniff_protocol(int descriptor) {
  std::array<char, kSniffBytes> first{};
  const ssize_t size = ::recv(descriptor, first.data(), first.size(), MSG_PEEK | MSG_DONTWAIT);
  if (comes_later(size)) return Protocol::Unknown;
  if (size <= 0) return std::nullopt;
  return protocol_of({first.data(), static_cast<std::size_t>(size)});
}

// "listen tcp 127.0.0.1:2379: bind: address already in use": tests look for such words.
std::unexpected<Error> cannot_listen(std::string_view where, std::string reason) {
  return fail(Errc::Unavailable, text("listen {}: {}", where, uncapitalised(std::move(reason))));
}

Result<platform::Descriptor> open_listener(const SocketName& name, const std::string& where) {
  platform::Descriptor socket =
      platform::open_socket(name.bytes.ss_family, SOCK_STREAM, platform::SocketMode::NonBlocking);
  const int on = 1;
  const bool listening =
      socket.is_open() &&
      ::setsockopt(socket.number(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) == 0 &&
      ::bind(socket.number(), name.address(), name.size) == 0 &&
      ::listen(socket.number(), SOMAXCONN) == 0;
  if (!listening) return cannot_listen(where + ": bind", std::strerror(errno));
  return socket;
}

// As in etcd, a socket file left by an earlier process is replaced.
Result<platform::Descriptor> open_file_listener(const std::string& path) {
  const auto name = file_socket(path);
  if (!name) return cannot_listen("unix " + path, "name too long");
  platform::remove_socket(path);
  return open_listener(*name, "unix " + path);
}

Result<platform::Descriptor> open_tcp_listener(const std::string& host, std::uint16_t port) {
  const std::string where = text("tcp {}:{}", host, port);
  const auto name = look_up(host, std::to_string(port), AI_PASSIVE);
  if (!name) return cannot_listen(where, name.error().detail);
  return open_listener(*name, where);
}

std::uint16_t port_of_socket(int descriptor) {
  sockaddr_storage bound{};
  socklen_t size = sizeof bound;
  ::getsockname(descriptor, reinterpret_cast<sockaddr*>(&bound), &size);
  std::array<char, 16> port{};
  ::getnameinfo(reinterpret_cast<sockaddr*>(&bound), size, nullptr, 0, port.data(), port.size(),
                NI_NUMERICSERV);
  return static_cast<std::uint16_t>(std::strtoul(port.data(), nullptr, 10));
}

void set_low_water(int descriptor, int bytes) {
  ::setsockopt(descriptor, SOL_SOCKET, SO_RCVLOWAT, &bytes, sizeof bytes);
}

// Keeps some descriptors in reserve. The kernel assigns the lowest free number, so a duplicate shows how many are used.
bool has_capacity_for_clients(int listener) {
  constexpr rlim_t kReserved = 150;
  rlimit limit{};
  if (::getrlimit(RLIMIT_NOFILE, &limit) != 0) return true;
  const platform::Descriptor next(::fcntl(listener, F_DUPFD_CLOEXEC, 0));
  const rlim_t max_descriptors = limit.rlim_cur - std::min(kReserved, limit.rlim_cur / 5);
  return next.is_open() && static_cast<rlim_t>(next.number()) < max_descriptors;
}

// Returns false if the process has no descriptor to spare. The client then waits until another connection closes.
bool accept_one(int listener, const Acceptor::Handlers& handlers,
                std::vector<Undecided>& undecided) {
  if (handlers.full && !has_capacity_for_clients(listener)) return false;
  const int descriptor = platform::accept_connection(listener).release();
  if (descriptor < 0) return errno != EMFILE && errno != ENFILE;
  const int on = 1;
  ::setsockopt(descriptor, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  if (handlers.any) {
    handlers.any(descriptor);
    return true;
  }
  // Do not wake up until enough bytes have arrived to detect the protocol.
  set_low_water(descriptor, static_cast<int>(kSniffBytes));
  if (undecided.size() == kMaxUndecided) undecided.erase(undecided.begin());
  undecided.push_back({.socket = platform::Descriptor(descriptor), .since = Clock::now()});
  return true;
}

// Hands over connections whose protocol is known, and closes those that have timed out.
void decide(std::vector<Undecided>& undecided, const Acceptor::Handlers& handlers) {
  std::erase_if(undecided, [&](Undecided& one) {
    const auto protocol = sniff_protocol(one.socket.number());
    if (!protocol) return true;
    if (*protocol == Protocol::Unknown) return Clock::now() - one.since >= kSniffTime;
    set_low_water(one.socket.number(), 1);
    handlers.known(one.socket.release(), *protocol);
    return true;
  });
}

}  // namespace

Result<std::unique_ptr<Acceptor>> Acceptor::listen(const std::string& host, std::uint16_t port) {
  const bool is_file = host.starts_with(kFilePrefix);
  auto listener =
      is_file ? open_file_listener(host.substr(kFilePrefix.size())) : open_tcp_listener(host, port);
  if (!listener) return fail(listener.error());
  std::unique_ptr<Acceptor> out(new Acceptor());
  if (out->wake_pipe_.descriptor() < 0) return cannot_listen(host, std::strerror(errno));
  out->host_ = host;
  out->port_ = is_file ? 0 : port_of_socket(listener->number());
  out->listener_ = std::move(*listener);
  return out;
}

Acceptor::~Acceptor() {
  stop();
  if (host_.starts_with(kFilePrefix)) platform::remove_socket(host_.substr(kFilePrefix.size()));
}

void Acceptor::start(Handlers handlers) {
  handlers_ = std::move(handlers);
  thread_ = std::thread([this] { run(); });
}

void Acceptor::stop() {
  if (!thread_.joinable()) return;
  wake_pipe_.wake();
  thread_.join();
}

void Acceptor::run() {
  constexpr int kFullTime = 100;  // units: milliseconds; before the next look for a descriptor
  constexpr auto kWarningInterval = std::chrono::minutes(10);
  std::optional<Clock::time_point> last_warning;
  std::vector<Undecided> undecided;
  bool has_capacity = true;
  for (;;) {
    // Do not poll the listener while no descriptor is free, or a waiting client would cause a busy loop.
    std::vector<pollfd> polled{waiting_for(wake_pipe_.descriptor(), POLLIN),
                               waiting_for(listener_.number(), has_capacity ? POLLIN : 0)};
    for (const Undecided& one : undecided)
      polled.push_back(waiting_for(one.socket.number(), POLLIN));
    const int default_timeout = undecided.empty() ? -1 : 1'000;  // units: milliseconds
    const int timeout = has_capacity ? default_timeout : kFullTime;
    if (::poll(polled.data(), polled.size(), timeout) < 0 && errno != EINTR) break;
    if (polled[0].revents != 0) break;
    has_capacity = polled[1].revents == 0 || accept_one(listener_.number(), handlers_, undecided);
    if (!has_capacity && handlers_.full &&
        (!last_warning || Clock::now() - *last_warning > kWarningInterval)) {
      last_warning = Clock::now();
      handlers_.full();
    }
    decide(undecided, handlers_);
  }
}

}  // namespace orrery::net
