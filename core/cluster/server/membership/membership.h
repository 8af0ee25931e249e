// Membership holds the cluster's members according to the applied part of the log. Raft's configuration knows only
// ids; names and URLs are kept here. A removed id is never reused.
//   in: membership.cc, cluster_plan.cc (member_id and the URLs)
//   invariant: no id is both a member and removed; no two members share a peer URL.
//   from: etcd server/etcdserver/api/membership/cluster.go, member.go
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/condition_trace.h"
#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "proto/raftpb.h"
#include "proto/rpc/cluster_messages.h"
#include "proto/rpc/maintenance_messages.h"

namespace orrery::server {

class Member;
struct Context;

class Membership {
 public:
  const OrderedMap<NodeId, rpc::Member>& members() const { return members_; }
  const OrderedMap<NodeId, bool>& removed() const { return removed_; }
  const rpc::Member* find(NodeId id) const { return members_.find(id); }
  // Returns the members, sorted by ID as etcd lists them.
  std::vector<rpc::Member> list() const;
  std::size_t voters() const;
  bool is_learner(NodeId id) const;

  // Checks that the change may be applied. Fails with MemberNotFound (also for a removed ID), MemberExists,
  // PeerUrlExists, MemberNotLearner or TooManyLearners.
  Result<void> validate(const raftpb::ConfChange& change, std::uint64_t max_learners) const;
  // requires: validate(change)
  void apply(const raftpb::ConfChange& change);
  // These two take a record of the bucket `members` or `members_removed`.
  void restore_member(const rpc::Member& member) { members_.put(member.id, member); }
  void restore_removed(NodeId id) { removed_.put(id, true); }
  // The cluster version that the leader has chosen, such as "3.6.0"; empty until then.
  const std::string& version() const { return version_; }
  void set_version(std::string version) { version_ = std::move(version); }
  // Says whether a downgrade is in progress, and to which version (from 3.5 on).
  const rpc::DowngradeInfo& downgrade() const { return downgrade_; }
  void set_downgrade(rpc::DowngradeInfo info) { downgrade_ = std::move(info); }
  // Sets the name and client URLs that a member has published.
  void set_attributes(NodeId id, const rpc::MemberAttributes& attributes);

  // Checks that enough members have started to keep a quorum with one more voter. Errors: NotEnoughStarted.
  Result<void> ready_to_add_voter() const;
  Result<void> ready_to_remove(NodeId id) const;
  Result<void> ready_to_promote(NodeId id) const;

  ORRERY_FIELDS(members_, removed_, version_, downgrade_);
  friend bool operator==(const Membership&, const Membership&) = default;

 private:
  OrderedMap<NodeId, rpc::Member> members_;
  OrderedMap<NodeId, bool> removed_;
  std::string version_;
  rpc::DowngradeInfo downgrade_;
};

// The context of a configuration change, which etcd encodes as JSON: the member, and whether it is promoted.
struct ChangeContext {
  rpc::Member member;
  bool is_promote = false;
};
std::string to_json(const ChangeContext& context);
// Errors: Corrupt.
Result<ChangeContext> parse_change_context(std::string_view json);

// The keys of the bucket `cluster`. A downgrade's value is {"target-version":"3.5.0","enabled":true}.
inline constexpr std::string_view kClusterVersionKey = "clusterVersion";
inline constexpr std::string_view kDowngradeKey = "downgrade";
std::string to_json(const rpc::DowngradeInfo& info);
rpc::DowngradeInfo parse_downgrade(std::string_view json);

// Parses the key of a member's record, which is its ID in hexadecimal.
std::optional<NodeId> id_of_member_key(std::string_view key);
// Derives a member ID as etcd does, from the sorted peer URLs, the cluster token and, for a member that is added later,
// the time in seconds.
NodeId member_id(std::vector<std::string> peer_urls, std::int64_t added_at,
                 const std::string& token = {});
// Returns 3 for the peer URL of n3, or 0 if the URL is no member's.
std::uint32_t number_of_url(std::string_view peer_url);
std::string peer_url_of(std::uint32_t no);
std::string client_url_of(std::uint32_t no);

// Writes a member's current record, or records that it was removed.
void write_member_record(Context& context, NodeId id);
// Returns a member's address number (2 for n2), or 0 if it is unknown. The plan takes precedence over the member list
// and over the sender's own messages, so connections survive a change of URLs, as etcd's streams do.
std::uint32_t number_of(const Member& member, NodeId id);
// Assigns a number to each cluster member that runs in another process.
void meet_members(Context& context);

}  // namespace orrery::server
