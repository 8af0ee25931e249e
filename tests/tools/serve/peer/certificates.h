// Creates test certificates with the openssl program.
//   used by: ../tls_test.cc, secure_test.cc    uses: programs.h
#pragma once

#include <string>

#include <gtest/gtest.h>

#include "tests/tools/serve/programs.h"

namespace orrery::net::testing {

// A CA, and certificates that it has signed: the server's, root's, and bob's.
inline void make_certificates(const std::string& folder) {
  const auto run = [&](const std::string& command) {
    const Output result = shell("cd '" + folder + "' && " + command);
    EXPECT_EQ(result.status, 0) << result.output;
  };
  run("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout ca.key "
      "-out ca.crt -days 2 -subj /CN=ca -addext keyUsage=critical,keyCertSign,cRLSign");
  run("printf 'subjectAltName=IP:127.0.0.1,DNS:localhost\\nauthorityKeyIdentifier=keyid' > ext && "
      "for n in server root bob; do "
      "openssl req -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout $n.key "
      "-out $n.csr -subj /CN=$n && openssl x509 -req -in $n.csr -CA ca.crt -CAkey ca.key "
      "-CAcreateserial -days 2 -extfile ext -out $n.crt || exit 1; done");
}

}  // namespace orrery::net::testing
