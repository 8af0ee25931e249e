#include "serve/etcd/options/flag_table.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "serve/etcd/options/etcd_options.h"
#include "serve/etcd/options/etcd_urls.h"
#include "serve/etcd/serving/auth_token.h"

namespace orrery::etcd {

namespace {

EtcdFlag idle(const char* name, const char* lines, GoType type, const char* default_value,
              const char* would) {
  return {name, lines, type, {}, kIdle, FlagEffect::Idle, default_value, would};
}

std::vector<EtcdFlag> member_flags(EtcdOptions& to) {
  using enum GoType;
  using enum FlagEffect;
  constexpr const char* kRefused = "not supported: Orrery exits if this flag is set";
  return {
      // Read by EtcdFlags itself
      {"version", "4567", Switch, nullptr, "print the version and exit"},
      {"config-file", "4567", Text, nullptr,
       "YAML or JSON configuration file; if set, all other etcd flags and ETCD_ variables are "
       "ignored"},
      {"feature-gates", "67", Text, nullptr,
       "comma-separated feature gates, such as CompactHashCheck=true"},
      // The member's identity and addresses
      {"name", "4567", Text, into(to.name), "name of this member"},
      {"data-dir", "4567", Text, into(to.data_dir),
       "path of the data directory (default: NAME.etcd)"},
      {"wal-dir", "4567", Text, into(to.wal_dir),
       "directory for the WAL files (default: inside the data directory)"},
      {"listen-client-urls", "4567", Text, urls_into(to.listen_client_urls),
       "URLs on which to listen for client traffic"},
      {"listen-client-http-urls", "4567", Text, urls_into(to.listen_client_http_urls),
       "URLs on which to listen for HTTP client traffic only, without gRPC"},
      {"advertise-client-urls", "4567", Text, urls_into(to.advertise_client_urls),
       "client URLs that this member advertises"},
      {"listen-peer-urls", "4567", Text, urls_into(to.listen_peer_urls),
       "URLs on which to listen for peer traffic"},
      {"initial-advertise-peer-urls", "4567", Text, urls_into(to.initial_advertise_peer_urls),
       "peer URLs that this member advertises; its member ID is derived from them"},
      {"listen-metrics-urls", "4567", Text, urls_into(to.listen_metrics_urls),
       "additional URLs that serve only /metrics and /health"},
      {"initial-cluster", "4567", Text, into(to.initial_cluster),
       "all initial members, including this one, as NAME=URL,..."},
      {"initial-cluster-token", "4567", Text, into(to.initial_cluster_token),
       "token from which the cluster and member IDs are derived"},
      {"initial-cluster-state", "4567", Text, one_of({"new", "existing"}, to.initial_cluster_state),
       "`new` to bootstrap a cluster, or `existing` to join a running cluster"},
      {"force-new-cluster", "4567", Switch, into(to.force_new_cluster),
       "restart as a one-member cluster, keeping the data and removing all other members"},
      {"discovery-srv", "4567", Text, into(to.discovery_srv), kRefused, Refused, "",
       "looked up the initial members in DNS"},
      {"discovery-fallback", "4567", Text, one_of({"exit", "proxy"}, to.discovery_fallback), kIdle,
       Idle, "*", "chosen between exiting and proxying when discovery finds the cluster full"},
      {"proxy", "45", Text, one_of({"off", "readonly", "on"}, to.proxy),
       "etcd v2 proxy mode; Orrery supports only `off`", Refused, "off",
       "forwarded requests to an etcd v2 cluster"},
  };
}

std::vector<EtcdFlag> discovery_flags(EtcdOptions& to) {
  using enum GoType;
  DiscoveryOptions& service = to.discovery_service;
  return {
      {"discovery", "456", Text, into(to.discovery),
       "URL of the v2 discovery service through which the initial members find each other"},
      {"discovery-proxy", "456", Text, into(to.discovery_proxy),
       "HTTP proxy for connections to the v2 discovery service"},
      {"discovery-endpoints", "67", Text, into(service.endpoints),
       "endpoints of the etcd cluster (v3 discovery service) through which the initial members "
       "find each other"},
      {"discovery-token", "67", Text, into(service.token),
       "token that identifies the new cluster in the v3 discovery service"},
      {"discovery-cacert", "67", Text, into(service.trusted_ca_file),
       "CA certificate that verifies the discovery service"},
      {"discovery-cert", "67", Text, into(service.cert_file),
       "client certificate to present to the discovery service"},
      {"discovery-key", "67", Text, into(service.key_file),
       "private key of the discovery client certificate (--discovery-cert)"},
      {"discovery-user", "67", Text, into(service.user),
       "user for the discovery service, as NAME or NAME:PASSWORD"},
      {"discovery-password", "67", Text, into(service.password),
       "password for the discovery service, if --discovery-user does not include it"},
      {"discovery-insecure-transport", "67", Switch, into(service.is_plain),
       "connect to the discovery service without TLS (default: true)"},
      {"discovery-insecure-skip-tls-verify", "67", Switch, into(service.believes_all),
       "do not verify the discovery service's certificate"},
      {"discovery-dial-timeout", "67", Time, into(service.dial_timeout),
       "timeout for connecting to the discovery service (default: 2s)"},
      {"discovery-request-timeout", "67", Time, into(service.request_timeout),
       "timeout for requests to the discovery service (default: 5s)"},
  };
}

GoType go_type_named(std::string_view name) {
  using enum GoType;
  for (const GoType type : {Switch, Uint, Uint64, Int, Int64, Time}) {
    if (to_text(type) == name) return type;
  }
  return Text;
}

// The flags that scripts take too.
std::vector<EtcdFlag> simulator_flags(EtcdOptions& to) {
  std::vector<EtcdFlag> out;
  server::each_server_flag([&](const server::ServerFlagRow& row, auto field) {
    if (row.lines.empty()) return;
    GoFlags::Read read = row.name == "max-learners" ? count_into(to.max_learners) : into(to.*field);
    out.push_back(
        {std::string(row.name), row.lines, go_type_named(row.go_type), std::move(read), row.help});
  });
  return out;
}

std::vector<EtcdFlag> limit_and_timing_flags(EtcdOptions& to) {
  using enum GoType;
  return {
      {"bootstrap-defrag-threshold-megabytes", "67", Uint, into(to.bootstrap_defrag_megabytes),
       "defragment the backend at startup if that frees at least this many megabytes"},
      {"max-concurrent-streams", "4567", Uint32, uint32_into(to.grpc.max_concurrent_streams),
       "maximum number of concurrent streams per client connection"},
      {"grpc-keepalive-min-time", "4567", Time, go_time_into(to.grpc.keepalive_min_time),
       "minimum interval allowed between a client's keepalive pings (default: 5s)"},
      {"grpc-keepalive-interval", "4567", Time, go_time_into(to.grpc.keepalive_interval),
       "idle time before the server pings a client (default: 2h)"},
      {"grpc-keepalive-timeout", "4567", Time, go_time_into(to.grpc.keepalive_timeout),
       "time to wait for a client's reply to a ping (default: 20s)"},
  };
}

std::vector<EtcdFlag> client_security_flags(EtcdOptions& to) {
  using enum GoType;
  return {
      {"cert-file", "4567", Text, into(to.tls.cert_file),
       "server certificate for https:// client URLs"},
      {"key-file", "4567", Text, into(to.tls.key_file),
       "private key of the server certificate (--cert-file)"},
      {"trusted-ca-file", "4567", Text, into(to.tls.trusted_ca_file),
       "require client certificates signed by this CA"},
      {"client-cert-auth", "4567", Switch, into(to.tls.client_cert_auth),
       "require client certificates, and use each certificate's common name as the user name"},
      {"client-cert-allowed-hostname", "4567", Text, into(to.tls.allowed_hostnames),
       "accept only client certificates that are valid for one of these hostnames"},
      {"client-crl-file", "4567", Text, into(to.tls.client_crl_file),
       "certificate revocation list for client certificates"},
      {"cipher-suites", "4567", List, into(to.tls.cipher_suites),
       "comma-separated TLS 1.2 cipher suites, by their Go names"},
      {"tls-min-version", "4567", Text, into(to.tls.min_version),
       "minimum TLS version: TLS1.2 (default) or TLS1.3"},
      {"tls-max-version", "4567", Text, into(to.tls.max_version),
       "maximum TLS version: TLS1.2 or TLS1.3"},
      {"auto-tls", "4567", Switch, into(to.auto_tls),
       "generate a self-signed certificate for https:// client URLs"},
      {"self-signed-cert-validity", "567", Uint, into(to.self_signed_cert_validity),
       "validity of self-signed certificates in years (default: 1)"},
      {"cors", "4567", Text, origins_into(to.cors),
       "origins that may make cross-origin (CORS) HTTP requests (default: *)"},
      {"host-whitelist", "4567", Text, into(to.host_whitelist),
       "Host header values that are accepted over plain HTTP (default: *)"},
      {"enable-grpc-gateway", "4567", Switch, into(to.enable_grpc_gateway),
       "serve the gRPC API as JSON over HTTP"},
      {"auth-token", "4567", Text, into(to.auth_token), kAuthTokenHelp},
  };
}

std::vector<EtcdFlag> peer_tls_flags(EtcdOptions& to) {
  using enum GoType;
  net::PeerTlsOptions& peer = to.peer_tls;
  return {
      {"peer-cert-file", "4567", Text, into(peer.own.cert_file),
       "certificate for https:// peer URLs"},
      {"peer-key-file", "4567", Text, into(peer.own.key_file),
       "private key of the peer certificate (--peer-cert-file)"},
      {"peer-client-cert-file", "567", Text, into(peer.client_cert_file),
       "client certificate to present to peers (default: --peer-cert-file)"},
      {"peer-client-key-file", "567", Text, into(peer.client_key_file),
       "private key of the peer client certificate (--peer-client-cert-file)"},
      {"peer-trusted-ca-file", "4567", Text, into(peer.own.trusted_ca_file),
       "require peer certificates signed by this CA"},
      {"peer-client-cert-auth", "4567", Switch, into(peer.own.client_cert_auth),
       "require peer certificates, and verify them with --peer-trusted-ca-file or, if that is not "
       "set, the system's CAs"},
      {"peer-cert-allowed-cn", "4567", Text, into(peer.own.allowed_names),
       "accept only peer certificates with one of these common names"},
      {"peer-cert-allowed-hostname", "4567", Text, into(peer.own.allowed_hostnames),
       "accept only peer certificates that are valid for one of these hostnames"},
      {"peer-crl-file", "4567", Text, into(peer.own.client_crl_file),
       "certificate revocation list for peer certificates"},
      {"peer-skip-client-san-verification", "67", Switch, into(peer.skips_address_check),
       "do not check that a peer's address matches its certificate"},
      {"peer-auto-tls", "4567", Switch, into(to.peer_auto_tls),
       "generate self-signed certificates for https:// peer URLs"},
  };
}

std::vector<EtcdFlag> check_and_warning_flags(EtcdOptions& to) {
  using enum GoType;
  return {
      {"warning-unary-request-duration", "67", Time, into(to.warning_unary_request_duration),
       "log a warning when a unary request takes longer than this (default: 300ms)"},
      {"metrics", "4567", Text, into(to.metrics),
       "level of detail of /metrics: `basic`, or `extensive` to add request latency histograms"},
  };
}

std::vector<EtcdFlag> logging_flags(EtcdOptions& to) {
  using enum GoType;
  return {
      {"logger", "4567", Text, into(to.logger),
       "logging library whose format to imitate: capnslog or zap"},
      {"log-level", "4567", Text, into(to.log_level),
       "log level: debug, info, warn, error, panic or fatal"},
      {"log-outputs", "4567", List, into(to.log_outputs),
       "comma-separated log destinations: stderr, stdout or file paths"},
      {"log-output", "4", List, into(to.log_output),
       "an old name for --log-outputs, the list of log destinations"},
      {"log-format", "67", Text, into(to.log_format), "log format: json or console"},
      {"debug", "4", Switch, into(to.debug), "set the log level to debug"},
  };
}

std::vector<EtcdFlag> no_effect_flags() {
  using enum GoType;
  constexpr const char* kDiscovery = "configured the connection to the discovery service";
  return {
      idle("backend-batch-limit", "4567", Int, "0",
           "set the maximum operations per backend commit"),
      idle("backend-bbolt-freelist-type", "567", Text, "", "set bbolt's freelist type"),
      idle("client-cert-file", "567", Text, "", "set the member's own TLS client certificate"),
      idle("client-key-file", "567", Text, "", "set the member's own TLS client key"),
      idle("discovery-keepalive-time", "67", Time, "", kDiscovery),
      idle("discovery-keepalive-timeout", "67", Time, "", kDiscovery),
      idle("discovery-srv-name", "4567", Text, "", kDiscovery),
      idle("distributed-tracing-address", "67", Text, "", "set the address of the trace collector"),
      idle("distributed-tracing-instance-id", "67", Text, "",
           "set the member's instance ID in traces"),
      idle("distributed-tracing-sampling-rate", "67", Int, "", "set the sampling rate for traces"),
      idle("distributed-tracing-service-name", "67", Text, "", "set the service name in traces"),
      idle("downgrade-check-time", "67", Time, "",
           "set the interval between downgrade status checks"),
      idle("enable-distributed-tracing", "67", Switch, "false",
           "sent request traces to a collector"),
      idle("enable-log-rotation", "567", Switch, "false", "rotated log files"),
      idle("enable-pprof", "4567", Switch, "false", "served Go profiles at /debug/pprof/"),
      idle("enable-v2", "45", Switch, "false", "served the etcd v2 API"),
      idle("experimental-enable-v2v3", "45", Text, "", "emulated the etcd v2 API on the v3 store"),
      idle("experimental-stop-grpc-service-on-defrag", "56", Switch, "false",
           "reported NOT_SERVING during defragmentation"),
      idle("experimental-txn-mode-write-with-shared-buffer", "56", Switch, "true",
           "copied the backend's read buffer for each write transaction"),
      idle("initial-election-tick-advance", "4567", Switch, "true",
           "controlled whether a starting member waits a full election timeout"),
      idle("log-package-levels", "4", Text, "", "set the log level of individual packages"),
      idle("log-rotation-config-json", "567", Text, "", "configured log rotation"),
      idle("memory-mlock", "67", Switch, "false", "locked the database file in memory"),
      idle("next-cluster-version-compatible", "4", Switch, "false",
           "let a 3.4 member join a 3.5 cluster"),
      idle("proxy-dial-timeout", "45", Uint, "", "set the proxy's dial timeout"),
      idle("proxy-failure-wait", "45", Uint, "", "set how long the proxy avoids a failed member"),
      idle("proxy-read-timeout", "45", Uint, "", "set the proxy's read timeout"),
      idle("proxy-refresh-interval", "45", Uint, "",
           "set how often the proxy refreshes its member list"),
      idle("proxy-write-timeout", "45", Uint, "", "set the proxy's write timeout"),
      idle("raft-read-timeout", "567", Time, "", "set the read timeout of peer connections"),
      idle("raft-write-timeout", "567", Time, "", "set the write timeout of peer connections"),
      idle("socket-reuse-address", "567", Switch, "false",
           "set SO_REUSEADDR, which Orrery always sets"),
      idle("socket-reuse-port", "567", Switch, "false",
           "let another process listen on the same port"),
      idle("unsafe-no-fsync", "4567", Switch, "false", "disabled fsync"),
      idle("v2-deprecation", "567", Text, "", "set the deprecation stage of the v2 store"),
  };
}

std::vector<EtcdFlag> base_flags(EtcdOptions& to) {
  std::vector<EtcdFlag> out;
  for (const std::vector<EtcdFlag>& group :
       {member_flags(to), discovery_flags(to), simulator_flags(to), limit_and_timing_flags(to),
        client_security_flags(to), peer_tls_flags(to), check_and_warning_flags(to),
        logging_flags(to), no_effect_flags()}) {
    std::ranges::copy(group, std::back_inserter(out));
  }
  return out;
}

// The flags that every etcd release accepts and ignores.
constexpr std::string_view kIgnoredFlags =
    "cluster-active-size cluster-remove-delay cluster-sync-interval config force max-result-buffer "
    "max-retry-attempts peer-election-timeout peer-heartbeat-interval retry-interval snapshot "
    "test.coverprofile test.outputdir v vv";

// The endings of 3.6.4's warning "--FLAG is deprecated ...", whose wording differs slightly from flag to flag.
// from: etcd server/etcdmain/config.go (deprecatedFlags)
constexpr std::string_view kUsualWarning =
    "in v3.6 and will be decommissioned in v3.7. Use '--{}' instead.";
constexpr std::string_view kWithoutV =
    "in 3.6 and will be decommissioned in 3.7. Use '--{}' instead.";
constexpr std::string_view kWithoutDashes =
    "in v3.6 and will be decommissioned in v3.7. Use '{}' instead.";
constexpr std::string_view kWithoutQuotes =
    "in 3.6 and will be decommissioned in 3.7. Use --{} instead.";

// A flag that was there before with "experimental-" in front of it.
struct Renamed {
  std::string_view name;
  std::string_view lines;  // the minor versions that use this name
  // the warning, with a placeholder for the new name; empty = none
  std::string_view deprecated = {};
};

constexpr std::string_view kExperimental = "experimental-";

constexpr auto kRenamed = std::to_array<Renamed>({
    {"backend-bbolt-freelist-type", "4"},
    {"bootstrap-defrag-threshold-megabytes", "56", kUsualWarning},
    {"compact-hash-check-time", "56", kWithoutV},
    {"compaction-batch-limit", "456", kUsualWarning},
    {"compaction-sleep-interval", "56", kWithoutDashes},
    {"corrupt-check-time", "456", kUsualWarning},
    {"distributed-tracing-address", "56", kWithoutQuotes},
    {"distributed-tracing-instance-id", "56", kWithoutQuotes},
    {"distributed-tracing-sampling-rate", "56", kWithoutQuotes},
    {"distributed-tracing-service-name", "56", kWithoutQuotes},
    {"downgrade-check-time", "56", kUsualWarning},
    {"enable-distributed-tracing", "56", kWithoutQuotes},
    {"memory-mlock", "56", kUsualWarning},
    {"peer-skip-client-san-verification", "456"},
    {"snapshot-catchup-entries", "56", kUsualWarning},
    {"warning-apply-duration", "456", kUsualWarning},
    {"warning-unary-request-duration", "6"},
    {"watch-progress-notify-interval", "456", kUsualWarning},
});

constexpr auto kDeprecated = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"snapshot-count", "in 3.6 and will be decommissioned in 3.7."},
    {"max-snapshots", "in 3.6 and will be decommissioned in 3.7."},
    {"v2-deprecation",
     "and scheduled for removal in v3.8. The default value is enforced, ignoring user input."},
    {"experimental-compact-hash-check-enabled",
     "in 3.6 and will be decommissioned in 3.7. Use '--feature-gates=CompactHashCheck=true' "
     "instead."},
    {"experimental-txn-mode-write-with-shared-buffer",
     "in v3.6 and will be decommissioned in v3.7. Use "
     "'--feature-gates=TxnModeWriteWithSharedBuffer=true' instead."},
});

