// HttpAccess: who may ask over HTTP/1, and whose pages may read the answers.
//   used by: http_server.h, json_connection.h, websocket_connection.h    uses: http_pages.h (HttpResponse)
//   ideas:   a page that somebody visits can make his browser ask a server on his own machine. Against that stand the
//            list of hosts that a request may name (--host-whitelist, for plain connections) and the list of origins
//            that a browser lets read the answers (--cors).
//   from: etcd server/embed/serve.go (accessController), server/etcdserver/server_access_control.go
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "net/api/http_pages.h"

namespace orrery::net {

struct HttpAccess {
  std::set<std::string, std::less<>> hosts{"*"};
  std::set<std::string, std::less<>> origins{"*"};
  bool has_gateway = true;  // gRPC's methods with JSON

  // Of a "Host" header, with or without its port.
  bool lets_in(std::string_view host) const;
  // Who may read the answer to a request from there: "*", the origin itself, or nobody (empty).
  std::string reader_for(std::string_view origin) const;
};

// "127.0.0.1" of "127.0.0.1:2379"
std::string_view host_name_of(std::string_view host);
// For who names a host that is not on the list.
HttpResponse unknown_host_page(std::string_view host);

}  // namespace orrery::net
