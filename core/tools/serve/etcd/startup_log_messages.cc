#include "serve/etcd/startup_log_messages.h"

#include <string>

#include "base/text.h"
#include "compat/release.h"
#include "platform/files.h"
#include "serve/etcd/options/etcd_urls.h"
#include "serve/etcd/serving/release_flag.h"

namespace orrery::etcd {

namespace {

using server::Version;

// "100ms", "1s", "1.5s": as Go prints a time.
std::string go_time(std::uint32_t millis) {
  if (millis < 1'000) return text("{}ms", millis);
  return text("{}s", static_cast<double>(millis) / 1'000);
}

// Formats an unquoted field: a number or a boolean.
std::string bare_field(std::string_view name, const auto& value) {
  return text(R"(,"{}":{})", name, value);
}

std::string list_field(std::string_view name, const std::string& list) {
  return bare_field(name, net::quoted_list(split_list(list), ","));
}

std::string gates_of(const EtcdOptions& options) {
  std::string out;
  for (const auto& [gate, is_on] : options.feature_gates) {
    out += text("{}{}={}", out.empty() ? "" : ",", gate, is_on);
  }
  return out;
}

std::string number_of(const EtcdOptions& options) {
  return server::release_of(requested_release(options.as)->release);
}

// from: etcd server/embed/etcd.go (print), as far as it means something here
std::string settings_of(const EtcdOptions& options, Version version) {
  const std::string folder = data_dir_of(options);
  const std::uint64_t default_count = version >= Version::V3_6 ? 10'000 : 100'000;
  const std::uint64_t count = options.snapshot_count;
  const std::int64_t quota = options.quota_backend_bytes;
  std::string out = log_field("etcd-version", number_of(options));
  out += bare_field("member-initialized", platform::folder_exists(folder + "/member"));
  out += log_field("name", options.name);
  out += log_field("data-dir", folder);
  out += log_field("wal-dir", options.wal_dir);
  out += log_field("member-dir", folder + "/member");
  out += bare_field("force-new-cluster", options.force_new_cluster);
  out += log_field("heartbeat-interval", go_time(options.heartbeat_interval));
  out += log_field("election-timeout", go_time(options.election_timeout));
  out += bare_field("snapshot-count", count == 0 ? default_count : count);
  out += bare_field("max-wals", options.max_wals);
  out += bare_field("max-snapshots", options.max_snapshots);
  out += bare_field("snapshot-catchup-entries", options.catch_up_entries);
  out += list_field("initial-advertise-peer-urls", options.initial_advertise_peer_urls);
  out += list_field("listen-peer-urls", options.listen_peer_urls);
  out += list_field("advertise-client-urls", options.advertise_client_urls);
  out += list_field("listen-client-urls", options.listen_client_urls);
  out += list_field("listen-metrics-urls", options.listen_metrics_urls);
  out += list_field("cors", options.cors);
  out += list_field("host-whitelist", options.host_whitelist);
  out += log_field("initial-cluster", options.initial_cluster);
  out += log_field("initial-cluster-state", options.initial_cluster_state);
  out += log_field("initial-cluster-token", options.initial_cluster_token);
  out +=
      bare_field("quota-backend-bytes", quota == 0 ? server::Settings().store.quota_bytes : quota);
  out += bare_field("max-request-bytes", options.max_request_bytes);
  out += bare_field("max-concurrent-streams", options.grpc.max_concurrent_streams);
  out += bare_field("pre-vote", options.pre_vote.value_or(version != Version::V3_4));
  out += bare_field("initial-corrupt-check", options.initial_corrupt_check);
  out += log_field("auto-compaction-mode", options.auto_compaction_mode);
  out += log_field("auto-compaction-retention", options.auto_compaction_retention);
  if (version < Version::V3_6) return out;
  out += log_field("feature-gates", gates_of(options));
  out += bare_field("max-learners", options.max_learners);
  out += log_field("v2-deprecation", "write-only");
  return out;
}

// Warns of plaintext URLs, for which the TLS flags have no effect. `whose` is "client" or "peer".
void say_ignored_certificates(const EtcdLog& log, const std::string& whose,
                              const std::string& listening, const net::TlsOptions& tls) {
  const auto urls = parse_urls(listening);
  if (!urls) return;
  const bool is_peers = whose == "peer";
  const std::string_view scheme = is_peers ? "HTTP" : "http or unix";
  for (const EtcdUrl& url : *urls) {
    if (url.is_secure()) continue;
    const std::string field = log_field(whose + "-url", url.original);
    if (!tls.empty()) {
      log.say(ZapLevel::Warn, "embed",
              text("The scheme of {} url {} is HTTP while peer key/cert files are presented. "
                   "Ignored {}key/cert files.",
                   whose, url.original, is_peers ? "peer " : ""),
              text("scheme is {} while key and cert files are present; ignoring key and cert files",
                   scheme),
              field);
    }
    if (tls.client_cert_auth) {
      log.say(
          ZapLevel::Warn, "embed",
          text("The scheme of {} url {} is HTTP while client cert auth ({}client-cert-auth) is "
               "enabled. Ignored client cert auth for this url.",
               whose, url.original, tls.flags),
          text("scheme is {} while {}client-cert-auth is enabled; ignoring client cert auth for "
               "this URL",
               scheme, tls.flags),
          field);
    }
  }
}

void say_published(const EtcdLog& log, const sim::World& world) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Member& member = world.member(no);
    const auto& self = member.plan().peers[no - 1];
    const std::string attributes =
        text("{{Name:{} ClientURLs:[{}]}}", self.name, joined(self.client_urls(), " "));
    const std::string cluster = text("{:x}", member.plan().cluster_id);
    log.say(ZapLevel::Info, "etcdserver", text("published {} to cluster {}", attributes, cluster),
            "published local member to cluster through raft",
            text(R"(,"local-member-id":"{:x}","local-member-attributes":"{}","cluster-id":"{}")",
                 self.id.value(), attributes, cluster));
  }
  const std::string& full = world.member(1).running().membership.version();
  const std::string version = full.substr(0, full.rfind('.'));
  log.say(ZapLevel::Info, "etcdserver/membership",
          text("set the initial cluster version to {}", version), "set initial cluster version",
          text(R"(,"cluster-version":"{}")", version));
  log.say(ZapLevel::Info, "etcdserver/api", text("enabled capabilities for version {}", version),
          "enabled capabilities for version", text(R"(,"cluster-version":"{}")", version));
}

std::string shown_address(const net::SocketAddress& address) {
  constexpr std::string_view kFile = "unix:";
  if (address.host.starts_with(kFile)) return address.host.substr(kFile.size());
  return text("{}:{}", address.host, address.port);
}

void say_serving(const EtcdLog& log, const net::SocketAddress& address, std::string_view traffic) {
  const std::string where = shown_address(address);
  const std::string fields = text(R"(,"traffic":"{}","address":"{}")", traffic, where);
  if (address.is_secure) {
    log.say(ZapLevel::Info, "embed", "serving client requests on " + where,
            "serving client traffic securely", fields);
  } else {
    log.say(ZapLevel::Info, "embed",
            text("serving insecure client requests on {}, this is strongly discouraged!", where),
            "serving client traffic insecurely; this is strongly discouraged!", fields);
  }
}

}  // namespace

void say_start(const EtcdLog& log, const EtcdFlags& flags, Version version) {
  const std::string number = number_of(flags.options());
  for (const std::string& flag : flags.strangers()) {
    log.say(ZapLevel::Warn, "orrery",
            text("{} is not a flag of etcd {}; Orrery accepts it only because no etcd release was "
                 "selected with --as",
                 flag, number),
            "this flag belongs to another etcd release; Orrery accepts it only because no release "
            "was selected with --as",
            text(R"(,"flag":"{}","etcd-version":"{}")", flag, number));
  }
  for (const std::string& warning : flags.deprecations()) {
    log.say(ZapLevel::Warn, "etcdmain", warning, warning, "");
  }
  for (const EtcdFlags::Idle& idle : flags.without_effect()) {
    log.say(ZapLevel::Warn, "orrery",
            text("{} has no effect in Orrery; in etcd it would have {}", idle.name, idle.would),
            "this flag has no effect in Orrery",
            text(R"(,"flag":"{}","it-would-have":{})", idle.name, quoted(idle.would)));
  }
  const EtcdOptions& options = flags.options();
  say_ignored_certificates(log, "peer", options.listen_peer_urls, options.peer_tls.own);
  say_ignored_certificates(log, "client", options.listen_client_urls, options.tls);
  log.say(ZapLevel::Info, "etcdmain", "etcd Version: " + number, "starting an etcd server",
          settings_of(options, version));
}

void say_ready(const EtcdLog& log, const net::LiveServer& api_server) {
  const sim::World& world = api_server.live().world();
  if (!api_server.lost_log().empty()) {
    log.say(ZapLevel::Warn, "orrery", api_server.lost_log(), api_server.lost_log(), "");
  }
  say_published(log, world);
  // A script that waits for this line may send requests at once.
  log.say(ZapLevel::Info, "embed", "ready to serve client requests",
          "ready to serve client requests", "");
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const net::MemberAddresses& addresses = api_server.addresses_of(no);
    for (const net::SocketAddress& metrics : addresses.metrics) {
      const std::string url =
          text("{}://{}", metrics.is_secure ? "https" : "http", shown_address(metrics));
      log.say(ZapLevel::Info, "embed", "listening for metrics on " + url, "serving metrics",
              text(R"(,"address":"{}")", url));
    }
    for (const net::SocketAddress& http : addresses.http) say_serving(log, http, "http");
    const std::string_view traffic = addresses.http.empty() ? "grpc+http" : "grpc";
    for (const net::SocketAddress& client : addresses.clients) say_serving(log, client, traffic);
  }
}

