// Parses and validates the URLs in etcd's flags.
//   from: etcd pkg/types/urls.go, urlsmap.go; Go's net/url
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/result.h"
#include "serve/etcd/options/go_flags.h"
#include "serve/transport/acceptor.h"

namespace orrery::etcd {

struct EtcdUrl {
  std::string original;  // the URL as it was given
  std::string scheme;    // http, https, unix or unixs
  std::string host;      // without brackets; for a Unix socket, its path
  std::uint16_t port = 0;

  bool is_secure() const { return scheme == "https" || scheme == "unixs"; }
  bool is_file() const { return scheme == "unix" || scheme == "unixs"; }
  // Reports whether the address is local, so that listening there needs no explicit consent.
  bool is_local() const;
  net::SocketAddress address() const {
    return {.host = is_file() ? "unix:" + host : host, .port = port, .is_secure = is_secure()};
  }
};

// Parses a comma-separated list of URLs. Errors: InvalidArgument, with etcd's message.
Result<std::vector<EtcdUrl>> parse_urls(std::string_view list);
// Returns a flag reader that validates and stores a list of URLs. An empty list leaves the field unchanged.
GoFlags::Read urls_into(std::string& field);
// The same for a list of CORS origins, which may also be "*".
GoFlags::Read origins_into(std::string& field);

// The warning about a listen address that other hosts can reach.
inline constexpr std::string_view kReachable =
    "anyone who can reach that address could read and change all data; pass --listen-any or set "
    "ORRERY_LISTEN_ANY=1 to allow this";

// The parsed form of "n1=http://...,n2=http://...": each name with its URLs, sorted by name.
using EtcdCluster = std::vector<std::pair<std::string, std::vector<std::string>>>;
// Errors: InvalidArgument, in etcd's words.
Result<EtcdCluster> parse_initial_cluster(const std::string& list);

}  // namespace orrery::etcd
