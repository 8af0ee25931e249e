// AddressCheck: does a certificate name the address that its owner calls from?
//   used by: tls_stream.cc    uses: OpenSSL (in the .cc), the system's resolver on a thread of its own
//   ideas:   addresses in the certificate are compared at once. Names are looked up, both ways, and nobody waits for
//            that. A certificate that names neither is for anywhere.
//   from: etcd client/pkg/transport/listener_tls.go (checkCertSAN, isHostInDNS)
#pragma once

#include <atomic>
#include <memory>
#include <optional>
#include <string>

struct x509_st;  // OpenSSL's X509

namespace orrery::net {

class AddressCheck {
 public:
  // "127.0.0.1"
  AddressCheck(x509_st* certificate, const std::string& address);

  // None = nobody knows yet.
  std::optional<bool> verdict() const;

 private:
  enum class State { Asking, Named, Strange };

  std::shared_ptr<std::atomic<State>> state_;
};

}  // namespace orrery::net
