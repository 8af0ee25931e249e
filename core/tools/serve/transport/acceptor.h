// Acceptor listens on one address and hands each connection to the server for its protocol. Its thread waits briefly
// for a connection's first bytes to detect the protocol. The receiver of a descriptor must close it.
// limits: silent connections are closed after a timeout, and the oldest is dropped if too many are pending. Some
// descriptors are reserved for files, the WAL and peers; when the rest are in use, new clients wait.
//   from: etcd server/embed/serve.go (cmux: one port for both), server/embed/etcd.go (reservedInternalFDNum)
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <thread>

#include "base/result.h"
#include "platform/wake_pipe.h"
#include "serve/api/protocol_detection.h"

namespace orrery::net {

struct SocketAddress {
  std::string host = "127.0.0.1";  // or "unix:NAME" for a Unix socket
  std::uint16_t port = 0;          // 0 = any free port
  bool is_secure = false;          // with TLS
};

class Acceptor {
 public:
  struct Handlers {
    std::function<void(int descriptor, Protocol protocol)> known;
    std::function<void(int descriptor)> any;  // if set, gets all connections instead
    // Set for a client listener. Called occasionally while no more clients can be accepted.
    std::function<void()> full = {};
  };

  // Port 0 selects any free port, and "unix:NAME" a Unix socket. Errors: Unavailable, with the address and the reason
  // as Go words it.
  static Result<std::unique_ptr<Acceptor>> listen(const std::string& host, std::uint16_t port);
  ~Acceptor();
  Acceptor(const Acceptor&) = delete;
  Acceptor& operator=(const Acceptor&) = delete;

  // Starts accepting. Earlier connections wait in the kernel's backlog.
  void start(Handlers handlers);
  std::uint16_t port() const { return port_; }
  void stop();

 private:
  Acceptor() = default;

  void run();

  platform::Descriptor listener_;
  platform::WakePipe wake_pipe_;  // ends the thread
  std::string host_;
  std::uint16_t port_ = 0;
  Handlers handlers_;
  std::thread thread_;
};

}  // namespace orrery::net
