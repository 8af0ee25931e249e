#include "datadir/v2_store.h"

#include "base/json.h"
#include "base/strings/split.h"
#include "base/text.h"

namespace orrery::datadir {
namespace {

// Encodes a node of the v2 store. `children` is a JSON object that maps names to nodes.
std::string v2_node(std::string_view path, std::uint64_t index, const std::string& value,
                    std::string_view children = "null") {
  return text(R"({{"Path":"{0}","CreatedIndex":{1},"ModifiedIndex":{1},)"
              R"("ExpireTime":"0001-01-01T00:00:00Z","Value":{2},"Children":{3}}})",
              path, index, json_text(value), children);
}

std::string in_braces(const std::vector<std::string>& members) {
  return '{' + joined(members, ",") + '}';
}

std::string member_node(const MemberInfo& member, std::uint64_t& index) {
  const std::string path = text("/0/members/{:x}", member.id.value());
  const std::uint64_t own_index = ++index;
  std::vector<std::string> children;
  const auto adopt = [&](std::string_view name, const std::string& value) {
    children.push_back(
        text(R"("{}":{})", name, v2_node(text("{}/{}", path, name), ++index, value)));
  };
  if (!member.name.empty())
    adopt("attributes", encode_attributes({member.name, member.client_urls}));
  adopt("raftAttributes", text(R"({{"peerURLs":{}{}}})", json_text(member.peer_urls),
                               member.is_learner ? R"(,"isLearner":true)" : ""));
  return text(R"("{:x}":{})", member.id.value(), v2_node(path, own_index, "", in_braces(children)));
}

std::string removed_members_node(const std::vector<NodeId>& removed, std::uint64_t& index) {
  std::vector<std::string> children;
  for (const NodeId id : removed) {
    const std::string path = text("/0/removed_members/{:x}", id.value());
    children.push_back(text(R"("{:x}":{})", id.value(), v2_node(path, ++index, "")));
  }
  return R"("removed_members":)" + v2_node("/0/removed_members", 0, "", in_braces(children));
}

// Returns the nodes under /0. Throws if there are none.
const Json& cluster_nodes(const Json& store) {
  return store.at("Root").at("Children").at("0").at("Children");
}

// The value of a node's child; empty when it has none.
std::string value_of(const Json& parent, const char* name) {
  const auto child = parent["Children"].find(name);
  return child == parent["Children"].end() ? "" : child->value("Value", std::string());
}

Result<NodeId> read_member_id(const std::string& hex_id) {
  const auto id = whole_number(hex_id, 16);
  if (!id) {
    return fail(Errc::Corrupt,
                text("the v2 store has the invalid member ID {}; expected a hexadecimal number",
                     orrery::quoted(hex_id)));
  }
  return NodeId(*id);
}

Result<MemberInfo> read_member(const std::string& hex_id, const Json& parent) {
  const auto id = read_member_id(hex_id);
  if (!id) return fail(id.error());
  MemberInfo out{.id = *id, .name = {}, .peer_urls = {}, .client_urls = {}};
  const auto raft = parse_json(value_of(parent, "raftAttributes"));
  if (raft.is_object()) {
    out.peer_urls = raft.value("peerURLs", std::vector<std::string>());
    out.is_learner = raft.value("isLearner", false);
  }
  const auto attributes = decode_attributes(value_of(parent, "attributes"));
  if (attributes) {
    out.name = attributes->name;
    out.client_urls = attributes->client_urls;
  }
  return out;
}

}  // namespace

std::string encode_v2_store(const std::vector<MemberInfo>& members, std::string_view version,
                            const std::vector<NodeId>& removed) {
  std::uint64_t index = 0;
  std::vector<std::string> list;
  list.reserve(members.size());
  for (const MemberInfo& member : members) list.push_back(member_node(member, index));
  std::vector<std::string> cluster{
      R"("members":)" + v2_node("/0/members", 0, "", list.empty() ? "null" : in_braces(list))};
  if (!removed.empty()) cluster.push_back(removed_members_node(removed, index));
  if (!version.empty())
    cluster.push_back(R"("version":)" + v2_node("/0/version", ++index, std::string(version)));
  const std::string folders = text(R"({{"0":{},"1":{}}})", v2_node("/0", 0, "", in_braces(cluster)),
                                   v2_node("/1", 0, "", "{}"));
  return text(R"({{"Root":{},"CurrentIndex":{},"CurrentVersion":2}})", v2_node("/", 0, "", folders),
              index);
}

std::string encode_attributes(const rpc::MemberAttributes& attributes) {
  std::vector<std::string> out;
  if (!attributes.name.empty()) out.push_back(R"("name":)" + json_text(attributes.name));
  if (!attributes.client_urls.empty())
    out.push_back(R"("clientURLs":)" + json_text(attributes.client_urls));
  return in_braces(out);
}

Result<rpc::MemberAttributes> decode_attributes(std::string_view json) {
  const auto in = parse_json(json);
  if (!in.is_object()) {
    return fail(Errc::Corrupt,
                "the attributes of a member (its name and client URLs) are corrupt: expected a "
                "JSON object");
  }
  try {
    return rpc::MemberAttributes{in.value("name", std::string()),
                                 in.value("clientURLs", std::vector<std::string>())};
  } catch (const Json::exception& error) {
    return fail(Errc::Corrupt,
                text("cannot read the attributes of a member (its name and client URLs): {}",
                     error.what()));
  }
}

Result<std::vector<MemberInfo>> read_v2_members(BytesView bytes) {
  const Json store = parse_json(bytes);
  try {
    std::vector<MemberInfo> out;
    if (!store.is_object()) {
      return fail(Errc::Corrupt,
                  "the v2 store in the Raft snapshot is corrupt: expected a JSON object");
    }
    const Json& members = cluster_nodes(store).at("members").at("Children");
    if (members.is_null()) return out;
    for (const auto& [hex_id, parent] : members.items()) {
      if (!parent.at("Children").is_object()) continue;
      auto member = read_member(hex_id, parent);
      if (!member) return fail(member.error());
      out.push_back(std::move(*member));
    }
    return out;
  } catch (const Json::exception& error) {
    return fail(Errc::Corrupt, text("cannot read the members from the v2 store: {}", error.what()));
  }
}

Result<std::vector<NodeId>> read_v2_removed_ids(BytesView json) {
  const Json store = parse_json(json);
  try {
    std::vector<NodeId> out;
    const Json* removed = json_member(cluster_nodes(store), "removed_members");
    if (removed == nullptr) return out;
    for (const auto& child : removed->at("Children").items()) {
      const auto id = read_member_id(child.key());
      if (!id) return fail(id.error());
      out.push_back(*id);
    }
    return out;
  } catch (const Json::exception& error) {
    return fail(Errc::Corrupt,
                text("cannot read the removed members from the v2 store: {}", error.what()));
  }
}

}  // namespace orrery::datadir
