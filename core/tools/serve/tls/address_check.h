// AddressCheck verifies that a peer's certificate covers the address that it connects from. IP addresses are compared
// directly, and DNS names are resolved forward and in reverse without blocking. A certificate with neither is
// accepted from any address.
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
  // `address` is the peer's IP address, such as "127.0.0.1".
  AddressCheck(x509_st* certificate, const std::string& address);

  // Returns nothing while the lookup is pending.
  std::optional<bool> verdict() const;

 private:
  enum class State { Asking, Named, Strange };

  std::shared_ptr<std::atomic<State>> state_;
};

}  // namespace orrery::net