void say_undiscovered(const EtcdLog& log, const EtcdOptions& options, const std::string& why) {
  const std::string& token =
      options.discovery.empty() ? options.discovery_service.token : options.discovery;
  // The service's own message is between the parentheses.
  const std::size_t inner = why.find('(') + 1;
  const auto fields = [&](const std::string& error) {
    return log_field("discovery-token", token) + log_field("error", error);
  };
  const std::string cause = why.substr(inner, why.size() - 1 - inner);
  const auto advise = [&log](const std::string& plain, std::string_view message) {
    log.say(log.is_plain() ? ZapLevel::Info : ZapLevel::Warn, "etcdmain", plain, message, "");
  };
  const ZapLevel level = log.is_plain() ? ZapLevel::Error : ZapLevel::Warn;
  if (why.contains("found duplicate id")) {
    log.say(level, "etcdmain",
            text("member {} has previously registered with discovery service token ({}).",
                 quoted(options.name), token),
            "member has been registered with discovery service",
            log_field("name", options.name) + fields(cause));
    log.say(level, "etcdmain",
            text("But etcd could not find valid cluster configuration in the given data dir ({}).",
                 data_dir_of(options)),
            "but could not find valid cluster configuration",
            log_field("data-dir", data_dir_of(options)));
    advise("Please check the given data dir path if the previous bootstrap succeeded",
           "check data dir if previous bootstrap succeeded");
    return advise("or use a new discovery token if the previous bootstrap failed.",
                  "or use a new discovery token if previous bootstrap failed");
  }
  if (why.contains("found duplicate name")) {
    log.say(
        level, "etcdmain",
        text("member with duplicated name has registered with discovery service token({}).", token),
        "member with duplicated name has already been registered", fields(cause));
    advise("please check (cURL) the discovery token for more information.",
           "cURL the discovery token URL for details");
    return advise(
        "please do not reuse the discovery token and generate a new one to bootstrap the cluster.",
        "do not reuse discovery token; generate a new one to bootstrap a cluster");
  }
  log.say(level, "etcdmain", why, "failed to bootstrap; discovery token was already used",
          fields(why));
  if (log.is_plain()) {
    advise(text("discovery token {} was used, but failed to bootstrap the cluster.", token), "");
  }
  advise("please generate a new discovery token and try to bootstrap again.",
         "do not reuse discovery token; generate a new one to bootstrap a cluster");
}

}  // namespace orrery::etcd
