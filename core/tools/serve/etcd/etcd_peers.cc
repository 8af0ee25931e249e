#include "serve/etcd/etcd_peers.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/text.h"
#include "platform/files.h"
#include "serve/api/go_formatting.h"
#include "serve/tls/self_signed.h"

namespace orrery::etcd {

namespace {

// A certificate and its key must be given together, and both files must exist.
Result<void> check_pair(const std::string& certificate, const std::string& key,
                        std::string_view error_prefix) {
  if (certificate.empty() != key.empty()) {
    return etcd_says(text("{}key: {}, cert: {}]", error_prefix, key, certificate));
  }
  for (const std::string& file : {certificate, key}) {
    if (file.empty() || platform::file_exists(file)) continue;
    return etcd_says(text("open {}: no such file or directory", file));
  }
  return {};
}

Result<net::PeerTlsOptions> peer_tls_of(const EtcdOptions& options) {
  net::PeerTlsOptions out = options.peer_tls;
  if (out.own.empty() && options.peer_auto_tls) {
    std::vector<std::string> hosts;
    const auto urls = parse_urls(options.listen_peer_urls);
    if (!urls) return fail(urls.error());
    for (const EtcdUrl& url : *urls) hosts.push_back(url.host);
    const auto made = net::self_signed(data_dir_of(options) + "/fixtures/peer", hosts,
                                       options.self_signed_cert_validity);
    if (!made) return fail(made.error());
    out = net::PeerTlsOptions{.is_self_made = true};
    out.own.cert_file = made->cert_file;
    out.own.key_file = made->key_file;
  }
  out.own.cipher_suites = options.tls.cipher_suites;
  out.own.min_version = options.tls.min_version;
  out.own.max_version = options.tls.max_version;
  return out;
}

}  // namespace

Result<void> check_peer_tls(const EtcdOptions& options) {
  const net::PeerTlsOptions& tls = options.peer_tls;
  const bool has_none = tls.own.cert_file.empty() && tls.own.key_file.empty();
  const auto urls = parse_urls(options.listen_peer_urls);
  if (has_none && !options.peer_auto_tls && urls) {
    const auto secure = std::ranges::find_if(*urls, &EtcdUrl::is_secure);
    if (secure == urls->end()) return {};
    return etcd_says(text("cannot listen on TLS for {}:{}: KeyFile and CertFile are not presented",
                          secure->host, secure->port));
  }
  if (has_none) return {};
  const auto own =
      check_pair(tls.own.cert_file, tls.own.key_file, "KeyFile and CertFile must both be present[");
  if (!own) return own;
  const auto shown = check_pair(tls.client_cert_file, tls.client_key_file,
                                "ClientKeyFile and ClientCertFile must both be present or both "
                                "absent: ");
  if (!shown) return shown;
  if (tls.own.allowed_names.empty() || tls.own.allowed_hostnames.empty()) return {};
  return etcd_says(
      text("AllowedCNs and AllowedHostnames are mutually exclusive (cns={}, hostnames={})",
           net::quoted_list(split_list(tls.own.allowed_names), " "),
           net::quoted_list(split_list(tls.own.allowed_hostnames), " ")));
}

// A peer URL that other hosts can reach requires `listen_any`. Without that, a single-member cluster skips the URL, and
// a larger one fails.
Result<net::LiveServerOptions::Others> others_of(const EtcdOptions& options,
                                                 const EtcdCluster& cluster) {
  const auto urls = parse_urls(options.listen_peer_urls);
  if (!urls) return fail(urls.error());
  auto tls = peer_tls_of(options);
  if (!tls) return fail(tls.error());
  net::LiveServerOptions::Others out{.listen = {},
                                     .urls = split_list(options.initial_advertise_peer_urls),
                                     .cluster = cluster,
                                     .joins = options.initial_cluster_state == "existing",
                                     .name = options.name,
                                     .tls = std::move(*tls)};
  for (const EtcdUrl& url : *urls) {
    if (options.listen_any || url.is_local()) {
      out.listen.push_back(url.address());
    } else if (cluster.size() > 1) {
      return fail(Errc::InvalidArgument,
                  text("--listen-peer-urls {}: {}", url.original, kReachable));
    }
  }
  return out;
}

}  // namespace orrery::etcd
