// Generates a self-signed certificate for --auto-tls.
//   from: etcd client/pkg/transport/listener.go (SelfCert), server/embed/config.go (ClientSelfCert)
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/result.h"

namespace orrery::net {

struct SelfSigned {
  std::string cert_file;
  std::string key_file;
};

// Generates FOLDER/cert.pem and FOLDER/key.pem for these host names and addresses, valid for `years`. Existing files
// are kept.
// Errors: Io, with the path; Unmapped, with OpenSSL's message.
Result<SelfSigned> self_signed(const std::string& folder, const std::vector<std::string>& hosts,
                               std::uint32_t years = 1);

}  // namespace orrery::net
