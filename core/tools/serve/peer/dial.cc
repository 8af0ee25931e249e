#include "serve/peer/dial.h"

#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <thread>

#include "base/text.h"
#include "platform/system_layer.h"
#include "serve/api/go_formatting.h"

namespace orrery::net {

HostAndPort host_and_port(std::string_view url) {
  url = without_scheme(url);
  const std::size_t colon = url.rfind(':');
  std::string_view host = url.substr(0, colon);
  if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
  const std::string_view port = colon == std::string_view::npos ? "" : url.substr(colon + 1);
  return {.host = std::string(host), .port = std::string(port)};
}

// A name lookup can take seconds, so it must not block other work.
Dial::Dial(const std::string& url) : found_(std::make_shared<Found>()) {
  const bool is_file = url.starts_with("unix");
  const std::string where(without_scheme(url));
  whom_ = (is_file ? "unix " : "tcp ") + where;
  const HostAndPort whom = host_and_port(url);
  if (is_file) {
    found_->name = file_socket(where);
  } else if (const auto known = look_up(whom.host == "localhost" ? "127.0.0.1" : whom.host,
                                        whom.port, AI_NUMERICHOST)) {
    found_->name = *known;
  }
  found_->is_over = is_file || found_->name.has_value();
  if (found_->is_over) return;
  std::thread([found = found_, whom] {
    if (const auto name = look_up(whom.host, whom.port, 0)) found->name = *name;
    found->is_over = true;
  }).detach();
}

Dial::State Dial::connect() {
  if (!found_->name) return fail("lookup: no such host");
  const SocketName& name = *found_->name;
  socket_ =
      platform::open_socket(name.bytes.ss_family, SOCK_STREAM, platform::SocketMode::NonBlocking);
  const int on = 1;
  ::setsockopt(descriptor(), IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
  const bool begins =
      socket_.is_open() &&
      (::connect(descriptor(), name.address(), name.size) == 0 || errno == EINPROGRESS);
  return begins ? State::Connecting : fail(text("connect: {}", go_error(errno)));
}

Dial::State Dial::fail(const std::string& reason) {
  why_ = text("dial {}: {}", whom_, reason);
  return State::Failed;
}

Dial::State Dial::step() {
  if (state_ == State::LookingUp && found_->is_over) state_ = connect();
  if (state_ != State::Connecting) return state_;
  pollfd ready = waiting_for(descriptor(), POLLOUT);
  if (::poll(&ready, 1, 0) <= 0) return state_;
  int error = 0;
  socklen_t size = sizeof error;
  ::getsockopt(descriptor(), SOL_SOCKET, SO_ERROR, &error, &size);
  state_ = error == 0 ? State::Connected : fail(text("connect: {}", go_error(error)));
  return state_;
}

}  // namespace orrery::net
