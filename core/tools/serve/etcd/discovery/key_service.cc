#include "serve/etcd/discovery/key_service.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/json.h"
#include "base/text.h"
#include "serve/api/go_formatting.h"
#include "serve/peer/outgoing_connection.h"
#include "serve/transport/http_text.h"

namespace orrery::etcd {

namespace {

constexpr auto kAnswerTime = std::chrono::milliseconds(5'000);  // etcd: DefaultRequestTimeout
constexpr auto kWatchTimeout = std::chrono::minutes(5);
constexpr int kMaxRedirects = 10;

// "http://127.0.0.1:2379" and "/v2/keys/_etcd/registry/a?wait=true".
struct HttpPlace {
  std::string server;
  std::string path;
};

// Escapes a URL path as Go does; existing escapes are kept.
bool stays_in_path(char one) {
  return one > ' ' && one < '\x7f' && one != '"' && one != '<' && one != '>';
}

bool stays_in_value(char one) {
  const bool is_letter = (one >= 'a' && one <= 'z') || (one >= 'A' && one <= 'Z');
  return is_letter || std::string_view("0123456789-_.~").contains(one);
}

bool has_control(std::string_view text) {
  return std::ranges::any_of(text, [](char one) {
    const auto code = static_cast<unsigned char>(one);
    return code < ' ' || code == 0x7f;
  });
}

// None = it is no URL of http or https.
std::optional<HttpPlace> place_in(std::string_view url) {
  const bool is_secure = url.starts_with("https://");
  if ((!is_secure && !url.starts_with("http://")) || has_control(url)) return std::nullopt;
  const std::size_t begin = url.find("://") + 3;
  const std::size_t end = std::min(url.find_first_of("/?#", begin), url.size());
  const std::string_view host = url.substr(begin, end - begin);
  if (host.empty()) return std::nullopt;
  const std::size_t colon = host.rfind(':');
  const bool has_port = colon != std::string_view::npos && host.find(']', colon) == host.npos;
  const std::string_view default_port = is_secure ? ":443" : ":80";
  const std::string_view port = has_port ? "" : default_port;
  const std::string_view path = url.substr(end, std::min(url.find('#'), url.size()) - end);
  return HttpPlace{.server = std::string(url.substr(0, end)) + std::string(port),
                   .path = net::percent_encoded(path, stays_in_path)};
}

KeyService::Key key_in(const Json& node) {
  const std::string path = json_string_field(node, "key");
  return {.name = path.substr(path.rfind('/') + 1),
          .value = json_string_field(node, "value"),
          .created = json_count(node, "createdIndex"),
          .modified = json_count(node, "modifiedIndex")};
}

std::unexpected<Error> out_of_reach(const std::string& why) {
  return fail(
      Errc::Unavailable,
      text("client: etcd cluster is unavailable or misconfigured; error #0: {}",
           why.empty() ? "the connection was closed before the response was complete" : why));
}

std::string request_for(std::string_view method, std::string_view target, const HttpPlace& place,
                        const std::string& body) {
  const std::string type =
      body.empty() ? "" : "Content-Type: application/x-www-form-urlencoded\r\n";
  return net::http_request(method, target, place.server, "Connection: close\r\n" + type, body);
}

// Describes an HTTP status that means the server is temporarily unavailable.
std::string error_in(int status) {
  const bool has_no_leader = status == 500 || status == 503;
  return has_no_leader ? "has no leader"
                       : text("returns server error [{}]", net::reason_of(status));
}

std::string with_leading_slash(const std::string& path) {
  return path.starts_with('/') ? path : "/" + path;
}

// Returns the "node" member of a v2 response, or null if there is none.
Json response_node(const Json& page) {
  const Json* node = json_member(page, "node");
  return node == nullptr ? Json() : *node;
}

}  // namespace

struct KeyService::Answer {
  Json node;
};

Result<KeyService> KeyService::at(const std::string& url, const std::string& proxy) {
  const auto place = place_in(url);
  if (!place) {
    return fail(Errc::Unmapped,
                text("discovery: {} is not a URL such as http://127.0.0.1:2379/v2/keys/TOKEN",
                     quoted(url)));
  }
  KeyService out;
  out.url_ = url.substr(0, url.find_first_of("?#"));
  while (out.url_.ends_with('/')) out.url_.pop_back();
  if (!proxy.empty()) {
    const auto by = place_in(!proxy.contains("://") ? "http://" + proxy : proxy);
    if (!by || by->server.starts_with("https://") || url.starts_with("https://")) {
      return fail(
          Errc::Unmapped,
          text("--discovery-proxy {}: both the discovery URL and the proxy URL must use http",
               proxy));
    }
    out.proxy_ = by->server;
  }
  auto tls = net::PeerTls::open({});
  if (!tls) return fail(tls.error());
  out.tls_ = std::move(*tls);
  return out;
}

Result<KeyService::Answer> KeyService::ask(std::string_view method, const std::string& what,
                                           const std::string& body,
                                           std::chrono::milliseconds time_limit) {
  std::string url = url_ + what;
  for (int i = 0; i <= kMaxRedirects; ++i) {
    const auto place = place_in(url);
    if (!place) return out_of_reach("location header not valid URL: " + url);
    const std::string path = with_leading_slash(place->path);
    const std::string target = proxy_.empty() ? path : place->server + path;
    const net::PeerAnswer answer =
        net::wait_for_answer({.url = proxy_.empty() ? place->server : proxy_, .tls = tls_.get()},
                             request_for(method, target, *place, body), time_limit);
    if (answer.status == 0) return out_of_reach(answer.body);
    if (answer.status / 100 == 3) {
      url = answer.location;
      continue;
    }
    if (answer.status / 100 == 5) {
      return out_of_reach(
          text("client: etcd member {} {}", place->server, error_in(answer.status)));
    }
    const Json page = parse_json(answer.body);
    if (!page.is_object()) return fail(Errc::Unmapped, std::string(kNoService));
    if (answer.status == 200 || answer.status == 201) return Answer{.node = response_node(page)};
    return fail(Errc::Unmapped, text("{}: {} ({}) [{}]", json_count(page, "errorCode"),
                                     json_string_field(page, "message"),
                                     json_string_field(page, "cause"), json_count(page, "index")));
  }
  return out_of_reach("client: too many redirects");
}

Result<KeyService::Key> KeyService::get(const std::string& name) {
  const auto answer =
      ask("GET", "/" + name + "?quorum=false&recursive=false&sorted=false", "", kAnswerTime);
  return answer ? Result<Key>(key_in(answer->node)) : fail(answer.error());
}

Result<std::vector<KeyService::Key>> KeyService::list() {
  const auto answer = ask("GET", "?quorum=false&recursive=false&sorted=false", "", kAnswerTime);
  if (!answer) return fail(answer.error());
  std::vector<Key> out;
  const Json* nodes = json_member(answer->node, "nodes");
  for (const Json& one : nodes == nullptr ? Json() : *nodes) out.push_back(key_in(one));
  return out;
}

Result<void> KeyService::create(const std::string& name, std::string_view value) {
  const auto answer = ask("PUT", "/" + name + "?prevExist=false",
                          "value=" + net::percent_encoded(value, stays_in_value), kAnswerTime);
  return answer ? Result<void>() : fail(answer.error());
}

Result<void> KeyService::wait(std::uint64_t from) {
  const auto until = std::chrono::steady_clock::now() + kWatchTimeout;
  const auto answer =
      ask("GET", text("?recursive=true&wait=true&waitIndex={}", from), "", kWatchTimeout);
  const bool is_over = std::chrono::steady_clock::now() >= until;
  return answer || is_over ? Result<void>() : fail(answer.error());
}

}  // namespace orrery::etcd
