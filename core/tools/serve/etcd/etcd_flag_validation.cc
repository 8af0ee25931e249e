#include "serve/etcd/etcd_flag_validation.h"

#include <utility>

#include "base/text.h"
#include "serve/etcd/etcd_flags.h"
#include "serve/etcd/options/etcd_urls.h"
#include "serve/etcd/options/feature_gates.h"
#include "serve/etcd/options/flag_table.h"
#include "serve/transport/sockets.h"

namespace orrery::etcd {

namespace {

using server::Version;

constexpr std::uint32_t kLongestElection = 50'000;  // units: milliseconds

Result<void> check_binding(const std::string& urls) {
  if (urls.empty()) return {};
  const auto parsed = parse_urls(urls);
  if (!parsed) return etcd_says(parsed.error().detail);
  for (const EtcdUrl& url : *parsed) {
    const bool may_bind = url.is_file() || url.host == "localhost" || net::is_ip_address(url.host);
    if (!may_bind) return etcd_says(text("expected IP in URL for binding ({})", url.original));
  }
  return {};
}

// Returns the error that Go's net.SplitHostPort gives for a socket file's URL, or an empty string. From 3.7 on, any
// file is accepted.
std::string fault_of_file(const EtcdUrl& url, Version version) {
  const std::string host = url.host.substr(0, url.host.find('/'));
  if (version >= Version::V3_7 || host.contains(':')) return {};
  return host.empty() ? "missing port in address"
                      : text("address {}: missing port in address", host);
}

std::string fault_of_host(const EtcdUrl& url, Version version) {
  if (url.is_file()) return fault_of_file(url, version);
  if (url.host.empty()) return text("unexpected empty host ({})", url.original);
  return {};
}

// An advertised URL must name a host.
Result<void> check_hosts(std::string_view flag, const std::string& urls, Version version) {
  const auto parsed = parse_urls(urls);
  if (!parsed) return etcd_says(parsed.error().detail);
  const bool may_be_file = version >= Version::V3_7 && flag == "advertise-client-urls";
  const std::string_view form =
      may_be_file
          ? R"(in the format "host:port", "unix:/path/to/socket" or "unixs:/path/to/socket")"
          : R"("host:port")";
  for (const EtcdUrl& url : *parsed) {
    std::string fault = fault_of_host(url, version);
    if (fault.empty()) continue;
    return etcd_says(text("--{} {} must be {} ({})", flag, quoted(urls), form, fault));
  }
  return {};
}

Result<void> check_times(const EtcdOptions& options) {
  const std::uint32_t beat = options.heartbeat_interval;
  const std::uint32_t election = options.election_timeout;
  if (beat == 0) return etcd_says("--heartbeat-interval must be >0 (set to 0ms)");
  if (election == 0) return etcd_says("--election-timeout must be >0 (set to 0ms)");
  if (election < 5ULL * beat) {
    return etcd_says(
        text("--election-timeout[{}ms] should be at least as 5 times as "
             "--heartbeat-interval[{}ms]",
             election, beat));
  }
  if (election > kLongestElection) {
    return etcd_says(text("--election-timeout[{}ms] is too long, and should be set less than {}ms",
                          election, kLongestElection));
  }
  return {};
}

Result<void> check_compaction(const EtcdOptions& options, Version version) {
  const std::string& mode = options.auto_compaction_mode;
  if (mode == "periodic" || mode == "revision" || (mode.empty() && version < Version::V3_6)) {
    return {};
  }
  if (mode.empty()) return etcd_says("undefined auto-compaction-mode");
  return etcd_says(text("unknown auto-compaction-mode {}", quoted(mode)));
}

Result<void> check_features(const EtcdOptions& options, Version version) {
  if (options.lease_checkpoint_persist && !options.lease_checkpoint) {
    return etcd_says(version >= Version::V3_6
                         ? "enabling feature gate LeaseCheckpointPersist requires enabling "
                           "feature gate LeaseCheckpoint"
                         : "setting experimental-enable-lease-checkpoint-persist requires "
                           "experimental-enable-lease-checkpoint");
  }
  if (options.compact_hash_check_time <= Nanos(0)) {
    return etcd_says(text("--{}compact-hash-check-time must be >0 (set to 0s)",
                          version >= Version::V3_6 ? "" : "experimental-"));
  }
  return {};
}

Result<void> check_discovery(const EtcdOptions& options, Version version) {
  const DiscoveryOptions& service = options.discovery_service;
  const int ways = (options.initial_cluster == kDefaultInitialCluster ? 0 : 1) +
                   (options.discovery.empty() ? 0 : 1) + (service.endpoints.empty() ? 0 : 1) +
                   (options.discovery_srv.empty() ? 0 : 1);
  if (ways > 1) {
    const std::string_view by_url = version < Version::V3_7 ? R"("discovery")" : "";
    const std::string_view by_etcd = version >= Version::V3_6 ? R"("discovery-endpoints")" : "";
    const std::string_view comma = by_url.empty() || by_etcd.empty() ? "" : ", ";
    return etcd_says(text(
        R"(multiple discovery or bootstrap flags are set. Choose one of "initial-cluster", {}{}{} )"
        R"(or "discovery-srv")",
        by_url, comma, by_etcd));
  }
  const bool has_newer = !service.endpoints.empty() || !service.token.empty() ||
                         !service.cert_file.empty() || !service.key_file.empty() ||
                         !service.trusted_ca_file.empty() || !service.user.empty() ||
                         !service.password.empty();
  if (has_newer && !options.discovery_proxy.empty()) {
    return etcd_says(
        "both v2 discovery settings (discovery, discovery-proxy) and v3 discovery settings "
        "(discovery-token, discovery-endpoints, discovery-cert, discovery-key, discovery-cacert, "
        "discovery-user, discovery-password) are set");
  }
  if (service.endpoints.empty() != service.token.empty()) {
    return etcd_says("both --discovery-token and --discovery-endpoints must be set");
  }
  return {};
}

Result<void> check_tls_versions(const net::TlsOptions& tls) {
  for (const std::string& version : {tls.min_version, tls.max_version}) {
    if (version.empty() || version == "TLS1.2" || version == "TLS1.3") continue;
    return etcd_says(
        text("unexpected TLS version {} (must be one of: TLS1.2, TLS1.3)", quoted(version)));
  }
  if (tls.min_version == "TLS1.3" && tls.max_version == "TLS1.2") {
    return etcd_says(text("min version ({}) is greater than max version ({})", tls.min_version,
                          tls.max_version));
  }
  if (tls.min_version == "TLS1.3" && !tls.cipher_suites.empty()) {
    return etcd_says("cipher suites cannot be configured when only TLS1.3 is enabled");
  }
  return {};
}

}  // namespace

Result<void> verify_flags(const EtcdOptions& options, Version version, bool must_advertise) {
  for (const std::string& urls : {options.listen_peer_urls, options.listen_client_urls,
                                  options.listen_client_http_urls, options.listen_metrics_urls}) {
    if (const auto bound = check_binding(urls); !bound) return bound;
  }
  for (const auto& [flag, urls] :
       {std::pair("initial-advertise-peer-urls", options.initial_advertise_peer_urls),
        std::pair("advertise-client-urls", options.advertise_client_urls)}) {
    if (const auto named = check_hosts(flag, urls, version); !named) return named;
  }
  if (options.initial_cluster_state != "new" && options.initial_cluster_state != "existing") {
    return etcd_says(text("unexpected clusterState {}", quoted(options.initial_cluster_state)));
  }
  if (const auto found = check_discovery(options, version); !found) return found;
  if (const auto times = check_times(options); !times) return times;
  if (must_advertise) {
    return etcd_says(
        "--advertise-client-urls is required when --listen-client-urls is set explicitly");
  }
  if (const auto mode = check_compaction(options, version); !mode) return mode;
  if (const auto features = check_features(options, version); !features) return features;
  if (version >= Version::V3_6 && options.discovery_fallback == "proxy") {
    return etcd_says(
        R"(v2 proxy is deprecated, and --discovery-fallback can't be configured as "proxy")");
  }
  return check_tls_versions(options.tls);
}

Result<void> EtcdFlags::check_gates() const {
  for (const auto& [gate, is_on] : options_.feature_gates) {
    for (const auto& [flag, unused] : flags_.flags()) {
      if (gate_of_flag(flag) != gate || !is_set(flag)) continue;
      const std::string same = text("--feature-gates={}={}", gate, is_on);
      return fail(Errc::InvalidArgument,
                  text("cannot specify both flags: --{}={} and {} at the same "
                       "time, please just use {}",
                       flag, is_on, same, same));
    }
  }
  return {};
}

Result<void> EtcdFlags::check_pairs() const {
  if (version_ < Version::V3_6) return {};
  if (const auto checked = check_gates(); !checked) return checked;
  for (const auto& [name, flag] : flags_.flags()) {
    const std::string successor(successor_of(name));
    if (successor.empty() || !is_set(name) || !is_set(successor)) continue;
    return fail(Errc::InvalidArgument,
                text("cannot set --{} and --{} at the same time, please use --{} "
                     "only",
                     name, successor, successor));
  }
  if (is_set("warning-unary-request-duration") &&
      is_set("experimental-warning-unary-request-duration")) {
    return fail(Errc::InvalidArgument,
                "both --experimental-warning-unary-request-duration and "
                "--warning-unary-request-duration flags are set. Use only "
                "--warning-unary-request-duration");
  }
  return {};
}

}  // namespace orrery::etcd
