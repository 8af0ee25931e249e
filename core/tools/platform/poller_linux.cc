// Implements Poller with epoll and an eventfd.
#include <array>
#include <sys/epoll.h>
#include <sys/eventfd.h>
#include <unistd.h>

#include "platform/file_descriptor.h"
#include "platform/poller.h"

namespace orrery::platform {

struct Poller::Backend {
  static constexpr int kBatch = 256;
  static constexpr std::uint64_t kWakeId = 0;

  bool control(int operation, int socket, std::uint64_t id, std::uint32_t event_mask) const {
    epoll_event event{.events = event_mask, .data = {.u64 = id}};
    return ::epoll_ctl(epoll.number(), operation, socket, &event) == 0;
  }

  Descriptor epoll{::epoll_create1(EPOLL_CLOEXEC)};
  Descriptor wakes{::eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC)};
  bool is_open = control(EPOLL_CTL_ADD, wakes.number(), kWakeId, EPOLLIN);
  std::array<epoll_event, kBatch> events{};
  std::array<Ready, kBatch> ready{};
};

Poller::Poller() : backend_(std::make_unique<Backend>()) {}

Poller::~Poller() = default;

bool Poller::is_open() const {
  return backend_->is_open;
}

void Poller::add(int socket, std::uint64_t id) {
  backend_->control(EPOLL_CTL_ADD, socket, id, EPOLLIN);
}

void Poller::watch_output(int socket, std::uint64_t id, bool enabled) {
  backend_->control(EPOLL_CTL_MOD, socket, id,
                    EPOLLIN | (enabled ? static_cast<std::uint32_t>(EPOLLOUT) : 0U));
}

// Closing alone would leave the socket watched while a forked child still has it.
void Poller::close(int socket) {
  backend_->control(EPOLL_CTL_DEL, socket, 0, 0);
  ::close(socket);
}

std::span<const Poller::Ready> Poller::wait(int timeout_ms) {
  Backend& own = *backend_;
  const int count =
      ::epoll_wait(own.epoll.number(), own.events.data(), Backend::kBatch, timeout_ms);
  std::size_t size = 0;
  for (int i = 0; i < count; ++i) {
    const epoll_event& event = own.events[static_cast<std::size_t>(i)];
    if (event.data.u64 == Backend::kWakeId) {
      eventfd_t wakes = 0;
      ::eventfd_read(own.wakes.number(), &wakes);
    } else {
      own.ready[size++] = {.id = event.data.u64,
                           .can_read = (event.events & (EPOLLIN | EPOLLHUP | EPOLLERR)) != 0};
    }
  }
  return {own.ready.data(), size};
}

void Poller::wake() {
  ::eventfd_write(backend_->wakes.number(), 1);
}

}  // namespace orrery::platform