// from: etcd server/etcdmain/config.go (deprecatedFlags) of 3.5.21
constexpr std::string_view kDeprecatedIn35 =
    "enable-v2 experimental-enable-v2v3 proxy proxy-dial-timeout proxy-failure-wait "
    "proxy-read-timeout proxy-refresh-interval proxy-write-timeout";

// from: etcd server/etcdmain/config.go (deprecatedFlags) of 3.7.0
constexpr std::string_view kMaxSnapshotsIn37 =
    "--max-snapshots is deprecated in 3.6 and will be decommissioned in 3.8.";

}  // namespace

std::string_view to_text(GoType type) {
  switch (type) {
    case GoType::Text: return "string";
    case GoType::Switch: return "bool";
    case GoType::Uint: return "uint";
    case GoType::Uint32: return "uint32";
    case GoType::Uint64: return "uint64";
    case GoType::Int: return "int";
    case GoType::Int64: return "int64";
    case GoType::Time: return "time.Duration";
    case GoType::List: return "[]string";
  }
  return "";
}

std::vector<EtcdFlag> flag_rows_into(EtcdOptions& to) {
  std::vector<EtcdFlag> out = base_flags(to);
  for (const Renamed& renamed : kRenamed) {
    EtcdFlag row = *std::ranges::find(out, renamed.name, &EtcdFlag::name);
    row.name.insert(0, kExperimental);
    row.lines = renamed.lines;
    out.push_back(std::move(row));
  }
  for (const std::string_view name : split_fields(kIgnoredFlags)) {
    out.push_back({std::string(name), "4567", GoType::Switch, {}, kIdle, FlagEffect::Ignored});
  }
  std::ranges::sort(out, {}, &EtcdFlag::name);
  return out;
}

