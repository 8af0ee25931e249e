// Identity: whose data directory it is: member, cluster, and the members its log knows.
//   used by: restore.h, sim (load), cli    uses: wal, disk, entry_payload.h, v2_store.h
//   ideas:   the WAL's metadata name member and cluster; who else there is follows from the newest .snap of a 3.4
//            member (the v2 store inside), and the conf changes and what members publish in the log, in their order.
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

// The first 8 bytes of SHA-1 over the sorted peer URLs and the token: what a member made with its cluster is called.
NodeId member_id(std::vector<std::string> peer_urls, std::string_view token);
// Likewise over the members' ids, sorted, 8 bytes each, big endian.
std::uint64_t cluster_id(std::vector<NodeId> members);
// As Go's encoding/json writes membership.Member and raftpb.ConfState.
std::string to_json(const MemberInfo& member);
std::string to_json(const raftpb::ConfState& state);
Result<MemberInfo> parse_member(BytesView json);
// What every log of a new cluster begins with: a ConfChangeAddNode for each member, in this order, of term 1.
std::vector<raftpb::Entry> founding_entries(const std::vector<MemberInfo>& members);

// Errors: no log, a log without metadata, an unreadable conf change; each with the file.
Result<Identity> read_identity(const disk::Disk& disk);

}  // namespace orrery::datadir
