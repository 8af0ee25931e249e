// TlsTerminator: takes the TLS off connections: what lies inside goes on as if it had come plain.
//   used by: endpoints.h, remote_members.h    uses: peer_tls.h, sockets.h
//   ideas:   one thread, one pair of sockets for each connection: the inner end goes to gRPC or to the HTTP server,
//            which need not know; the first bytes inside tell for whom. ALPN gives http/1.1 to whoever knows it, else
//            h2. Files are looked at again for each connection: a renewed certificate counts from the next one on.
//   limits:  a handshake that takes longer than ten seconds, more than 1,024 of them at once, and more than 256 KiB
//            that one side has not taken yet wait or go.
//   from: etcd client/pkg/transport/listener.go (ServerConfig): with a trusted CA every client shows a certificate
//   differs: while renewed files cannot be read or do not belong together, the ones before count on; etcd lets
//            nobody in.
#pragma once

#include <functional>
#include <list>
#include <memory>
#include <mutex>
#include <string>
#include <thread>

#include "base/result.h"
#include "net/api/protocol_detection.h"
#include "net/tls/peer_tls.h"
#include "platform/wake_pipe.h"

namespace orrery::net {

class TlsTerminator {
 public:
  struct Come {
    int descriptor = -1;
    Protocol protocol = Protocol::Unknown;
    Serves address = Serves::All;  // what the address that it came to is for
    std::string user = {};         // whom the certificate names; empty = nobody
  };
  using Handler = std::function<void(const Come& come)>;

  // Errors: WrongUse, with the file and what is wrong with it.
  static Result<std::unique_ptr<TlsTerminator>> open(const TlsOptions& options);
  ~TlsTerminator();
  TlsTerminator(const TlsTerminator&) = delete;
  TlsTerminator& operator=(const TlsTerminator&) = delete;

  void start(Handler handler);
  // Takes over a connection that was accepted; closes it in the end. From any thread.
  void adopt(int descriptor, Serves address = Serves::All);
  void stop();

 private:
  struct Connection;

  TlsTerminator(TlsOptions options, std::shared_ptr<PeerTls> certificates);

  void run();
  // These three: false = it is over.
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
  std::list<Connection> connections_;  // the thread's own
  std::thread thread_;
};

}  // namespace orrery::net
