// TlsTerminator decrypts client connections, so that the gRPC and HTTP servers see only plaintext. One thread relays
// each connection through a socket pair, and the first decrypted bytes select the server. ALPN prefers http/1.1 over
// h2. Certificate files are rechecked for each connection, so renewal needs no restart.
// limits: ten seconds per handshake, 1,024 concurrent handshakes, and 256 KiB of unread data per direction. Beyond
// these, a connection waits or is closed.
//   differs: while renewed TLS certificate and key files are unreadable or mismatched, Orrery uses the previous ones;
//            etcd rejects all new connections.
//   from: etcd client/pkg/transport/listener.go (ServerConfig): with a trusted CA every client shows a certificate
#pragma once

#include <functional>
#include <list>
#include <memory>
#include <mutex>
#include <string>
#include <thread>

#include "base/result.h"
#include "platform/wake_pipe.h"
#include "serve/api/protocol_detection.h"
#include "serve/tls/peer_tls.h"

namespace orrery::net {

class TlsTerminator {
 public:
  struct Come {
    int descriptor = -1;
    Protocol protocol = Protocol::Unknown;
    ListenerRole address = ListenerRole::All;  // the role of the listener that accepted it
    std::string user = {};                     // the certificate's common name, if any
  };
  using Handler = std::function<void(const Come& come)>;

  // Errors: InvalidArgument, with the file and what is wrong with it.
  static Result<std::unique_ptr<TlsTerminator>> open(const TlsOptions& options);
  ~TlsTerminator();
  TlsTerminator(const TlsTerminator&) = delete;
  TlsTerminator& operator=(const TlsTerminator&) = delete;

  void start(Handler handler);
  // Takes ownership of an accepted connection. Thread-safe.
  void adopt(int descriptor, ListenerRole address = ListenerRole::All);
  void stop();

 private:
  struct Connection;

  TlsTerminator(TlsOptions options, std::shared_ptr<PeerTls> certificates);

  void run();
  // These three return false when the connection has ended.
  bool process(Connection& one);
  bool refuse(const Connection& one, const std::string& reason) const;
  bool connect_inner(Connection& one);
  void take_adopted();

  TlsOptions options_;
  std::shared_ptr<PeerTls> certificates_;
  Handler handler_;
  platform::WakePipe wake_pipe_;
  std::mutex mutex_;  // guards the two below
  std::list<Connection> adopted_;
  bool stopping_ = false;
  std::list<Connection> connections_;  // used only by the relay thread
  std::thread thread_;
};

}  // namespace orrery::net
