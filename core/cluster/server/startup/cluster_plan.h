// ClusterPlan is a member's startup configuration: the names, addresses and IDs of the cluster's initial members, and
// its own etcd release.
//   from: etcd server/etcdserver/api/membership/member.go (computeMemberID), cluster.go (genID)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/field_reflection.h"
#include "base/safety_rule_set.h"
#include "base/strong_types.h"
#include "base/text.h"
#include "compat/bug_switches.h"
#include "compat/version.h"

namespace orrery::server {

struct ClusterPlan {
  struct Peer {
    NodeId id;
    std::string name;
    std::string peer_url;    // one URL, or several separated by commas
    std::string client_url;  // in the same form

    std::vector<std::string> peer_urls() const { return split_list(peer_url); }
    std::vector<std::string> client_urls() const { return split_list(client_url); }

    ORRERY_FIELDS(id, name, peer_url, client_url);
    friend bool operator==(const Peer&, const Peer&) = default;
  };
  Version version = Version::V3_6;
  std::uint64_t cluster_id = 0;
  // The members by address number, starting with n1. It includes the members that were added before this one started.
  std::vector<Peer> peers;
  std::uint32_t initial_members = 0;  // how many of them bootstrapped the cluster
  std::string token;                  // the cluster token; empty = the default
  BugSet bugs;                        // the historical bugs that this member has
  std::vector<Peer> replaced;         // initial members whose address another member has taken
  std::optional<int> patch;           // the 4 of 3.6.4; absent if only the minor version was chosen
  std::string program = {};  // command line of an external node; empty for the built-in etcd
  SafetyRuleSet omitted_rules = {};  // the safety rules that are off on this member
  bool is_recovered = false;  // the cluster came from `snapshot restore` or --force-new-cluster

  Release release() const { return {.line = version, .patch = patch}; }
  // Returns the member's address number, such as 1 for n1, or 0 if it is not in the plan.
  std::uint32_t number_of(NodeId id) const;

  template <class F>
  void fields(F&& f) const {
    f("version", version), f("cluster_id", cluster_id), f("peers", peers);
    f("founders", initial_members);
    // These are visited only when set, so that older saved runs keep their digests.
    if (!token.empty()) f("token", token);
    if (!bugs.empty()) f("quirks", bugs);
    if (!replaced.empty()) f("replaced", replaced);
    if (patch) f("patch", *patch);
    if (!program.empty()) f("program", program);
    if (!omitted_rules.empty()) f("omitted_rules", omitted_rules);
    if (is_recovered) f("is_recovered", is_recovered);
  }
  friend bool operator==(const ClusterPlan&, const ClusterPlan&) = default;
};

// A member's name and URLs. Empty fields get the defaults (n1, http://127.0.0.1:2380, ...).
struct PeerPlace {
  std::string name;
  std::string peer_url;
  std::string client_url;

  ORRERY_FIELDS(name, peer_url, client_url);
  friend bool operator==(const PeerPlace&, const PeerPlace&) = default;
};

// Plans a new cluster, deriving the member and cluster IDs as etcd does. `places` overrides the names and URLs of the
// first members, and an empty token means etcd's default.
ClusterPlan plan_cluster(std::uint32_t members, Version version,
                         const std::vector<PeerPlace>& places = {}, const std::string& token = {});

}  // namespace orrery::server
