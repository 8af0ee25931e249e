#include "serve/api/http_access.h"

#include "base/text.h"

namespace orrery::net {

bool HttpAccess::lets_in(std::string_view host) const {
  return hosts.empty() || hosts.contains("*") || hosts.contains(host_name_of(host));
}

std::string HttpAccess::reader_for(std::string_view origin) const {
  if (origins.empty() || origins.contains("*")) return "*";
  return origins.contains(origin) ? std::string(origin) : std::string();
}

// Splits like Go's net.SplitHostPort, and returns the whole string if that fails.
std::string_view host_name_of(std::string_view host) {
  if (host.starts_with('[')) {
    const std::size_t end = host.find("]:");
    return end == std::string_view::npos ? host : host.substr(1, end - 1);
  }
  const std::size_t colon = host.find(':');
  const bool has_port = colon != std::string_view::npos && colon == host.rfind(':');
  return has_port ? host.substr(0, colon) : host;
}

HttpResponse unknown_host_page(std::string_view host) {
  return {.status = 421,
          .body = text(R"(
etcd received your request, but the Host header was unrecognized.

To fix this, choose one of the following options:
- Enable TLS, then any HTTPS request will be allowed.
- Add the hostname you want to use to the whitelist in settings.
  - e.g. etcd --host-whitelist {}

This requirement has been added to help prevent "DNS Rebinding" attacks (CVE-2018-5702).

)",
                       quoted(host_name_of(host))),
          .origin = ""};
}

}  // namespace orrery::net
