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

// FOLDER/cert.pem and FOLDER/key.pem, made for these names and addresses, for so many years, unless they are there
// already.
// Errors: Io, with the path; Unmapped, what the library said.
Result<SelfSigned> self_signed(const std::string& folder, const std::vector<std::string>& hosts,
                               std::uint32_t years = 1);

}  // namespace orrery::net
