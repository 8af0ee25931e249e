// Implements the member list: its changes, its records in the backend and its JSON encoding.
// from: etcd server/etcdserver/api/membership/cluster.go, member.go
#include "server/membership/membership.h"

#include <algorithm>

#include "base/assert.h"
#include "base/json.h"
#include "base/json_string.h"
#include "base/strings/split.h"
#include "base/text.h"
#include "datadir/member_identity.h"
#include "server/context.h"

namespace orrery::server {

namespace {

using raftpb::ConfChangeType;

// Counts the voters, and those of them that have published their names.
struct Started {
  std::size_t all = 0;
  std::size_t started = 0;
};

Started started_voters(const Membership& members, std::optional<NodeId> but) {
  Started out;
  for (const auto& [id, member] : members.members()) {
    if (member.is_learner || id == but) continue;
    ++out.all;
    if (!member.name.empty()) ++out.started;
  }
  return out;
}

Result<void> are_enough_with_newcomer(Started then) {
  /// Go on only if a majority of the voters after this change have been started. `then.all` is the number of voters
  /// afterward.
  if (then.started < then.all / 2 + 1) return fail(Errc::NotEnoughStarted);
  return {};
}

bool shares_url(const rpc::Member& a, const rpc::Member& b) {
  return std::ranges::any_of(a.peer_urls, [&](const std::string& url) {
    return std::ranges::find(b.peer_urls, url) != b.peer_urls.end();
  });
}

}  // namespace

std::vector<rpc::Member> Membership::list() const {
  std::vector<rpc::Member> out;
  for (const auto& [id, member] : members_) out.push_back(member);
  return out;
}

std::size_t Membership::voters() const {
  std::size_t out = 0;
  for (const auto& [id, member] : members_) out += member.is_learner ? 0U : 1U;
  return out;
}

bool Membership::is_learner(NodeId id) const {
  const rpc::Member* member = members_.find(id);
  return member != nullptr && member->is_learner;
}

Result<void> Membership::validate(const raftpb::ConfChange& change,
                                  std::uint64_t max_learners) const {
  const NodeId id = change.node_id;
  /// Go on only if the member ID does not belong to a removed member.
  if (removed_.contains(id)) {
    return fail(Errc::MemberNotFound);
  }
  const rpc::Member* known = members_.find(id);
  if (change.type == ConfChangeType::RemoveNode) {
    /// Go on only if the member exists.
    if (known == nullptr) return fail(Errc::MemberNotFound);
    return {};
  }
  const auto context = parse_change_context(change.context.view());
  if (!context) return fail(context.error());
  if (context->is_promote || change.type == ConfChangeType::UpdateNode) {
    /// Go on only if the member exists.
    if (known == nullptr) return fail(Errc::MemberNotFound);
  }
  if (context->is_promote) {
    /// Go on only if the member is a learner.
    if (!known->is_learner) return fail(Errc::MemberNotLearner);
    return {};
  }
  if (change.type != ConfChangeType::UpdateNode) {
    /// Go on only if no existing member has this ID.
    if (known != nullptr) return fail(Errc::MemberExists);
  }
  const auto has_its_url = [&](const auto& other) {
    return other.first != id && shares_url(other.second, context->member);
  };
  /// Go on only if no other member has the peer URL.
  if (std::ranges::any_of(members_, has_its_url)) return fail(Errc::PeerUrlExists);
  if (change.type != ConfChangeType::AddLearnerNode) return {};
  const std::size_t learners = members_.size() - voters();
  /// Go on only if one more learner is allowed.
  if (learners >= max_learners) return fail(Errc::TooManyLearners);
  return {};
}

void Membership::apply(const raftpb::ConfChange& change) {
  const NodeId id = change.node_id;
  if (change.type == ConfChangeType::RemoveNode) {
    members_.erase(id);
    removed_.put(id, true);
    return;
  }
  const auto context = parse_change_context(change.context.view());
  check(context.has_value(), "a change that is applied was validated");
  rpc::Member* before = members_.edit(id);  // null if a replay finds that it was removed later
  if (context->is_promote) {
    if (before != nullptr) before->is_learner = false;
  } else if (change.type == ConfChangeType::UpdateNode) {
    if (before == nullptr) return;
    before->peer_urls = context->member.peer_urls;
  } else {
    rpc::Member member = context->member;
    member.id = id;
    // In a replay, the member keeps the attributes that it has published since.
    if (before != nullptr) {
      member.name = before->name;
      member.client_urls = before->client_urls;
    }
    member.is_learner = change.type == ConfChangeType::AddLearnerNode;
    members_.put(id, std::move(member));
  }
}

void Membership::set_attributes(NodeId id, const rpc::MemberAttributes& attributes) {
  rpc::Member* member = members_.edit(id);
  if (member == nullptr) return;  // removed meanwhile
  member->name = attributes.name;
  member->client_urls = attributes.client_urls;
}

Result<void> Membership::ready_to_add_voter() const {
  Started then = started_voters(*this, std::nullopt);
  ++then.all;
  // A single member may always add a second, because a cluster could not grow otherwise.
  if (then.started == 1 && then.all == 2) return {};
  return are_enough_with_newcomer(then);
}

Result<void> Membership::ready_to_promote(NodeId id) const {
  Started then = started_voters(*this, id);
  ++then.all;
  ++then.started;  // the learner itself counts
  return are_enough_with_newcomer(then);
}

Result<void> Membership::ready_to_remove(NodeId id) const {
  if (is_learner(id)) return {};
  const Started then = started_voters(*this, id);
  /// Go on only if a majority of the remaining voters have been started. `then.all` is the number of voters afterward.
  if (then.started < then.all / 2 + 1) return fail(Errc::NotEnoughStarted);
  return {};
}

std::optional<NodeId> id_of_member_key(std::string_view key) {
  const auto id = whole_number(key, 16);
  return id ? std::optional(NodeId(*id)) : std::nullopt;
}

void write_member_record(Context& context, NodeId id) {
  VolatileState& memory = context.memory;
  const std::string key = text("{:x}", id.value());
  const rpc::Member* member = memory.membership.find(id);
  if (member != nullptr) {
    memory.backend.put(backend::Bucket::Members, key, Blob(datadir::to_json(*member)));
    return;
  }
  memory.backend.erase(backend::Bucket::Members, key);
  memory.backend.put(backend::Bucket::MembersRemoved, key, Blob("removed"));
}

namespace {

// Returns the number of the member that listens there, or 0 if unknown.
std::uint32_t number_at(const ClusterPlan& plan, const std::string& peer_url) {
  const auto found = std::ranges::find(plan.peers, peer_url, &ClusterPlan::Peer::peer_url);
  if (found != plan.peers.end()) {
    return static_cast<std::uint32_t>(found - plan.peers.begin()) + 1;
  }
  const std::uint32_t no = number_of_url(peer_url);
  const bool is_elsewhere =
      no != 0 && no <= plan.peers.size() && !plan.peers[no - 1].peer_url.empty();
  return is_elsewhere ? 0 : no;
}

}  // namespace

std::uint32_t meet(Member& member, NodeId id) {
  const std::uint32_t known = member.plan().number_of(id);
  if (known != 0) return known;
  ClusterPlan plan = member.plan();
  plan.peers.push_back({.id = id, .name = {}, .peer_url = {}, .client_url = {}});
  const auto no = static_cast<std::uint32_t>(plan.peers.size());
  member.set_plan(std::move(plan));
  return no;
}

void meet_members(Context& context) {
  if (!context.settings().members.others_outside) return;
  for (const auto& [id, member] : context.memory.membership.members())
    (void)meet(context.member, id);
}

std::uint32_t number_of(const Member& member, NodeId id) {
  const std::uint32_t planned = member.plan().number_of(id);
  if (planned != 0) return planned;
  const rpc::Member* known = member.running().membership.find(id);
  if (known != nullptr && !known->peer_urls.empty()) {
    return number_at(member.plan(), known->peer_urls.front());
  }
  const std::uint32_t* remote = member.running().remotes.find(id);
  return remote != nullptr ? *remote : 0;
}

// -- JSON encoding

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
  return text(R"({{"target-version":{},"enabled":{}}})",
              json_string(info.target_version, JsonEscapes::Go), info.enabled);
}

rpc::DowngradeInfo parse_downgrade(std::string_view json) {
  const Json object = parse_json(json);
  rpc::DowngradeInfo out;
  out.enabled = json_flag(object, "enabled");
  out.target_version = json_string_field(object, "target-version");
  return out;
}

Result<ChangeContext> parse_change_context(std::string_view json) {
  const Json object = parse_json(json);
  if (!object.is_object()) {
    return fail(Errc::Corrupt,
                "cannot read a member record from a configuration change or the members bucket: it "
                "is not a JSON object");
  }
  const Json* id = json_member(object, "id");
  if (id == nullptr || !id->is_number_unsigned()) {
    return fail(Errc::Corrupt,
                "cannot read a member record from a configuration change or the members bucket: it "
                "has no numeric member ID");
  }
  ChangeContext out;
  out.member.id = NodeId(id->get<std::uint64_t>());
  out.member.name = json_string_field(object, "name");
  out.member.peer_urls = urls_in(object, "peerURLs");
  out.member.client_urls = urls_in(object, "clientURLs");
  out.member.is_learner = json_flag(object, "isLearner");
  out.is_promote = json_flag(object, "isPromote");
  return out;
}

}  // namespace orrery::server
