// Checks the URLs at which members reach each other. A mistyped voter that got into the cluster would cost it a vote.
//   from: etcd client/pkg/types/urls.go (NewURLs)
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace orrery::server {

// Returns the URLs trimmed, sorted and with their schemes in lower case, or nothing unless each is SCHEME://HOST:PORT.
// With `has_socket_paths`, anything may follow the scheme of a Unix socket.
std::optional<std::vector<std::string>> parse_peer_urls(const std::vector<std::string>& urls,
                                                        bool has_socket_paths);

}  // namespace orrery::server
