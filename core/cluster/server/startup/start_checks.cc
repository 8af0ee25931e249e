#include "server/startup/start_checks.h"

#include <algorithm>
#include <string>

#include "base/text.h"
#include "compat/legacy/old_behavior.h"
#include "server/membership/peer_urls.h"

namespace orrery::server {
namespace {

// A member cannot apply the entries of a newer cluster. During a downgrade, only the target version may join, and only
// until the cluster version has been lowered.
// from: etcd server/etcdserver/cluster_util.go (allowedVersionRange)
bool is_compatible(const Context& context, const Membership& cluster) {
  const auto [major, minor] = context.behavior().version_numbers;
  if (context.release_does(Change::DowngradeExists) && cluster.downgrade().enabled) {
    return version_numbers(cluster.version()) == std::pair(major, minor + 1);
  }
  return version_numbers(cluster.version()) <= std::pair(major, minor);
}

// differs: etcd does not start with a flag that its release lacks, such as --max-learners in 3.5. A script may give any
//          flag to any simulated member.
void check_learners(const Context& context, const Membership& cluster) {
  if (!context.release_does(Change::StartChecksLearners)) return;
  const std::size_t learners = cluster.members().size() - cluster.voters();
  if (learners > context.settings().members.max_learners)
    context.panic("membership: too many learner members in cluster", StopReason::TooManyLearners);
}

// from: etcd server/etcdserver/version/downgrade.go (MustDetectDowngrade)
void refuse_older_binary(const Context& context) {
  const Membership& members = context.memory.membership;
  const std::string own = cluster_version_of(context.member.plan().version);
  if (members.version().empty() || !is_older(own, members.version())) return;
  if (members.downgrade().enabled && members.downgrade().target_version == own) return;
  std::string_view problem = "invalid downgrade";
  if (!context.release_does(Change::DowngradeExists)) problem = "cluster cannot be downgraded";
  context.panic(text("{}; server version is lower than determined cluster version", problem),
                StopReason::OlderBinary);
}

}  // namespace

void check_may_join(const Context& context, const std::optional<Membership>& cluster) {
  if (!context.has_correction(Correction::JoinChecksCluster)) return;
  if (!cluster) {
    context.panic(
        "cannot fetch cluster info from peer urls: could not retrieve cluster information from the "
        "given URLs",
        StopReason::NoPeerAnswers);
  }
  if (cluster->find(context.member.id()) == nullptr)
    context.panic("error validating peerURLs: member count is unequal", StopReason::NotListed);
  if (!is_compatible(context, *cluster))
    context.panic("incompatible with current running cluster", StopReason::Incompatible);
  check_learners(context, *cluster);
}

void check_may_restart(const Context& context) {
  refuse_older_binary(context);
  check_learners(context, context.memory.membership);
}

bool can_dial(const std::vector<std::string>& peer_urls) {
  return parse_peer_urls(peer_urls, true).has_value();
}

// etcd accepts any text in a member update, and then every other member panics at each start (etcd #9173).
// differs: if a member has an invalid peer URL, `orrery etcd` panics like etcd, but simulated members run, because they
//          dial no URLs.
// from: etcd server/etcdserver/api/rafthttp/transport.go (AddPeer, UpdatePeer)
void check_peer_urls(const Context& context, const rpc::Member& peer) {
  if (!context.settings().members.others_outside || peer.id == context.member.id()) return;
  // An earlier Orrery may have stored a URL that etcd refuses, and its data directory must still open.
  if (can_dial(peer.peer_urls) || old_peer_urls(peer.peer_urls)) return;
  context.panic(
      text("failed NewURLs: member {:x} has the peer URL {}, which is not of the form "
           "http://HOST:PORT",
           peer.id.value(), quoted(joined(peer.peer_urls, ","))));
}

}  // namespace orrery::server
