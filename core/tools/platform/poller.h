// Poller waits for input on many sockets. One thread waits, and any thread may call the other functions.
//   in: poller_linux.cc (epoll), or poller_posix.cc (poll, whose time grows with the number of sockets)
#pragma once

#include <cstdint>
#include <memory>
#include <span>

namespace orrery::platform {

class Poller {
 public:
  struct Ready {
    std::uint64_t id = 0;
    bool can_read = false;  // or the connection has ended. Otherwise it can only be written
  };

  Poller();
  Poller(const Poller&) = delete;
  Poller& operator=(const Poller&) = delete;
  ~Poller();

  // False if the process had no descriptors to spare.
  bool is_open() const;

  // Watches for input. requires: id is not 0
  void add(int socket, std::uint64_t id);
  // Sets whether room to write is reported too.
  void watch_output(int socket, std::uint64_t id, bool enabled);
  // Stops watching the socket and closes it. A wait() in progress may still report its ID.
  void close(int socket);

  // Returns when a socket is ready, the time is up or wake() is called. The result is valid until the next call.
  std::span<const Ready> wait(int timeout_ms);
  // Ends the current wait(), or else the next one.
  void wake();

 private:
  struct Backend;

  std::unique_ptr<Backend> backend_;
};

}  // namespace orrery::platform
