// HttpAccess implements etcd's access controls for HTTP/1, which keep a malicious web page from reaching a local
// server through the visitor's browser. --host-whitelist limits the host names allowed on plaintext connections, and
// --cors limits the origins that may read responses.
//   from: etcd server/embed/serve.go (accessController), server/etcdserver/server_access_control.go
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "serve/api/version_metrics_pages.h"

namespace orrery::net {

struct HttpAccess {
  std::set<std::string, std::less<>> hosts{"*"};
  std::set<std::string, std::less<>> origins{"*"};
  bool has_gateway = true;  // whether the gRPC JSON gateway is served

  // Reports whether a Host header, with or without a port, is allowed.
  bool lets_in(std::string_view host) const;
  // Returns the allowed origin for a request from `origin`: "*", the origin itself, or empty for none.
  std::string reader_for(std::string_view origin) const;
};

// Strips the port: "127.0.0.1:2379" gives "127.0.0.1".
std::string_view host_name_of(std::string_view host);
// Returns the response to a request for a host that is not allowed.
HttpResponse unknown_host_page(std::string_view host);

}  // namespace orrery::net
