#include "serve/etcd/options/etcd_urls.h"

#include <algorithm>
#include <cctype>
#include <map>

#include "base/strings/split.h"
#include "base/text.h"
#include "serve/etcd/serving/server_process.h"

namespace orrery::etcd {

namespace {

constexpr std::string_view kSchemes = "URL scheme must be http, https, unix, or unixs: ";

struct UrlParts {
  std::string_view scheme = {};
  std::string_view authority = {};
  std::string_view path = {};
};

bool is_scheme(std::string_view text) {
  return !text.empty() && std::isalpha(static_cast<unsigned char>(text.front())) != 0 &&
         std::ranges::all_of(text, [](unsigned char one) {
           return std::isalnum(one) != 0 || one == '+' || one == '-' || one == '.';
         });
}

// As Go's url.Parse cuts it.
Result<UrlParts> cut_url(std::string_view input) {
  const std::size_t colon = input.find(':');
  const std::size_t slash = input.find('/');
  if (colon == std::string_view::npos || slash < colon) return UrlParts{.path = input};
  if (!is_scheme(input.substr(0, colon))) {
    return fail(Errc::InvalidArgument,
                text("parse {}: first path segment in URL cannot contain colon", quoted(input)));
  }
  UrlParts out{.scheme = input.substr(0, colon)};
  std::string_view rest = input.substr(colon + 1);
  if (!rest.starts_with("//")) return out;
  rest.remove_prefix(2);
  const std::size_t end = std::min(rest.find('/'), rest.size());
  out.authority = rest.substr(0, end);
  out.path = rest.substr(end);
  return out;
}

// "127.0.0.1:2379", "[::1]:2379"
bool split_host(std::string_view authority, EtcdUrl& out, std::string_view& port) {
  const std::size_t colon = authority.rfind(':');
  if (colon == std::string_view::npos) return false;
  std::string_view host = authority.substr(0, colon);
  const bool has_brackets = host.starts_with('[') && host.ends_with(']');
  if (has_brackets) host = host.substr(1, host.size() - 2);
  if (!has_brackets && host.contains(':')) return false;
  out.host = std::string(host);
  port = authority.substr(colon + 1);
  return true;
}

Result<EtcdUrl> parse_url(std::string_view input) {
  const auto parts = cut_url(input);
  if (!parts) return fail(parts.error());
  EtcdUrl out{.original = std::string(input), .scheme = std::string(parts->scheme), .host = {}};
  const bool is_known = out.scheme == "http" || out.scheme == "https" || out.is_file();
  if (!is_known) return fail(Errc::InvalidArgument, text("{}{}", kSchemes, input));
  if (out.is_file()) {
    out.host = std::string(parts->authority) + std::string(parts->path);
    return out;
  }
  std::string_view port;
  if (!split_host(parts->authority, out, port)) {
    return fail(Errc::InvalidArgument,
                text("URL address does not have the form \"host:port\": {}", input));
  }
  const auto number = whole_number<std::uint16_t>(port.empty() ? "0" : port);
  if (!number) {
    return fail(Errc::InvalidArgument, text("parse {}: invalid port {} after host", quoted(input),
                                            quoted(text(":{}", port))));
  }
  out.port = *number;
  if (!parts->path.empty()) {
    return fail(Errc::InvalidArgument, text("URL must not contain a path: {}", input));
  }
  return out;
}

}  // namespace

bool EtcdUrl::is_local() const {
  return is_file() || is_loopback(host);
}

Result<std::vector<EtcdUrl>> parse_urls(std::string_view list) {
  std::vector<EtcdUrl> out;
  while (true) {
    const std::size_t comma = std::min(list.find(','), list.size());
    auto url = parse_url(trimmed(list.substr(0, comma)));
    if (!url) return fail(url.error());
    out.push_back(std::move(*url));
    if (comma == list.size()) return out;
    list.remove_prefix(comma + 1);
  }
}

GoFlags::Read urls_into(std::string& field) {
  return [&field](const std::string& value) -> Result<void> {
    if (value.empty()) return {};
    const auto urls = parse_urls(value);
    if (!urls) return fail(urls.error());
    field = value;
    return {};
  };
}

GoFlags::Read origins_into(std::string& field) {
  return [&field](const std::string& value) -> Result<void> {
    if (value != "*") {
      if (const auto urls = parse_urls(value); !urls) return fail(urls.error());
    }
    field = value;
    return {};
  };
}

Result<EtcdCluster> parse_initial_cluster(const std::string& list) {
  std::map<std::string, std::vector<std::string>> out;
  for (const std::string& one : split_list(list)) {
    const std::size_t equals = std::min(one.find('='), one.size());
    const std::string url = one.substr(std::min(equals + 1, one.size()));
    if (const auto read = parse_url(url); !read) return fail(read.error());
    out[one.substr(0, equals)].push_back(url);
  }
  return EtcdCluster(out.begin(), out.end());
}

}  // namespace orrery::etcd
