// What a TLS connection is held to: certificates, whom to ask for one, ciphers, and who is no longer believed.
//   used by: peer_tls.cc, tls_stream.cc    uses: OpenSSL
//   from: etcd client/pkg/transport/listener.go (ServerConfig), listener_tls.go (checkCRL), tlsutil/cipher_suites.go
//   differs: who offers http/1.1 beside h2 gets it, because pages and JSON are given over HTTP/1 alone.
#pragma once

#include <string>

#include "base/result.h"
#include "net/tls/openssl_values.h"
#include "net/tls/peer_tls.h"

namespace orrery::net {

// Errors: WrongUse, with the file and what is wrong with it.
Result<TlsContext> tls_context_of(const TlsOptions& options);
// Of who calls others: they are held to the trusted CA, else to those of the system. There may be no certificate of its
// own. Errors: likewise.
Result<TlsContext> tls_calling_context_of(const TlsOptions& options);

// Is one of the certificates that the client has shown on the list? The file is read anew each time, so that a new
// list counts at once; whoever shows one and finds no list that can be read is not let in either.
bool is_revoked(SSL* ssl, const std::string& crl_file);
// Is the certificate for one of these, "a.example,b.example"?
bool is_for_one_of(X509* certificate, const std::string& hostnames);
// Whom a certificate names; empty = nobody.
std::string common_name(const X509* certificate);

// When the files of a context were written, and how long they are: other words = one of them has changed.
std::string state_of_files(const TlsOptions& options);

}  // namespace orrery::net
