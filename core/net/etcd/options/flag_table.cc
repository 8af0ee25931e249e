#include "net/etcd/options/flag_table.h"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "base/strings/split.h"
#include "base/text.h"
#include "net/etcd/options/etcd_options.h"
#include "net/etcd/options/etcd_urls.h"
#include "net/etcd/serving/auth_token.h"

namespace orrery::etcd {

namespace {

EtcdFlag idle(const char* name, const char* lines, GoType type, const char* usual,
              const char* would) {
  return {name, lines, type, {}, kIdle, FlagEffect::Idle, usual, would};
}

std::vector<EtcdFlag> own_rows(EtcdOptions& to) {
  using enum GoType;
  using enum FlagEffect;
  constexpr const char* kRefused = "is refused";
  constexpr const char* kDiscovery = "said how a discovery service is reached";
  DiscoveryOptions& service = to.discovery_service;
  net::PeerTlsOptions& peer = to.peer_tls;
  return {
      // -- read by EtcdFlags itself
      {"version", "4567", Switch, nullptr, "prints the release and ends"},
      {"config-file", "4567", Text, nullptr,
       "YAML or JSON, which counts instead of all other flags and variables of etcd's"},
      {"feature-gates", "67", Text, nullptr,
       "CompactHashCheck=true and others, with commas between"},
      // -- who it is, and where
      {"name", "4567", Text, into(to.name), "of this member"},
      {"data-dir", "4567", Text, into(to.data_dir), "its files (NAME.etcd)"},
      {"wal-dir", "4567", Text, into(to.wal_dir), "its log's files, if they are to be elsewhere"},
      {"listen-client-urls", "4567", Text, urls_into(to.listen_client_urls),
       "where clients are let in"},
      {"listen-client-http-urls", "4567", Text, urls_into(to.listen_client_http_urls),
       "for HTTP alone"},
      {"advertise-client-urls", "4567", Text, urls_into(to.advertise_client_urls),
       "told to clients"},
      {"listen-peer-urls", "4567", Text, urls_into(to.listen_peer_urls),
       "where other members are let in"},
      {"initial-advertise-peer-urls", "4567", Text, urls_into(to.initial_advertise_peer_urls),
       "of which the member's id is made"},
      {"listen-metrics-urls", "4567", Text, urls_into(to.listen_metrics_urls),
       "for /metrics and /health alone"},
      {"initial-cluster", "4567", Text, into(to.initial_cluster),
       "all members, this one among them"},
      {"initial-cluster-token", "4567", Text, into(to.initial_cluster_token), "a part of every id"},
      {"initial-cluster-state", "4567", Text, one_of({"new", "existing"}, to.initial_cluster_state),
       "new or existing"},
      {"force-new-cluster", "4567", Switch, into(to.force_new_cluster),
       "the directory's member goes on alone, the others are removed"},
      {"discovery-srv", "4567", Text, into(to.discovery_srv), kRefused, Refused, "",
       "asked DNS which members a new cluster has"},
      {"discovery-fallback", "4567", Text, one_of({"exit", "proxy"}, to.discovery_fallback), kIdle,
       Idle, "*", "become a proxy where a cluster is full already"},
      {"proxy", "45", Text, one_of({"off", "readonly", "on"}, to.proxy), "off; all else is refused",
       Refused, "off", "passed on requests to a cluster of etcd 2"},
      // -- how a new cluster finds together
      {"discovery", "456", Text, into(to.discovery),
       "a discovery service's URL, at which a new cluster's members find each other"},
      {"discovery-proxy", "456", Text, into(to.discovery_proxy),
       "by which that service is reached"},
      {"discovery-endpoints", "67", Text, into(service.endpoints),
       "an etcd in which a new cluster's members find each other"},
      {"discovery-token", "67", Text, into(service.token), "under which they do"},
      {"discovery-cacert", "67", Text, into(service.trusted_ca_file),
       "whose certificates that etcd shows"},
      {"discovery-cert", "67", Text, into(service.cert_file), "shown to it"},
      {"discovery-key", "67", Text, into(service.key_file), "and its key"},
      {"discovery-user", "67", Text, into(service.user),
       "as whom it is asked: NAME or NAME:PASSWORD"},
      {"discovery-password", "67", Text, into(service.password), "if it does not stand there"},
      {"discovery-insecure-transport", "67", Switch, into(service.is_plain), "without TLS (true)"},
      {"discovery-insecure-skip-tls-verify", "67", Switch, into(service.believes_all),
       "whatever certificate it shows"},
      {"discovery-dial-timeout", "67", Time, into(service.dial_timeout),
       "until it is reached (2s)"},
      {"discovery-request-timeout", "67", Time, into(service.request_timeout),
       "until it has answered (5s)"},
      // -- sizes and times
      {"snapshot-count", "4567", Uint64, into(to.snapshot_count), "entries between two snapshots"},
      {"snapshot-catchup-entries", "67", Uint64, into(to.catch_up_entries),
       "kept behind a snapshot"},
      {"max-wals", "4567", Uint, into(to.max_wals), "files of the log that are kept (5)"},
      {"max-snapshots", "4567", Uint, into(to.max_snapshots), "snapshot files that are kept (5)"},
      {"quota-backend-bytes", "4567", Int64, into(to.quota_backend_bytes),
       "0 is 2 GiB, negative is none"},
      {"backend-batch-interval", "4567", Time, into(to.backend_batch_interval),
       "the longest between two commits of the store (100ms)"},
      {"heartbeat-interval", "4567", Uint, into(to.heartbeat_interval), "milliseconds"},
      {"election-timeout", "4567", Uint, into(to.election_timeout), "milliseconds"},
      {"auto-compaction-mode", "4567", Text, into(to.auto_compaction_mode), "periodic or revision"},
      {"auto-compaction-retention", "4567", Text, into(to.auto_compaction_retention), "0 is off"},
      {"compaction-batch-limit", "67", Int, into(to.compaction_batch_limit),
       "revisions of one compaction batch"},
      {"compaction-sleep-interval", "67", Time, into(to.compaction_sleep_interval),
       "between two such batches (10ms)"},
      {"bootstrap-defrag-threshold-megabytes", "67", Uint, into(to.bootstrap_defrag_megabytes),
       "the store is defragmented at the start if that frees so much"},
      {"max-txn-ops", "4567", Uint, into(to.max_txn_ops), "in a transaction"},
      {"max-request-bytes", "4567", Uint, into(to.max_request_bytes), "of a request"},
      {"max-learners", "67", Int, count_into(to.max_learners), "at a time"},
      {"max-concurrent-streams", "4567", Uint32, uint32_into(to.grpc.max_concurrent_streams),
       "of a connection"},
      {"grpc-keepalive-min-time", "4567", Time, go_time_into(to.grpc.keepalive_min_time),
       "the least between two pings of a client's (5s)"},
      {"grpc-keepalive-interval", "4567", Time, go_time_into(to.grpc.keepalive_interval),
       "of silence before the server pings (2h)"},
      {"grpc-keepalive-timeout", "4567", Time, go_time_into(to.grpc.keepalive_timeout),
       "for the answer to that (20s)"},
      {"watch-progress-notify-interval", "67", Time, into(to.watch_progress_interval),
       "between two notices to a quiet watcher that wants them (10m)"},
      // -- clients: TLS, HTTP, tokens
      {"cert-file", "4567", Text, into(to.tls.cert_file), "TLS for https:// with this certificate"},
      {"key-file", "4567", Text, into(to.tls.key_file), "and its key"},
      {"trusted-ca-file", "4567", Text, into(to.tls.trusted_ca_file),
       "clients must show a certificate of this CA"},
      {"client-cert-auth", "4567", Switch, into(to.tls.client_cert_auth),
       "the certificate's common name is the user"},
      {"client-cert-allowed-hostname", "4567", Text, into(to.tls.allowed_hostnames),
       "the certificate must be for one of these"},
      {"client-crl-file", "4567", Text, into(to.tls.client_crl_file),
       "certificates that count no more"},
      {"cipher-suites", "4567", List, into(to.tls.cipher_suites), "of TLS 1.2, as Go names them"},
      {"tls-min-version", "4567", Text, into(to.tls.min_version), "TLS1.2 or TLS1.3 (TLS1.2)"},
      {"tls-max-version", "4567", Text, into(to.tls.max_version), "TLS1.2 or TLS1.3"},
      {"auto-tls", "4567", Switch, into(to.auto_tls),
       "https:// with a certificate of its own making"},
      {"self-signed-cert-validity", "567", Uint, into(to.self_signed_cert_validity),
       "years that such a certificate counts (1)"},
      {"cors", "4567", Text, origins_into(to.cors),
       "origins whose pages may read answers over HTTP (*)"},
      {"host-whitelist", "4567", Text, into(to.host_whitelist),
       "hosts that requests over plain HTTP may name (*)"},
      {"enable-grpc-gateway", "4567", Switch, into(to.enable_grpc_gateway),
       "gRPC's methods with JSON"},
      {"auth-token", "4567", Text, into(to.auth_token), kAuthTokenHelp},
      {"auth-token-ttl", "4567", Uint, into(to.auth_token_ttl),
       "seconds that a simple token lives unused"},
      {"bcrypt-cost", "4567", Uint, into(to.bcrypt_cost), "of passwords, 4 to 31"},
      // -- TLS between members
      {"peer-cert-file", "4567", Text, into(peer.own.cert_file),
       "TLS between members, for https://, with this certificate"},
      {"peer-key-file", "4567", Text, into(peer.own.key_file), "and its key"},
      {"peer-client-cert-file", "567", Text, into(peer.client_cert_file),
       "shown to members that are called, if it is another one"},
      {"peer-client-key-file", "567", Text, into(peer.client_key_file), "and its key"},
      {"peer-trusted-ca-file", "4567", Text, into(peer.own.trusted_ca_file),
       "other members must show a certificate of this CA"},
      {"peer-client-cert-auth", "4567", Switch, into(peer.own.client_cert_auth),
       "or, without that file, of one that the system trusts"},
      {"peer-cert-allowed-cn", "4567", Text, into(peer.own.allowed_names),
       "their certificates must have one of these common names"},
      {"peer-cert-allowed-hostname", "4567", Text, into(peer.own.allowed_hostnames),
       "or be for one of these hosts"},
      {"peer-crl-file", "4567", Text, into(peer.own.client_crl_file),
       "their certificates that count no more"},
      {"peer-skip-client-san-verification", "67", Switch, into(peer.skips_address_check),
       "their certificates count wherever they call from"},
      {"peer-auto-tls", "4567", Switch, into(to.peer_auto_tls),
       "https:// between members with certificates of their own making"},
      // -- checks and warnings
      {"strict-reconfig-check", "4567", Switch, into(to.strict_reconfig_check),
       "refuses what would cost the quorum"},
      {"pre-vote", "4567", Switch, into(to.pre_vote),
       "who wants to lead asks first whether it could"},
      {"experimental-enable-lease-checkpoint", "456", Switch, into(to.lease_checkpoint),
       "a new leader knows what is left of long leases"},
      {"experimental-enable-lease-checkpoint-persist", "456", Switch,
       into(to.lease_checkpoint_persist), "and so does one that has restarted"},
      {"experimental-initial-corrupt-check", "456", Switch, into(to.initial_corrupt_check),
       "compares the data with the others' first"},
      {"corrupt-check-time", "67", Time, into(to.corrupt_check_time),
       "between two such looks; 0 is off"},
      {"experimental-compact-hash-check-enabled", "56", Switch, into(to.compact_hash_check),
       "compares what compactions have left with the others'"},
      {"compact-hash-check-time", "67", Time, into(to.compact_hash_check_time),
       "between two such looks (1m)"},
      {"warning-apply-duration", "67", Time, into(to.warning_apply_duration),
       "what takes longer leaves a trace (100ms)"},
      {"warning-unary-request-duration", "67", Time, into(to.warning_unary_request_duration),
       "a call that takes longer is in the log (300ms)"},
      {"metrics", "4567", Text, into(to.metrics), "basic, or extensive: with how long calls take"},
      // -- the log
      {"logger", "4567", Text, into(to.logger), "capnslog or zap: the form of the log"},
      {"log-level", "4567", Text, into(to.log_level), "debug, info, warn, error, panic or fatal"},
      {"log-outputs", "4567", List, into(to.log_outputs), "stderr, stdout, files"},
      {"log-output", "4", List, into(to.log_output), "the same"},
      {"log-format", "67", Text, into(to.log_format), "json or console"},
      {"debug", "4", Switch, into(to.debug), "the log level debug"},
      // -- without an effect
      idle("backend-batch-limit", "4567", Int, "0", "committed the store after so many changes"),
      idle("backend-bbolt-freelist-type", "567", Text, "",
           "chosen how the store keeps its list of free pages"),
      idle("client-cert-file", "567", Text, "",
           "shown this certificate where the member is a client itself"),
      idle("client-key-file", "567", Text, "", "used this key where the member is a client itself"),
      idle("discovery-keepalive-time", "67", Time, "", kDiscovery),
      idle("discovery-keepalive-timeout", "67", Time, "", kDiscovery),
      idle("discovery-srv-name", "4567", Text, "", kDiscovery),
      idle("distributed-tracing-address", "67", Text, "", "named the collector of traces"),
      idle("distributed-tracing-instance-id", "67", Text, "", "named the member in traces"),
      idle("distributed-tracing-sampling-rate", "67", Int, "", "said how many requests are traced"),
      idle("distributed-tracing-service-name", "67", Text, "", "named the service in traces"),
      idle("downgrade-check-time", "67", Time, "", "looked that often whether a downgrade is over"),
      idle("enable-distributed-tracing", "67", Switch, "false",
           "sent traces of requests to a collector"),
      idle("enable-log-rotation", "567", Switch, "false", "begun a new log file when one is full"),
      idle("enable-pprof", "4567", Switch, "false", "shown profiles of Go at /debug/pprof/"),
      idle("enable-v2", "45", Switch, "false", "answered clients of etcd 2"),
      idle("experimental-enable-v2v3", "45", Text, "",
           "answered clients of etcd 2 from the store of etcd 3"),
      idle("experimental-stop-grpc-service-on-defrag", "56", Switch, "false",
           "said that it does not serve while it defragments"),
      idle("experimental-txn-mode-write-with-shared-buffer", "56", Switch, "true",
           "copied the store's buffer for each transaction that writes"),
      idle("initial-election-tick-advance", "4567", Switch, "true",
           "let a new member wait a whole election timeout"),
      idle("log-package-levels", "4", Text, "", "set the log level of single packages"),
      idle("log-rotation-config-json", "567", Text, "", "said when a log file is full"),
      idle("memory-mlock", "67", Switch, "false", "kept the store's file in memory"),
      idle("next-cluster-version-compatible", "4", Switch, "false",
           "let 3.4 join a cluster of 3.5"),
      idle("proxy-dial-timeout", "45", Uint, "", "said how long a proxy waits for a connection"),
      idle("proxy-failure-wait", "45", Uint, "",
           "said how long a proxy leaves out a broken member"),
      idle("proxy-read-timeout", "45", Uint, "", "said how long a proxy waits for an answer"),
      idle("proxy-refresh-interval", "45", Uint, "",
           "said how long a proxy keeps its list of members"),
      idle("proxy-write-timeout", "45", Uint, "",
           "said how long a proxy waits until it has written"),
      idle("raft-read-timeout", "567", Time, "", "ended silent connections between members"),
      idle("raft-write-timeout", "567", Time, "", "ended stuck connections between members"),
      idle("socket-reuse-address", "567", Switch, "false",
           "listened at once on an address that was just given up; it is so here without the flag"),
      idle("socket-reuse-port", "567", Switch, "false",
           "let another process listen on the same port"),
      idle("unsafe-no-fsync", "4567", Switch, "false", "left out what makes writes durable"),
      idle("v2-deprecation", "567", Text, "", "said what is left of the store of etcd 2"),
  };
}

// Switches of all releases that etcd itself passes over.
constexpr std::string_view kIgnoredFlags =
    "cluster-active-size cluster-remove-delay cluster-sync-interval config force max-result-buffer "
    "max-retry-attempts peer-election-timeout peer-heartbeat-interval retry-interval snapshot "
    "test.coverprofile test.outputdir v vv";

// How 3.6.4 goes on behind "--FLAG is deprecated".
// from: etcd server/etcdmain/config.go (deprecatedFlags)
constexpr std::string_view kUsually =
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
  std::string_view lines;            // that know it so
  std::string_view deprecated = {};  // with a place for the new name; empty = nothing is said
};

constexpr std::string_view kExperimental = "experimental-";

constexpr auto kRenamed = std::to_array<Renamed>({
    {"backend-bbolt-freelist-type", "4"},
    {"bootstrap-defrag-threshold-megabytes", "56", kUsually},
    {"compact-hash-check-time", "56", kWithoutV},
    {"compaction-batch-limit", "456", kUsually},
    {"compaction-sleep-interval", "56", kWithoutDashes},
    {"corrupt-check-time", "456", kUsually},
    {"distributed-tracing-address", "56", kWithoutQuotes},
    {"distributed-tracing-instance-id", "56", kWithoutQuotes},
    {"distributed-tracing-sampling-rate", "56", kWithoutQuotes},
    {"distributed-tracing-service-name", "56", kWithoutQuotes},
    {"downgrade-check-time", "56", kUsually},
    {"enable-distributed-tracing", "56", kWithoutQuotes},
    {"memory-mlock", "56", kUsually},
    {"peer-skip-client-san-verification", "456"},
    {"snapshot-catchup-entries", "56", kUsually},
    {"warning-apply-duration", "456", kUsually},
    {"warning-unary-request-duration", "6"},
    {"watch-progress-notify-interval", "456", kUsually},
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
  std::vector<EtcdFlag> out = own_rows(to);
  for (const Renamed& renamed : kRenamed) {
    EtcdFlag row = *std::ranges::find(out, renamed.name, &EtcdFlag::name);
    row.name.insert(0, kExperimental);
    row.lines = renamed.lines;
    out.push_back(std::move(row));
  }
  for (const std::string_view name : words_in(kIgnoredFlags)) {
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
  return row.lines.find(server::to_text(version).back()) != std::string_view::npos;
}

std::string deprecation_of(std::string_view flag, server::Version version) {
  if (version == server::Version::V3_5 && std::ranges::count(words_in(kDeprecatedIn35), flag) > 0) {
    return text("--{} is deprecated in 3.5 and will be decommissioned in 3.6.", flag);
  }
  const bool is_37 = version == server::Version::V3_7;
  if (is_37 && flag == "max-snapshots") return std::string(kMaxSnapshotsIn37);
  if (version < server::Version::V3_6 || (is_37 && flag != "v2-deprecation")) return {};
  for (const auto& [name, words] : kDeprecated) {
    if (name == flag) return text("--{} is deprecated {}", flag, words);
  }
  const auto* renamed = std::ranges::find(kRenamed, successor_of(flag), &Renamed::name);
  if (renamed == kRenamed.end() || renamed->deprecated.empty()) return {};
  return text("--{} is deprecated {}", flag,
              text(fmt::runtime(renamed->deprecated), renamed->name));
}

std::string_view successor_of(std::string_view flag) {
  // It has no successor of its own name among those that etcd compares.
  if (!flag.starts_with(kExperimental) || flag == "experimental-warning-unary-request-duration") {
    return {};
  }
  const EtcdFlag* row = find_flag_row(flag.substr(kExperimental.size()));
  return row == nullptr ? std::string_view() : std::string_view(row->name);
}

}  // namespace orrery::etcd
