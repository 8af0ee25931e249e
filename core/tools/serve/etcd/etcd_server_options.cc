#include "serve/etcd/etcd_server_options.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "base/text.h"
#include "platform/archive/read_data_dir.h"
#include "serve/etcd/etcd_peers.h"
#include "serve/etcd/options/etcd_urls.h"
#include "serve/etcd/serving/release_flag.h"
#include "serve/etcd/serving/server_process.h"
#include "serve/tls/self_signed.h"

namespace orrery::etcd {

namespace {

constexpr std::uint32_t kMaxEtcdMembers = 9;

std::unexpected<Error> not_here(std::string message) {
  return fail(Errc::InvalidArgument, std::move(message));
}

Result<std::vector<net::SocketAddress>> addresses_of(const EtcdOptions& options,
                                                     const std::string& flag,
                                                     const std::string& urls) {
  std::vector<net::SocketAddress> out;
  if (urls.empty()) return out;
  const auto parsed = parse_urls(urls);
  if (!parsed) return fail(parsed.error());
  for (const EtcdUrl& url : *parsed) {
    if (!url.is_local() && !options.listen_any) {
      return not_here(text("--{} {}: {}", flag, url.original, kReachable));
    }
    out.push_back(url.address());
  }
  return out;
}

Result<server::Settings> world_settings(const EtcdOptions& options) {
  server::Settings settings = net::live_settings();
  // from: etcd server/config/config.go (ReqTimeout)
  settings.calls.request_timeout = seconds(5) + 2 * millis(options.election_timeout).value();
  return server::with_options(settings, options);
}

// `urls` are those of this member in --initial-cluster.
Result<void> check_advertised(const EtcdOptions& options, std::vector<std::string> urls) {
  std::vector<std::string> advertised = split_list(options.initial_advertise_peer_urls);
  std::ranges::sort(advertised);
  std::ranges::sort(urls);
  if (urls == advertised) return {};
  const auto missing = [&](const std::vector<std::string>& from, const std::vector<std::string>& in,
                           const std::string& before) {
    std::string out;
    for (const std::string& url : from) {
      if (std::ranges::find(in, url) != in.end()) continue;
      out += text("{}{}{}", out.empty() ? "" : ",", before, url);
    }
    return out;
  };
  const std::string unsaid = missing(urls, advertised, options.name + "=");
  if (!unsaid.empty()) {
    return etcd_says(
        text("--initial-cluster has {} but missing from "
             "--initial-advertise-peer-urls={}",
             unsaid, options.initial_advertise_peer_urls));
  }
  // etcd's message repeats the advertised URLs where one would expect those of --initial-cluster, and so does this.
  return etcd_says(text(
      "--initial-advertise-peer-urls has {} but missing from "
      "--initial-cluster={}={}",
      missing(advertised, urls, ""), options.name, joined(advertised, text(",{}=", options.name))));
}

// Checks the flags that matter only at the first start; afterward the data directory has these settings.
Result<void> check_bootstrap_flags(const EtcdOptions& options, const EtcdCluster& cluster) {
  const auto self = std::ranges::find(cluster, options.name, &EtcdCluster::value_type::first);
  if (self == cluster.end()) {
    return etcd_says(text("couldn't find local name {} in the initial cluster configuration",
                          quoted(options.name)));
  }
  if (const auto checked = check_advertised(options, self->second); !checked) return checked;
  if (options.initial_cluster_state == "existing" && cluster.size() == 1) {
    return etcd_says(
        "cannot fetch cluster info from peer urls: could not retrieve cluster information from the "
        "given URLs");
  }
  return {};
}

bool has_certificate(const EtcdOptions& options) {
  return !options.tls.empty() && !options.tls.key_file.empty();
}

Result<net::TlsOptions> tls_of(const EtcdOptions& options,
                               const std::vector<net::SocketAddress>& clients) {
  if (has_certificate(options)) return options.tls;
  std::vector<std::string> hosts;
  hosts.reserve(clients.size());
  for (const net::SocketAddress& address : clients) hosts.push_back(address.host);
  const auto made = net::self_signed(data_dir_of(options) + "/fixtures/client", hosts,
                                     options.self_signed_cert_validity);
  if (!made) return fail(made.error());
  net::TlsOptions out = options.tls;
  out.cert_file = made->cert_file;
  out.key_file = made->key_file;
  return out;
}

Result<void> check_client_tls(const EtcdOptions& options) {
  if (has_certificate(options) || options.auto_tls) return {};
  for (const std::string& list : {options.listen_client_urls, options.listen_client_http_urls}) {
    const auto urls = parse_urls(list);
    if (list.empty() || !urls) continue;
    const auto secure = std::ranges::find_if(*urls, &EtcdUrl::is_secure);
    if (secure == urls->end()) continue;
    return etcd_says(
        text("TLS key/cert (--cert-file, --key-file) must be provided for client url {} with HTTPS "
             "scheme",
             secure->original));
  }
  const auto metrics = parse_urls(options.listen_metrics_urls);
  if (options.listen_metrics_urls.empty() || !metrics ||
      std::ranges::none_of(*metrics, &EtcdUrl::is_secure)) {
    return {};
  }
  return etcd_says(
      "client TLS key/cert (--cert-file, --key-file) must be provided for metrics secure url");
}

Result<void> check_here(const EtcdOptions& options) {
  if (!options.discovery_srv.empty()) {
    return not_here("--discovery-srv: Orrery does not support DNS discovery");
  }
  if (options.proxy != "off")
    return not_here(text("--proxy {}: Orrery does not support proxy mode", options.proxy));
  if (options.force_new_cluster && !options.wal_dir.empty()) {
    return not_here("--force-new-cluster cannot be combined with --wal-dir");
  }
  if (const auto peers = check_peer_tls(options); !peers) return peers;
  if (const auto clients = check_client_tls(options); !clients) return clients;
  if (options.members < 1 || options.members > kMaxEtcdMembers) {
    return not_here(
        text("--members {}: expected a number from 1 to {}", options.members, kMaxEtcdMembers));
  }
  return {};
}

Result<EtcdCluster> cluster_of(const EtcdOptions& options) {
  std::string message = options.initial_cluster;
  if (message == kDefaultInitialCluster && options.name != "default") {
    message = cluster_of_one(options);
  }
  auto cluster = parse_initial_cluster(message);
  if (!cluster) return etcd_says("error setting up initial cluster: " + cluster.error().detail);
  const std::size_t named = cluster->size();
  if (options.members > 1 && named > 1 && named != options.members) {
    return not_here(
        text("--initial-cluster names {} members, but --members is {}", named, options.members));
  }
  return cluster;
}

// The first member gets the name and addresses in the flags, and the others get free ports. Members in one process use
// the world's own peer URLs, so the peer URLs in the flags apply only to a member that is alone in its process.
void add_places(net::LiveServerOptions& out, const EtcdOptions& options, const EtcdCluster& cluster,
                net::MemberAddresses addresses) {
  const std::string folder = data_dir_of(options);
  const bool is_alone = options.members == 1;
  const net::SocketAddress& first = addresses.clients.front();
  const net::SocketAddress free{.host = first.host.starts_with("unix:") ? "127.0.0.1" : first.host,
                                .port = 0,
                                .is_secure = first.is_secure};
  out.places.push_back({.addresses = std::move(addresses),
                        .data_dir = is_alone ? folder : folder + "/n1",
                        .wal_dir = is_alone ? options.wal_dir : std::string()});
  out.config.places.push_back(
      {.name = options.name,
       .peer_url = is_alone ? options.initial_advertise_peer_urls : std::string(),
       .client_url = options.advertise_client_urls});
  for (std::uint32_t no = 2; no <= options.members; ++no) {
    out.places.push_back({.addresses = {.clients = {free}, .metrics = {}},
                          .data_dir = text("{}/n{}", folder, no),
                          .wal_dir = {}});
  }
  if (!is_alone && cluster.size() != options.members) return;
  for (const auto& [name, urls] : cluster) {
    if (name == options.name) continue;
    out.config.places.push_back(
        {.name = name, .peer_url = is_alone ? joined(urls, ",") : "", .client_url = {}});
  }
}

// A member that is alone in its process gets a peer transport, even if it has no peers yet.
Result<void> add_others(net::LiveServerOptions& out, const EtcdOptions& options,
                        const EtcdCluster& cluster) {
  auto others = others_of(options, cluster);
  if (!others) return fail(others.error());
  out.config.settings.members.others_outside = true;
  // A real snapshot transfer takes as long as the network needs, and the receiver reports whether it arrived.
  out.config.settings.snapshots.timeout = seconds(3'600);
  out.others = std::move(*others);
  return {};
}

Result<net::MemberAddresses> member_addresses(const EtcdOptions& options) {
  net::MemberAddresses out;
  for (const auto& [flag, urls, list] :
       {std::tuple("listen-client-urls", &options.listen_client_urls, &out.clients),
        std::tuple("listen-client-http-urls", &options.listen_client_http_urls, &out.http),
        std::tuple("listen-metrics-urls", &options.listen_metrics_urls, &out.metrics)}) {
    auto addresses = addresses_of(options, flag, *urls);
    if (!addresses) return fail(addresses.error());
    *list = std::move(*addresses);
  }
  return out;
}

// Returns the cluster to bootstrap, or an empty one if the data directory already has a member, which knows its own.
Result<EtcdCluster> cluster_to_bootstrap(const EtcdOptions& options) {
  if (options.members == 1 && has_wal(options)) return EtcdCluster();
  auto named = cluster_of(options);
  if (!named || options.members > 1) return named;
  if (const auto checked = check_bootstrap_flags(options, *named); !checked)
    return fail(checked.error());
  return named;
}

net::HttpAccess http_access_of(const EtcdOptions& options) {
  const auto set_of = [](const std::string& list) {
    const std::vector<std::string> items = split_list(list);
    return std::set<std::string, std::less<>>(items.begin(), items.end());
  };
  return {.hosts = set_of(options.host_whitelist),
          .origins = set_of(options.cors),
          .has_gateway = options.enable_grpc_gateway};
}

}  // namespace

Result<void> check_reach_of(const EtcdOptions& options) {
  const auto addresses = member_addresses(options);
  return addresses ? Result<void>() : fail(addresses.error());
}

bool has_wal(const EtcdOptions& options) {
  return platform::is_log_folder(data_dir_of(options) + "/member/wal") ||
         platform::is_log_folder(options.wal_dir);
}

Result<net::LiveServerOptions> etcd_server_options(const EtcdOptions& options) {
  if (const auto checked = check_here(options); !checked) return fail(checked.error());
  const auto settings = world_settings(options);
  if (!settings) return fail(settings.error());
  auto addresses = member_addresses(options);
  if (!addresses) return fail(addresses.error());
  const auto cluster = cluster_to_bootstrap(options);
  if (!cluster) return fail(cluster.error());
  const auto grpc = grpc_options_of(options.grpc);
  if (!grpc) return fail(grpc.error());
  net::LiveServerOptions out;
  out.grpc = *grpc;
  out.grpc.http = http_access_of(options);
  out.grpc.counts_times = options.metrics == "extensive";
  const auto has_secure = [](const auto& list) {
    return std::ranges::any_of(list, &net::SocketAddress::is_secure);
  };
  if (has_secure(addresses->clients) || has_secure(addresses->http) ||
      has_secure(addresses->metrics)) {
    const auto tls = tls_of(options, addresses->clients);
    if (!tls) return fail(tls.error());
    out.tls = *tls;
  }
  out.config.seed = fresh_seed(0);
  out.config.members = options.members;
  out.config.settings = *settings;
  out.config.settings.users.token_seed = fresh_seed(0);
  out.grpc.accepts_bearer = accepts_bearer(options.as);
  if (const auto set = set_release(options.as, options.has_bugs, out.config); !set)
    return fail(set.error());
  out.config.token = options.initial_cluster_token;
  out.force_new_cluster = options.force_new_cluster;
  out.defrag_bytes = options.bootstrap_defrag_megabytes * 1'048'576;
  add_places(out, options, *cluster, std::move(*addresses));
  if (options.members > 1) return out;
  if (const auto added = add_others(out, options, *cluster); !added) return fail(added.error());
  return out;
}

}  // namespace orrery::etcd
