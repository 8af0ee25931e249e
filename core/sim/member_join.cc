// Starts a member that was added to the cluster for the first time.
// from: etcd server/etcdserver/bootstrap.go (bootstrapExistingClusterNoWAL)
#include "base/text.h"
#include "sim/world.h"

namespace orrery::sim {

namespace {

// Models the HTTP request with which a starting process asks its peers for the member list. The first running member
// that knows of a joining member at this address answers.
const server::Member* informed_member(const World& world, const std::string& url, NodeId known) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!world.member(no).up()) continue;
    const server::Membership& members = world.member(no).running().membership;
    for (const auto& [id, member] : members.members()) {
      const bool is_there = !member.peer_urls.empty() && member.peer_urls.front() == url;
      if (is_there && id != known) return &world.member(no);
    }
  }
  return nullptr;
}

server::ClusterPlan plan_with(server::ClusterPlan plan, const server::Membership& members) {
  for (const auto& [id, member] : members.members()) {
    const std::uint32_t no =
        member.peer_urls.empty() ? 0 : server::number_of_url(member.peer_urls.front());
    if (no == 0 || plan.number_of(id) != 0) continue;
    if (plan.peers.size() < no) plan.peers.resize(no);
    if (no <= plan.initial_members) plan.replaced.push_back(plan.peers[no - 1]);
    plan.peers[no - 1] = {.id = id,
                          .name = text("n{}", no),
                          .peer_url = server::peer_url_of(no),
                          .client_url = server::client_url_of(no)};
  }
  return plan;
}

}  // namespace

// Starts a new member, or the replacement of a removed one. A replacement has the same address as its predecessor, but
// an empty disk and a new ID.
Result<void> World::act(ActionContext& effects, const Join& action) {
  effects.guards.trace_call();
  const std::uint32_t no = action.member;
  const bool again = no >= 1 && no <= members_.size();
  if (!again && no != members_.size() + 1) {
    return fail(Errc::WrongUse, text("members must join in numerical order; the next one is n{}",
                                     members_.size() + 1));
  }
  if (again && member(no).up()) return fail(Errc::WrongUse, text("n{} is already up", no));
  const server::Member* informed =
      informed_member(*this, server::peer_url_of(no), again ? member(no).id() : NodeId(0));
  // Without a new `member add`, this is --initial-cluster-state=existing under the old ID.
  if (informed == nullptr && again && is_wiped(member(no))) {
    start_new(effects, no);
    return {};
  }
  if (informed == nullptr) {
    return fail(Errc::WrongUse, text("cannot join: no running member knows of a {}member with the "
                                     "peer URL {}; run `member add` first",
                                     again ? "new " : "", server::peer_url_of(no)));
  }
  // After a recovery, the members that are down may belong to the old cluster.
  const server::Member& other = recovery_ ? *informed : member(no == 1 ? 2 : 1);
  server::ClusterPlan plan = plan_with(other.plan(), informed->running().membership);
  if (again) {
    plan.bugs = member(no).plan().bugs;
    plan.version = member(no).plan().version;
    plan.patch = member(no).plan().patch;
    plan.omitted_rules = member(no).plan().omitted_rules;
    server::install(edit_member(no), disk::Disk(), std::move(plan));
  } else {
    // A new member omits only the rules that all others omit.
    for (const auto& each : members_) plan.omitted_rules.intersect(each->plan().omitted_rules);
    members_.emplace_back(server::Member(no, plan));
  }
  start_new(effects, no);
  return {};
}

}  // namespace orrery::sim
