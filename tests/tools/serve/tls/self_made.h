// Sets up TLS between members with self-signed certificates, which needs no external program.
//   used by: tests/tools/serve    uses: self_signed.h, peer_tls.h
#pragma once

#include <memory>
#include <string>

#include <gtest/gtest.h>

#include "serve/tls/peer_tls.h"
#include "serve/tls/self_signed.h"

namespace orrery::net::testing {

// With the certificate in this folder, which is made if there is none.
inline std::shared_ptr<PeerTls> self_made_tls(const std::string& folder) {
  const auto made = self_signed(folder, {"localhost", "127.0.0.1"});
  EXPECT_TRUE(made) << made.error().detail;
  PeerTlsOptions options;
  options.own.cert_file = made->cert_file;
  options.own.key_file = made->key_file;
  options.is_self_made = true;
  return PeerTls::open(options).value();
}

}  // namespace orrery::net::testing
