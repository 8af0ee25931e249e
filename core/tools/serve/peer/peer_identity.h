// PeerIdentity holds the IDs and versions with which a member identifies itself in the HTTP headers of peer requests.
//   from: etcd server/etcdserver/api/rafthttp util.go (createPostRequest, checkVersionCompatibility), http.go
//         (checkClusterCompatibilityFromHeader)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/strong_types.h"

namespace orrery::net {

struct HttpHead;

struct PeerIdentity {
  NodeId id;
  std::uint64_t cluster = 0;
  std::string release;            // "3.6.4"
  std::vector<std::string> urls;  // its advertised peer URLs
};

// These format and parse an ID in hexadecimal, as etcd does: "8211f1d0f64f3269".
std::string id_text(std::uint64_t id);
std::string id_text(NodeId id);
std::optional<std::uint64_t> read_id(std::string_view text);

// The oldest cluster version that a member may belong to.
// from: etcd api/version/version.go (MinClusterVersion)
inline constexpr std::string_view kOldestCluster = "3.0.0";
// Compares major and minor versions. An unparsable version is never older.
bool is_older(std::string_view version, std::string_view than);

// Returns the HTTP header lines that identify the caller, with their line endings.
std::string identity_lines(const PeerIdentity& self);
// Returns etcd's error text if the caller must be rejected, or an empty string.
std::string why_refused(const PeerIdentity& self, const HttpHead& head);

}  // namespace orrery::net
