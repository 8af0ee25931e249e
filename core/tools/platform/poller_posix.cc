// Implements Poller with poll() and a pipe.
#include <map>
#include <mutex>
#include <poll.h>
#include <unistd.h>
#include <vector>

#include "platform/poller.h"
#include "platform/wake_pipe.h"

namespace orrery::platform {

struct Poller::Backend {
  struct Interest {
    std::uint64_t id = 0;
    bool wants_output = false;
  };

  // poll() works on a copy of the list, so a change must interrupt it.
  template <class Edit>
  void change(Edit edit) {
    const std::scoped_lock lock(mutex);
    edit(sockets);
    if (is_waiting) wakes.wake();
  }

  WakePipe wakes;
  std::vector<Ready> ready;
  // Guards all below.
  std::mutex mutex;
  std::map<int, Interest> sockets;
  bool is_waiting = false;
};

Poller::Poller() : backend_(std::make_unique<Backend>()) {}

Poller::~Poller() = default;

bool Poller::is_open() const {
  return backend_->wakes.descriptor() >= 0;
}

void Poller::add(int socket, std::uint64_t id) {
  watch_output(socket, id, false);
}

void Poller::watch_output(int socket, std::uint64_t id, bool enabled) {
  backend_->change([&](auto& sockets) { sockets[socket] = {.id = id, .wants_output = enabled}; });
}

void Poller::close(int socket) {
  backend_->change([&](auto& sockets) { sockets.erase(socket); });
  ::close(socket);
}

std::span<const Poller::Ready> Poller::wait(int timeout_ms) {
  Backend& own = *backend_;
  std::vector<pollfd> polled;
  std::vector<std::uint64_t> ids;
  std::unique_lock lock(own.mutex);
  for (const auto& [socket, interest] : own.sockets) {
    const short events = interest.wants_output ? POLLIN | POLLOUT : POLLIN;
    polled.push_back({.fd = socket, .events = events, .revents = 0});
    ids.push_back(interest.id);
  }
  polled.push_back({.fd = own.wakes.descriptor(), .events = POLLIN, .revents = 0});
  own.is_waiting = true;
  lock.unlock();
  ::poll(polled.data(), static_cast<nfds_t>(polled.size()), timeout_ms);
  lock.lock();
  own.is_waiting = false;
  if (polled.back().revents != 0) own.wakes.clear();
  own.ready.clear();
  for (std::size_t i = 0; i < ids.size(); ++i) {
    if (polled[i].revents == 0) continue;
    own.ready.push_back({.id = ids[i], .can_read = (polled[i].revents & ~POLLOUT) != 0});
  }
  return own.ready;
}

void Poller::wake() {
  backend_->wakes.wake();
}

}  // namespace orrery::platform
