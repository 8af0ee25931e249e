// Configures OpenSSL contexts with certificates, client authentication, cipher suites and revocation lists.
//   differs: if a TLS client offers both http/1.1 and h2, Orrery chooses http/1.1, because, unlike etcd, it serves
//            the HTTP pages and the JSON gateway only over HTTP/1.
//   from: etcd client/pkg/transport/listener.go (ServerConfig), listener_tls.go (checkCRL), tlsutil/cipher_suites.go
#pragma once

#include <string>

#include "base/result.h"
#include "serve/tls/openssl_values.h"
#include "serve/tls/peer_tls.h"

namespace orrery::net {

// Errors: InvalidArgument, with the file and what is wrong with it.
Result<TlsContext> tls_context_of(const TlsOptions& options);
// Creates a client context that verifies servers against the trusted CA, or else the system's. A client certificate
// is optional. Errors are as above.
Result<TlsContext> tls_calling_context_of(const TlsOptions& options);

// Reports whether any certificate that the client presented is revoked. The list is reread each time, so updates
// apply at once. If it cannot be read, every certificate counts as revoked.
bool is_revoked(SSL* ssl, const std::string& crl_file);
// Reports whether the certificate is valid for one of the host names in a list such as "a.example,b.example".
bool is_for_one_of(X509* certificate, const std::string& hostnames);
// Returns the certificate's common name, or an empty string.
std::string common_name(const X509* certificate);

// Returns a fingerprint of the files' modification times and sizes, to detect changes.
std::string state_of_files(const TlsOptions& options);

}  // namespace orrery::net