std::span<const EtcdFlag> flag_rows() {
  static EtcdOptions nobodys;
  static const std::vector<EtcdFlag> rows = flag_rows_into(nobodys);
  return rows;
}

const EtcdFlag* find_flag_row(std::string_view name) {
  const auto rows = flag_rows();
  const auto found = std::ranges::lower_bound(rows, name, {}, &EtcdFlag::name);
  return found != rows.end() && found->name == name ? &*found : nullptr;
}

bool is_known_to(const EtcdFlag& row, server::Version version) {
  return row.lines.contains(server::to_text(version).back());
}

std::string deprecation_of(std::string_view flag, server::Version version) {
  if (version == server::Version::V3_5 &&
      std::ranges::count(split_fields(kDeprecatedIn35), flag) > 0) {
    return text("--{} is deprecated in 3.5 and will be decommissioned in 3.6.", flag);
  }
  const bool is_37 = version == server::Version::V3_7;
  if (is_37 && flag == "max-snapshots") return std::string(kMaxSnapshotsIn37);
  if (version < server::Version::V3_6 || (is_37 && flag != "v2-deprecation")) return {};
  for (const auto& [name, notice] : kDeprecated) {
    if (name == flag) return text("--{} is deprecated {}", flag, notice);
  }
  const auto* renamed = std::ranges::find(kRenamed, successor_of(flag), &Renamed::name);
  if (renamed == kRenamed.end() || renamed->deprecated.empty()) return {};
  return text("--{} is deprecated {}", flag,
              fmt::format(fmt::runtime(renamed->deprecated), renamed->name));
}

std::string_view successor_of(std::string_view flag) {
  // The conflict of this one flag with its successor has a message of its own (etcd_flag_validation.cc).
  if (!flag.starts_with(kExperimental) || flag == "experimental-warning-unary-request-duration") {
    return {};
  }
  const EtcdFlag* row = find_flag_row(flag.substr(kExperimental.size()));
  return row == nullptr ? std::string_view() : std::string_view(row->name);
}

}  // namespace orrery::etcd
