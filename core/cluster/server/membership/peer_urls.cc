#include "server/membership/peer_urls.h"

#include <algorithm>
#include <string_view>

#include "base/strings/ascii.h"
#include "base/strings/split.h"

namespace orrery::server {
namespace {

// The host or the port may be empty. Only brackets can tell the colons of an IPv6 address from that of its port.
bool is_host_and_port(std::string_view address) {
  const std::size_t colon = address.rfind(':');
  if (colon == std::string_view::npos || !std::ranges::all_of(address.substr(colon + 1), is_digit))
    return false;
  const std::string_view host = address.substr(0, colon);
  if (host.find_first_of(" \t\r\n\\^`{|}") != std::string_view::npos) return false;
  if (host.starts_with('['))
    return host.find_first_of("[]", 1) == host.size() - 1 && host.ends_with(']');
  return host.find_first_of(":[]%") == std::string_view::npos;
}

// Checks what follows the scheme. A user, a query and a fragment are allowed, but no path.
bool is_address_without_path(std::string_view rest) {
  if (!rest.starts_with("://")) return false;
  rest = rest.substr(0, rest.find_first_of("?#")).substr(3);
  return !rest.contains('/') && is_host_and_port(rest.substr(rest.rfind('@') + 1));
}

}  // namespace

std::optional<std::vector<std::string>> parse_peer_urls(const std::vector<std::string>& urls,
                                                        bool has_socket_paths) {
  if (urls.empty()) return std::nullopt;
  std::vector<std::string> out;
  for (const std::string& given : urls) {
    const std::string_view url = trimmed(given);
    std::string scheme(url.substr(0, url.find(':')));
    std::ranges::transform(scheme, scheme.begin(), lower_case);
    const std::string_view rest = url.substr(scheme.size());
    const bool is_socket = scheme == "unix" || scheme == "unixs";
    if (!is_socket && scheme != "http" && scheme != "https") return std::nullopt;
    const bool is_path = is_socket && has_socket_paths && !rest.empty();
    if (!is_path && !is_address_without_path(rest)) return std::nullopt;
    out.push_back(scheme.append(rest));
  }
  std::ranges::sort(out);
  return out;
}

}  // namespace orrery::server
