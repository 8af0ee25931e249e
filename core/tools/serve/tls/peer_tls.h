// PeerTls holds the TLS configuration of peer and client connections: which certificates are presented and which are
// trusted. A member is both a TLS server and a TLS client, with one certificate for both roles or one for each. The
// files are rechecked for each connection, so renewal needs no restart. It is not thread-safe.
//   from: etcd client/pkg/transport/listener.go (TLSInfo: baseConfig, ServerConfig, ClientConfig)
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "base/result.h"
#include "serve/tls/tls_stream.h"

namespace orrery::net {

// A connection that was rejected during the TLS handshake.
struct TlsRefusal {
  std::string address;  // "127.0.0.1:4001"
  std::string reason;   // in Go's words
};

struct TlsOptions {
  std::string cert_file;  // empty = no TLS
  std::string key_file;
  std::string trusted_ca_file;    // the CA that must sign client certificates; empty = none
  bool client_cert_auth = false;  // the certificate's common name is the user
  std::string client_crl_file;    // the certificate revocation list; empty = none
  std::string cipher_suites;      // as Go names them, with commas; empty = OpenSSL's choice
  // "TLS1.2" or "TLS1.3". Empty means OpenSSL's default.
  std::string min_version = "TLS1.2";
  std::string max_version;        // empty = the newest
  std::string allowed_hostnames;  // a client certificate must name one; empty = any
  std::string allowed_names;      // the allowed common names
  std::string flags = "--";       // the prefix of these options' flags, for error messages
  std::function<void(const TlsRefusal& refusal)> on_refusal = {};  // from any thread

  bool empty() const { return cert_file.empty(); }
};

struct PeerTlsOptions {
  TlsOptions own = of_peers();        // without a certificate, incoming TLS is impossible
  std::string client_cert_file = {};  // presented when dialing peers; empty = the one in `own`
  std::string client_key_file = {};
  bool skips_address_check = false;  // accept a peer's certificate from any address
  bool is_self_made = false;         // --peer-auto-tls: peers' certificates are not verified

  static TlsOptions of_peers() {
    TlsOptions out;
    out.flags = "--peer-";
    return out;
  }
};

class PeerTls {
 public:
  // Errors: InvalidArgument, with the file and what is wrong with it.
  static Result<std::shared_ptr<PeerTls>> open(const PeerTlsOptions& options);
  PeerTls(const PeerTls&) = delete;
  PeerTls& operator=(const PeerTls&) = delete;

  // These wrap an incoming and an outgoing connection in TLS. They return null if there are no certificates for it.
  std::unique_ptr<TlsStream> answer(int descriptor);
  std::unique_ptr<TlsStream> call(int descriptor, const std::string& host);

 private:
  // The cached context for the client or the server side.
  struct Kept {
    TlsOptions options;
    std::shared_ptr<ssl_ctx_st> context;  // null = there is none yet
    std::string files;                    // state_of_files() when the context was created
  };

  explicit PeerTls(PeerTlsOptions options);
  // Errors: as open().
  Result<void> renew(Kept& kept);

  PeerTlsOptions options_;
  Kept called_;
  Kept calling_;
};

}  // namespace orrery::net
