// ControlServer is the HTTP side of `orrery serve --control`, through which a test in any language injects faults and
// skips time. It answers `POST /run`, whose body is script lines, in JSON once they have run. Every process on this
// machine, and every page in its browsers, can reach a loopback port, so each request must carry a random token.
#pragma once

#include <memory>
#include <string>
#include <sys/types.h>
#include <thread>

#include "serve/server/live_server.h"
#include "serve/transport/acceptor.h"
#include "serve/transport/http_server.h"

namespace orrery::cli {

// Parses HOST:PORT. Errors: InvalidArgument, also if other machines could reach the address.
Result<net::SocketAddress> control_address(const std::string& host_and_port);

class ControlServer {
 public:
  // Stops `server` when the process `parent` ends, so that a killed test leaves no server behind.
  // Errors: Unavailable (the address).
  // requires: the server outlives this object, and does not run again afterwards
  static Result<std::unique_ptr<ControlServer>> open(net::LiveServer& server,
                                                     const net::SocketAddress& address,
                                                     pid_t parent);

  // One line of JSON with the control URL, the token and the members' endpoints.
  std::string announcement() const;

 private:
  ControlServer(net::LiveServer& server, std::unique_ptr<net::Acceptor> acceptor,
                const std::string& host, pid_t parent);

  void route(const net::HttpRequest& request);

  net::LiveServer* server_;
  std::string url_;
  std::string token_;
  // Each of these uses the ones above it from its thread, so they must be destroyed in this order.
  net::Mailbox<net::Incoming> requests_;
  net::HttpServer http_;
  std::unique_ptr<net::Acceptor> acceptor_;
  std::jthread parent_watch_;
};

}  // namespace orrery::cli
