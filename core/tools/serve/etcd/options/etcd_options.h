// EtcdOptions holds the parsed values of etcd's command-line flags.
//   from: etcd server/embed/config.go (Config)
//   in: etcd_flags.cc
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "base/result.h"
#include "base/strong_types.h"
#include "serve/etcd/serving/grpc_flags.h"
#include "serve/tls/peer_tls.h"
#include "server/startup/server_flags.h"

namespace orrery::etcd {

inline constexpr const char* kDefaultInitialCluster = "default=http://localhost:2380";

// The etcd in which a new cluster's members find each other.
struct DiscoveryOptions {
  std::string endpoints;
  std::string token;
  std::string trusted_ca_file;
  std::string cert_file;
  std::string key_file;
  std::string user;  // "name" or "name:password"
  std::string password;
  bool is_plain = true;       // no TLS, unless a certificate file is given
  bool believes_all = false;  // skip certificate verification
  Nanos dial_timeout = seconds(2);
  Nanos request_timeout = seconds(5);
};

struct EtcdOptions : server::ServerOptions {
  // -- Orrery's own flags
  std::string as;
  bool has_bugs = false;  // the release was named with --preset
  std::uint32_t members = 1;
  bool listen_any = false;
  bool console = false;
  std::string record;  // ORRERY_RECORD: a file for the run; empty = none
  // -- etcd's
  std::string name = "default";
  std::string data_dir;  // empty = NAME.etcd
  std::string wal_dir;   // empty = inside the data directory
  std::string listen_client_urls = "http://localhost:2379";
  std::string advertise_client_urls = "http://localhost:2379";
  std::string listen_peer_urls = "http://localhost:2380";
  std::string initial_advertise_peer_urls = "http://localhost:2380";
  std::string listen_metrics_urls;
  std::string listen_client_http_urls;
  std::string initial_cluster = kDefaultInitialCluster;
  std::string initial_cluster_token = "etcd-cluster";
  std::string initial_cluster_state = "new";
  std::string discovery;        // the URL of a discovery service
  std::string discovery_proxy;  // the proxy for discovery; empty = none
  DiscoveryOptions discovery_service;
  bool force_new_cluster = false;
  std::string auth_token = "simple";
  std::map<std::string, bool> feature_gates;     // those that were set
  Nanos warning_unary_request_duration;          // 0 = the release's default
  std::uint64_t bootstrap_defrag_megabytes = 0;  // 0 = never
  GrpcFlags grpc;
  net::TlsOptions tls;
  bool auto_tls = false;                        // generate a certificate if none is given
  std::uint32_t self_signed_cert_validity = 1;  // units: years
  net::PeerTlsOptions peer_tls;
  bool peer_auto_tls = false;  // the same for peer connections
  // For HTTP without TLS: the hosts that requests may name, and the origins that may read the responses.
  std::string host_whitelist = "*";
  std::string cors = "*";
  bool enable_grpc_gateway = true;
  std::string metrics = "basic";
  std::string logger;  // "capnslog" or "zap"; empty = the release's
  std::string log_level = "info";
  std::string log_outputs = "default";
  std::string log_output;                   // the deprecated --log-output of 3.4
  std::string log_format = "json";          // or "console"
  bool debug = false;                       // the deprecated --debug of 3.4
  std::map<std::string, std::string> idle;  // the values of flags that have no effect
  // -- unsupported, and refused unless they have their default value
  std::string proxy = "off";
  std::string discovery_srv;
  std::string discovery_fallback;
};

// Returns an error that etcd also gives, with etcd's message.
inline std::unexpected<Error> etcd_says(std::string message) {
  return fail(Errc::Unmapped, std::move(message));
}

// Returns the value given to a flag that has no effect, or an empty string.
std::string given_to(const std::string& flag, const EtcdOptions& options);
std::string data_dir_of(const EtcdOptions& options);
// Returns an --initial-cluster value that lists only this member.
std::string cluster_of_one(const EtcdOptions& options);

}  // namespace orrery::etcd
