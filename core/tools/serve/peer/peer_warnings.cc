#include "serve/peer/peer_warnings.h"

#include "base/text.h"
#include "serve/api/go_formatting.h"
#include "serve/transport/http_reader.h"

namespace orrery::net {

namespace {

constexpr std::string_view kOtherCluster = "cluster ID mismatch";
constexpr std::string_view kOtherVersion = "incompatible version";

std::string local_member(NodeId self) {
  return log_field("local-member-id", id_text(self));
}

std::string prober_of(NodeId whom) {
  return log_field("round-tripper-name", "ROUND_TRIPPER_RAFT_MESSAGE") +
         log_field("remote-peer-id", id_text(whom));
}

// As Go writes a duration from a second on: "1h2m3.5s".
std::string go_duration(std::chrono::nanoseconds time) {
  const auto minutes = std::chrono::duration_cast<std::chrono::minutes>(time);
  const double rest = static_cast<double>((time - minutes).count()) / 1e9;
  const auto hours = minutes.count() / 60;
  const std::string before = hours > 0 ? text("{}h", hours) : "";
  if (minutes.count() == 0) return text("{}s", rest);
  return text("{}{}m{}s", before, minutes.count() % 60, rest);
}

// Returns the version in this HTTP header. Without the header, the peer is assumed to run 2.0.0, which predates it.
std::string version_in(const HttpHead& head, std::string_view name) {
  const std::string_view version = head.header(name);
  return std::string(version.empty() ? "2.0.0" : version);
}

}  // namespace

PeerWarning kept_out(std::string_view endpoint, const std::string& address,
                     const std::string& why) {
  return {.with = NodeId(0),
          .message = text("rejected connection on {} endpoint", endpoint),
          .fields = log_field("remote-addr", address) + log_field("server-name", "") +
                    log_field("error", why),
          .plain = text(R"(rejected connection from {} (error {}, ServerName ""))", quoted(address),
                        quoted(why)),
          // without the port, which changes on each attempt
          .about = address.substr(0, address.rfind(':')) + why,
          .is_plain_error = false,
          .package = "embed"};
}

PeerWarning turned_away(const PeerIdentity& self, const HttpHead& head, const std::string& why) {
  const std::string name(head.header("x-server-from"));
  const std::string version = version_in(head, "x-server-version");
  const std::string least = version_in(head, "x-min-cluster-version");
  const std::string cluster = id_text(self.cluster);
  const std::string both =
      local_member(self.id) + log_field("local-member-cluster-id", cluster) +
      log_field("local-member-server-version", self.release) +
      log_field("local-member-server-minimum-cluster-version", kOldestCluster) +
      log_field("remote-peer-server-name", name) +
      log_field("remote-peer-server-version", version) +
      log_field("remote-peer-server-minimum-cluster-version", least);
  const NodeId whom(read_id(name).value_or(0));
  if (why == kOtherCluster) {
    const std::string theirs(head.header("x-etcd-cluster-id"));
    return {.with = whom,
            .message = "request cluster ID mismatch",
            .fields = both + log_field("remote-peer-cluster-id", theirs),
            .plain = text("request cluster ID mismatch (got {} want {})", theirs, cluster)};
  }
  const std::string error =
      text("{} version is too low: remote[{}]={}, local={}",
           is_older(version, kOldestCluster) ? "remote" : "local", name, version, self.release);
  return {.with = whom,
          .message = "failed version compatibility check",
          .fields = both + log_field("error", error),
          .plain = text("request version incompatibility ({})", error)};
}

PeerWarning not_understood(const PeerIdentity& self, NodeId whom, const std::string& why) {
  return {.with = whom,
          .message = "failed to unmarshal Raft message",
          .fields = local_member(self.id) + log_field("error", why),
          .plain = text("failed to unmarshal raft message ({})", why)};
}

PeerWarning meant_for_another(const PeerIdentity& self, NodeId whom, NodeId other) {
  return {.with = whom,
          .message = "rejected Raft message to mismatch member",
          .fields = local_member(self.id) + log_field("mismatch-member-id", id_text(other)),
          .plain = text("reject message to mismatch member {}", id_text(other)),
          .is_plain_error = false};
}

PeerWarning unknown_caller(const PeerIdentity& self, NodeId whom) {
  const std::string cluster = id_text(self.cluster);
  return {.with = whom,
          .message = "failed to find remote peer in cluster",
          .fields =
              local_member(self.id) + log_field("remote-peer-id-stream-handler", id_text(self.id)) +
              log_field("remote-peer-id-from", id_text(whom)) + log_field("cluster-id", cluster),
          .plain = text("failed to find member {} in cluster {}", id_text(whom), cluster)};
}

PeerWarning unreached(NodeId whom, const std::string& why) {
  return {.with = whom,
          .message = "prober detected unhealthy status",
          .fields = prober_of(whom) + log_field("error", why),
          .plain = text("health check for peer {} could not connect: {}", id_text(whom), why),
          .about = why,
          .is_plain_error = false};
}

PeerWarning clock_behind(NodeId whom, std::chrono::nanoseconds ahead) {
  const std::string drift = go_duration(ahead);
  return {.with = whom,
          .message = "prober found high clock drift",
          .fields = prober_of(whom) + log_field("clock-drift", drift),
          .plain = text("the clock difference against peer {} is too high [{} > 1s]", id_text(whom),
                        drift),
          .is_plain_error = false};
}

std::vector<PeerWarning> refused_dial(const PeerIdentity& self, const Refusal& refusal) {
  const std::string whom = id_text(refusal.whom);
  const std::string here = local_member(self.id);
  const std::string cluster = id_text(self.cluster);
  if (refusal.why == kOtherCluster) {
    return {{.with = refusal.whom,
             .message = "request sent was ignored by remote peer due to cluster ID mismatch",
             .fields = log_field("remote-peer-id", whom) +
                       log_field("remote-peer-cluster-id", refusal.cluster) + here +
                       log_field("local-member-cluster-id", cluster) +
                       log_field("error", refusal.why),
             .plain = text("request sent was ignored (cluster ID mismatch: peer[{}]={}, local={})",
                           whom, refusal.cluster, cluster)}};
  }
  if (refusal.why != kOtherVersion) return {};
  return {
      {.with = refusal.whom,
       .message = "request sent was ignored by remote peer due to server version incompatibility",
       .fields = here + log_field("remote-peer-id", whom) + log_field("error", refusal.why),
       .plain = text("request sent was ignored by peer {} (server version incompatible)", whom)}};
}

std::vector<PeerWarning> refused_post(const PeerIdentity& self, const Refusal& refusal) {
  const std::string whom = id_text(refusal.whom);
  const std::string cluster = id_text(self.cluster);
  if (refusal.why == kOtherCluster) {
    return {
        {.with = refusal.whom,
         .message = "request sent was ignored due to cluster ID mismatch",
         .fields = log_field("remote-peer-id", whom) +
                   log_field("remote-peer-cluster-id", refusal.cluster) +
                   log_field("local-member-cluster-id", cluster),
         .plain = text("request sent was ignored (cluster ID mismatch: remote[{}]={}, local={})",
                       whom, refusal.cluster, cluster),
         .is_error = true}};
  }
  if (refusal.why != kOtherVersion) return {};
  return {{.with = refusal.whom,
           .message = "request sent was ignored by peer",
           .fields = log_field("remote-peer-id", whom),
           .plain = text("request sent was ignored by peer {} (server version incompatible)", whom),
           .is_error = true}};
}

std::vector<PeerWarning> lost_stream(const PeerIdentity& self, NodeId whom, StreamKind kind,
                                     const std::string& why) {
  const std::string_view name = kind == StreamKind::Appends ? "stream MsgApp v2" : "stream Message";
  const std::string id = id_text(whom);
  std::vector<PeerWarning> out{
      {.with = whom,
       .message = "lost TCP streaming connection with remote peer",
       .fields = log_field("stream-reader-type", name) + local_member(self.id) +
                 log_field("remote-peer-id", id) + log_field("error", why),
       .plain = text("lost the TCP streaming connection with peer {} ({} reader)", id, name),
       .about = std::string(name),
       .is_plain_error = false}};
  // A peer that closed the connection cleanly may reconnect at once.
  if (why == "EOF") return out;
  const std::string error = text("failed to read {} on {} ({})", id, name, why);
  out.push_back({.with = whom,
                 .message = "peer became inactive (message send to peer failed)",
                 .fields = log_field("peer-id", id) + log_field("error", error),
                 .plain = error});
  return out;
}

PeerWarning unpublished(NodeId self, const std::string& name, const std::vector<std::string>& urls,
                        std::chrono::seconds time_limit) {
  return {.with = self,
          .message = "failed to publish local member to cluster through raft",
          .fields = local_member(self) +
                    log_field("local-member-attributes",
                              text("{{Name:{} ClientURLs:[{}]}}", name, joined(urls, " "))) +
                    log_field("publish-timeout", text("{}s", time_limit.count())) +
                    log_field("error", "context deadline exceeded"),
          .plain = "publish error: etcdserver: request timed out",
          .package = "etcdserver"};
}

}  // namespace orrery::net
