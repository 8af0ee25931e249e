// Endpoints owns the client listeners of a world's members. Each member has its own acceptors and HTTP server, and
// all share one gRPC server. Requests arrive in one mailbox, from which the world's thread takes them. A live server
// reads the gRPC connections itself in take(); a stepped server uses a background thread.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "base/result.h"
#include "serve/api/rpc_events.h"
#include "serve/api/version_metrics_pages.h"
#include "serve/tls/tls_terminator.h"
#include "serve/transport/acceptor.h"
#include "serve/transport/grpc_server.h"
#include "serve/transport/http_server.h"
#include "sim/world.h"

namespace orrery::net {

// The listen addresses of one member.
struct MemberAddresses {
  std::vector<SocketAddress> clients;
  std::vector<SocketAddress> metrics;  // for metrics and health alone
  // If there are any, HTTP is served there and not to `clients`.
  std::vector<SocketAddress> http = {};
};

class Endpoints {
 public:
  Endpoints() = default;
  ~Endpoints();
  Endpoints(const Endpoints&) = delete;
  Endpoints& operator=(const Endpoints&) = delete;

  // Binds each member's addresses, n1's first, but accepts nothing until open(). Fails with Unavailable for an
  // address, or InvalidArgument for a certificate.
  Result<void> listen(const sim::WorldConfig& config, const std::vector<MemberAddresses>& addresses,
                      const TlsOptions& tls = {}, const GrpcOptions& calls = {});
  void open();
  // Starts accepting health checks, which monitors may send at any time.
  void open_for_health();
  // Returns all queued requests, waiting up to `timeout` if there are none. The calling thread reads the gRPC
  // connections.
  std::vector<Incoming> take(Nanos timeout);
  // Makes take() return. From any thread.
  void wake();
  // Starts a thread that reads the gRPC connections, so that the world's thread only waits on the mailbox.
  void read_by_thread();
  // Closes the ports of crashed members, as a dead process would, and reopens them after a restart.
  void follow(const sim::World& world);
  // Stops accepting connections and ends open calls with Unavailable.
  void close();

  Mailbox<Incoming>& mailbox() { return mailbox_; }
  // requires: listen()
  GrpcServer& grpc() { return *grpc_; }

  void respond(const HttpRequest& request, const HttpResponse& response);
  ServerMetrics metrics(std::uint32_t member) const;
  // Fails every pending call with this error, but keeps the connections.
  void fail_calls(const Error& error) { grpc_->fail_calls(error); }

  // "127.0.0.1:2379", the first of each member, n1's first.
  std::vector<std::string> client_addresses() const;
  // Returns all addresses of a member, with the ports that the operating system has chosen.
  const MemberAddresses& addresses_of(std::uint32_t member) const { return addresses_[member - 1]; }
  const HttpAccess& http_access() const { return http_access_; }
  // Returns the additional HTTP addresses in the same form.
  std::vector<std::string> metrics_addresses() const;

 private:
  // A listen address. If it accepts both TLS and plaintext, each client's first bytes decide.
  struct Entrance {
    std::unique_ptr<Acceptor> acceptor;
    ListenerRole serves = ListenerRole::All;
    bool is_secure = false;
    bool is_plain = false;
    bool is_open = false;

    void admit(const SocketAddress& address) { (address.is_secure ? is_secure : is_plain) = true; }
  };

  // The listeners of a running member.
  struct Endpoint {
    std::vector<Entrance> entrances;
    std::unique_ptr<HttpServer> http;
    std::unique_ptr<TlsTerminator> tls;  // null if no address uses TLS
    bool is_terminating = false;         // whether the TLS thread has been started
  };

  // Writes the ports that the operating system chooses into `addresses`, so that a restarted member keeps them.
  static Result<void> listen_at(std::vector<SocketAddress>& addresses, ListenerRole serves,
                                std::vector<Entrance>& out);
  // Passes a connection to the server for its protocol. Thread-safe.
  void hand_over(HttpServer& http, std::uint32_t member, const TlsTerminator::Come& come,
                 bool is_secure);
  Result<void> make(std::size_t at);
  void open(std::size_t at, bool is_for_health = false);
  void start(Entrance& entrance, std::size_t at);
  void close(std::size_t at);

  Mailbox<Incoming> mailbox_;
  std::vector<MemberAddresses> addresses_;
  TlsOptions tls_;
  HttpAccess http_access_;
  std::function<void()> on_full_;
  std::unique_ptr<GrpcServer> grpc_;
  std::vector<std::unique_ptr<Endpoint>> endpoints_;  // by member; null = it is down
  std::set<std::uint32_t> learners_;
  std::atomic<bool> closing_ = false;
  std::thread reader_;  // reads gRPC when the world is stepped manually
};

}  // namespace orrery::net
