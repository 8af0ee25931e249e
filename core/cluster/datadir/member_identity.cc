#include "datadir/member_identity.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "base/big_endian.h"
#include "base/hashes/sha.h"
#include "base/json.h"
#include "base/json_string.h"
#include "base/text.h"
#include "datadir/entry_payload.h"
#include "datadir/former_members.h"
#include "datadir/paths.h"
#include "datadir/v2_store.h"
#include "proto/codec.h"
#include "proto/raftpb.h"
#include "proto/walpb.h"
#include "wal/log_reader.h"
#include "wal/snap.h"

namespace orrery::datadir {
namespace {

using Members = std::map<NodeId, MemberInfo>;

// The change's context is JSON with id, peerURLs, name, clientURLs and isLearner. For a known member it has only what
// changed: the ID for a promotion, or the URLs for an update.
Result<void> apply_change(Members& members, Members& former, const raftpb::ConfChange& change) {
  if (change.type == raftpb::ConfChangeType::RemoveNode) {
    former.insert(members.extract(change.node_id));
    return {};
  }
  auto parsed = parse_member(change.context);
  if (!parsed) return fail(parsed.error());
  const auto [at, is_new] = members.try_emplace(change.node_id, *parsed);
  MemberInfo& member = at->second;
  member.id = change.node_id;
  if (is_new) return {};
  if (!parsed->name.empty()) member.name = std::move(parsed->name);
  if (!parsed->peer_urls.empty()) member.peer_urls = std::move(parsed->peer_urls);
  if (!parsed->client_urls.empty()) member.client_urls = std::move(parsed->client_urls);
  if (change.type != raftpb::ConfChangeType::UpdateNode) member.is_learner = parsed->is_learner;
  return {};
}

// Reads the attributes that a 3.4 member publishes. Other requests, readable or not, do not affect membership.
void follow_request(Members& members, BytesView payload) {
  const auto request = decode_payload(payload);
  if (!request) return;
  const auto* attr_request =
      get_if<rpc::ClusterMemberAttrSetRequest>(get_if<rpc::ClusterRequest>(&request->request));
  const auto member =
      attr_request != nullptr ? members.find(attr_request->member_id) : members.end();
  if (member == members.end()) return;
  member->second.name = attr_request->attributes.name;
  member->second.client_urls = attr_request->attributes.client_urls;
}

Result<void> read_record(const walpb::Record& record, Identity& out, Members& members,
                         Members& former) {
  if (record.type == walpb::RecordType::Metadata) {
    const auto metadata = walpb::decode<walpb::Metadata>(record.data);
    if (!metadata) return fail(metadata.error());
    out.node = metadata->node_id;
    out.cluster = metadata->cluster_id;
  }
  if (record.type != walpb::RecordType::Entry) return {};
  const auto entry = raftpb::decode<raftpb::Entry>(record.data);
  if (!entry) return fail(entry.error());
  if (entry->type == raftpb::EntryType::Normal) follow_request(members, entry->data);
  if (entry->type != raftpb::EntryType::ConfChange) return {};
  const auto change = raftpb::decode<raftpb::ConfChange>(entry->data);
  if (!change) return fail(change.error());
  return apply_change(members, former, *change);
}

// Reads the members from the newest .snap file that holds a v2 store. Returns none if there is no such file.
Members members_of_snap(const disk::Disk& disk) {
  Members out;
  for (const std::string& name : wal::snaps_newest_first(disk, kSnapDir)) {
    const auto snapshot = wal::read_snap(disk, kSnapDir, name);
    const auto members = snapshot ? read_v2_members(snapshot->data) : fail(snapshot.error());
    if (!members) continue;
    for (const MemberInfo& member : *members) out[member.id] = member;
    break;
  }
  return out;
}

// Go writes a nil slice as null.
std::vector<std::string> strings(const Json& value, const char* name) {
  const Json* const found = json_member(value, name);
  const bool is_none = found == nullptr || found->is_null();
  return is_none ? std::vector<std::string>() : found->get<std::vector<std::string>>();
}

std::string json_ids(const std::vector<NodeId>& ids) {
  std::string out;
  for (const NodeId id : ids) out += text("{}{}", out.empty() ? "" : ",", id.value());
  return "[" + out + "]";
}

Result<Identity> follow_membership(const disk::Disk& disk, Members& former) {
  Identity out;
  bool has_metadata = false;
  Members members = members_of_snap(disk);
  for (wal::LogReader log(disk, kWalDir); log.next_segment();) {
    while (const wal::Located* const at = log.next()) {
      has_metadata = has_metadata || at->record.type == walpb::RecordType::Metadata;
      const auto read = read_record(at->record, out, members, former);
      if (!read) {
        return fail(read.error().code, text("cannot read the WAL record in {} at offset {}: {}",
                                            log.path(), at->offset, read.error().detail));
      }
    }
  }
  if (!has_metadata) {
    return fail(Errc::InvalidArgument,
                "member/wal has no WAL metadata record, so the member and cluster IDs are unknown");
  }
  for (auto& [id, member] : members) out.members.push_back(std::move(member));
  return out;
}

}  // namespace

NodeId member_id(std::vector<std::string> peer_urls, std::string_view token) {
  std::ranges::sort(peer_urls);
  return NodeId(sha1_id(joined(peer_urls, "").append(token)));
}

std::uint64_t cluster_id(std::vector<NodeId> members) {
  std::ranges::sort(members);
  Bytes all;
  for (const NodeId member : members) all += big_endian(member.value());
  return sha1_id(all);
}

std::string to_json(const MemberInfo& member) {
  constexpr JsonEscapes kGo = JsonEscapes::Go;
  std::string out =
      text(R"({{"id":{},"peerURLs":{})", member.id.value(), json_list(member.peer_urls, kGo));
  if (member.is_learner) out += ",\"isLearner\":true";
  if (!member.name.empty()) out += ",\"name\":" + json_string(member.name, kGo);
  if (!member.client_urls.empty()) out += ",\"clientURLs\":" + json_list(member.client_urls, kGo);
  return out + "}";
}

std::string to_json(const raftpb::ConfState& state) {
  std::string out = "{\"voters\":" + json_ids(state.voters);
  if (!state.learners.empty()) out += ",\"learners\":" + json_ids(state.learners);
  if (!state.voters_outgoing.empty()) {
    out += ",\"voters_outgoing\":" + json_ids(state.voters_outgoing);
  }
  if (!state.learners_next.empty()) out += ",\"learners_next\":" + json_ids(state.learners_next);
  return out + (state.auto_leave ? ",\"auto_leave\":true}" : ",\"auto_leave\":false}");
}

std::vector<raftpb::Entry> founding_entries(const std::vector<MemberInfo>& members) {
  std::vector<raftpb::Entry> out;
  for (const MemberInfo& member : members) {
    raftpb::ConfChange change;
    change.node_id = member.id;
    change.context = Blob(to_json(member));
    out.push_back({.type = raftpb::EntryType::ConfChange,
                   .term = Term(1),
                   .index = Index(out.size() + 1),
                   .data = Blob(raftpb::encode(change))});
  }
  return out;
}

Result<MemberInfo> parse_member(BytesView bytes) {
  const auto value = parse_json(bytes);
  if (!value.is_object()) {
    return fail(Errc::Corrupt,
                "expected a JSON object that describes a member, found " + quoted(bytes));
  }
  try {
    return MemberInfo{.id = NodeId(value.value("id", std::uint64_t{0})),
                      .name = value.value("name", std::string()),
                      .peer_urls = strings(value, "peerURLs"),
                      .client_urls = strings(value, "clientURLs"),
                      .is_learner = value.value("isLearner", false)};
  } catch (const Json::exception& error) {
    return fail(Errc::Corrupt,
                text("cannot read the JSON that describes a member: {}", error.what()));
  }
}

Result<Identity> read_identity(const disk::Disk& disk) {
  Members former;
  return follow_membership(disk, former);
}

std::vector<MemberInfo> former_members(const disk::Disk& disk) {
  Members former;
  (void)follow_membership(disk, former);
  std::vector<MemberInfo> out;
  out.reserve(former.size());
  for (auto& [id, member] : former) out.push_back(std::move(member));
  return out;
}

}  // namespace orrery::datadir
