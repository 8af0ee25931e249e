#include "serve/peer/peer_identity.h"

#include <charconv>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "serve/transport/http_reader.h"

namespace orrery::net {

namespace {

constexpr std::string_view kSilent = "2.0.0";  // assumed for a peer that sends no version

using Numbers = std::pair<int, int>;

// Parses the major and minor version. Returns nothing if the text is not a version.
std::optional<Numbers> numbers_of(std::string_view version) {
  if (version.empty()) version = kSilent;
  Numbers out;
  const char* end = version.data() + version.size();
  const auto major = std::from_chars(version.data(), end, out.first);
  if (major.ec != std::errc() || major.ptr == end || *major.ptr != '.') return std::nullopt;
  const auto minor = std::from_chars(major.ptr + 1, end, out.second);
  return minor.ec == std::errc() ? std::optional(out) : std::nullopt;
}

}  // namespace

std::string id_text(std::uint64_t id) {
  return text("{:x}", id);
}

std::string id_text(NodeId id) {
  return text("{:x}", id.value());
}

std::optional<std::uint64_t> read_id(std::string_view text) {
  return whole_number(text, 16);
}

bool is_older(std::string_view version, std::string_view than) {
  const auto numbers = numbers_of(version);
  const auto others = numbers_of(than);
  return numbers && others && *numbers < *others;
}

std::string identity_lines(const PeerIdentity& self) {
  return text(
      "X-Server-From: {}\r\n"
      "X-Server-Version: {}\r\n"
      "X-Min-Cluster-Version: {}\r\n"
      "X-Etcd-Cluster-ID: {}\r\n"
      "X-PeerURLs: {}\r\n",
      id_text(self.id), self.release, kOldestCluster, id_text(self.cluster),
      joined(self.urls, ","));
}

// differs: among 3.6 members, etcd 3.4 panics at the first unknown request type; Orrery running as 3.4 continues.
std::string why_refused(const PeerIdentity& self, const HttpHead& head) {
  const auto theirs = numbers_of(head.header("x-server-version"));
  const auto least = numbers_of(head.header("x-min-cluster-version"));
  const bool fits = theirs && least && *theirs >= *numbers_of(kOldestCluster) &&
                    *least <= *numbers_of(self.release);
  if (!fits) return "incompatible version";
  const bool is_same = head.header("x-etcd-cluster-id") == id_text(self.cluster);
  return is_same ? "" : "cluster ID mismatch";
}

}  // namespace orrery::net
