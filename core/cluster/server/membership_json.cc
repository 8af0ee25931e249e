// A configuration change's context: JSON, as Go's encoding/json writes membership.ConfigChangeContext.
// from: etcd server/etcdserver/api/membership/cluster.go, member.go
#include "base/json.h"
#include "base/json_string.h"
#include "base/text.h"
#include "datadir/member_identity.h"
#include "server/membership.h"

namespace orrery::server {
namespace {

std::vector<std::string> urls_in(const Json& object, const char* name) {
  std::vector<std::string> out;
  const Json* found = json_member(object, name);
  if (found == nullptr || !found->is_array()) return out;
  for (const Json& word : *found) {
    if (word.is_string()) out.push_back(word.get<std::string>());
  }
  return out;
}

}  // namespace

std::string to_json(const ChangeContext& context) {
  std::string member = datadir::to_json(context.member);
  member.pop_back();
  return text("{},\"isPromote\":{}}}", member, context.is_promote);
}

std::string to_json(const rpc::DowngradeInfo& info) {
  return text("{{\"target-version\":{},\"enabled\":{}}}",
              json_string(info.target_version, JsonEscapes::Go), info.enabled);
}

rpc::DowngradeInfo parse_downgrade(std::string_view json) {
  const Json object = parse_json(json);
  rpc::DowngradeInfo out;
  out.enabled = json_flag(object, "enabled");
  out.target_version = json_words(object, "target-version");
  return out;
}

Result<ChangeContext> parse_change_context(std::string_view json) {
  const Json object = parse_json(json);
  if (!object.is_object()) return fail(Errc::Corrupt, "the change's context is no JSON object");
  const Json* id = json_member(object, "id");
  if (id == nullptr || !id->is_number_unsigned()) {
    return fail(Errc::Corrupt, "the change's context names no id");
  }
  ChangeContext out;
  out.member.id = NodeId(id->get<std::uint64_t>());
  out.member.name = json_words(object, "name");
  out.member.peer_urls = urls_in(object, "peerURLs");
  out.member.client_urls = urls_in(object, "clientURLs");
  out.member.is_learner = json_flag(object, "isLearner");
  out.is_promote = json_flag(object, "isPromote");
  return out;
}

}  // namespace orrery::server
