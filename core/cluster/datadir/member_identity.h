// Reads the member ID, cluster ID and member list from a data directory. The IDs come from the WAL metadata. The
// member list comes from the v2 store in the newest .snap file (3.4), followed by the configuration changes and
// published attributes in the log.
//   from: etcd server/etcdserver/api/membership (member.go computeMemberID, cluster.go genID)
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/blob.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "base/strong_types.h"
#include "disk/disk.h"
#include "proto/raftpb.h"
#include "proto/rpc/cluster_messages.h"

namespace orrery::datadir {

using MemberInfo = rpc::Member;

struct Identity {
  NodeId node;
  std::uint64_t cluster = 0;
  std::vector<MemberInfo> members;  // by id

  ORRERY_FIELDS(node, cluster, members);
  friend bool operator==(const Identity&, const Identity&) = default;
};

// Returns the ID of an initial member: the first 8 bytes of the SHA-1 of its sorted peer URLs and the cluster token.
NodeId member_id(std::vector<std::string> peer_urls, std::string_view token);
// Derives the cluster ID from the sorted member IDs, each as 8 big-endian bytes.
std::uint64_t cluster_id(std::vector<NodeId> members);
// As Go's encoding/json writes membership.Member and raftpb.ConfState.
std::string to_json(const MemberInfo& member);
std::string to_json(const raftpb::ConfState& state);
Result<MemberInfo> parse_member(BytesView json);
// Returns the entries that begin a new cluster's log: one ConfChangeAddNode of term 1 for each member, in the given
// order.
std::vector<raftpb::Entry> founding_entries(const std::vector<MemberInfo>& members);

// Reads which member and cluster a data directory belongs to. Fails, naming the file, if the WAL or its metadata is
// missing or a configuration change is unreadable.
Result<Identity> read_identity(const disk::Disk& disk);

}  // namespace orrery::datadir
