// Plans network faults and holds for a real cluster.
#include <algorithm>

#include "real_etcd/confirm/failpoints.h"
#include "real_etcd/confirm/planner.h"

namespace orrery::real_etcd {
namespace {

std::unexpected<Error> not_between_members() {
  return unmapped(
      "only the links between members can be held or degraded; a client's link can only be cut");
}

template <class Set>
void set_membership(Set& set, const typename Set::value_type& element, bool is_member) {
  if (is_member) {
    set.insert(element);
  } else {
    set.erase(element);
  }
}

}  // namespace

Result<void> Planner::degrade_link(const sim::SetLink& link) {
  if (link.from.kind != link.to.kind) {
    return not_between_members();
  }
  const std::pair ends(link.from.no, link.to.no);
  links_.degraded[ends] = link.quality;
  if (link.quality == sim::LinkQuality{}) links_.degraded.erase(ends);
  // One command can change many links, and each change makes the real run wait.
  const real::Step& last = plan_.steps.back();
  if (last.line == command_->place.line && holds_alternative<real::SetLinks>(last.what)) {
    plan_.steps.pop_back();
  }
  emit(real::SetLinks{links_});
  return {};
}

Result<void> Planner::set_cut(const server::Address& from, const server::Address& to,
                              ProxyCut kind) {
  constexpr auto kMember = server::Address::Kind::Member;
  // Clients do not talk to each other.
  if (from.kind != kMember && to.kind != kMember) return {};
  auto& cuts = from.kind != kMember ? links_.from_clients : links_.to_clients;
  const std::pair link(from.no, to.no);
  if (from.kind == to.kind) {
    links_.cut.erase(link);
    links_.silent.erase(link);
    if (kind != ProxyCut::None) links_.cut.insert(link);
    if (kind == ProxyCut::Silent) links_.silent.insert(link);
  } else if (kind == ProxyCut::None) {
    cuts.erase(link);
  } else {
    cuts[link] = kind;
  }
  emit(real::SetLinks{links_});
  return {};
}

void Planner::approximate_one_way_client_cuts() {
  const bool is_both_ways =
      links_.from_clients.size() == links_.to_clients.size() &&
      std::ranges::all_of(links_.from_clients, [&](const auto& one) {
        return links_.to_clients.contains({one.first.second, one.first.first});
      });
  if (!is_both_ways) approximate("a real client's connection is cut in both directions");
}

Result<void> Planner::set_hold(const OneOf<sim::ChannelId, sim::RunLane>& what, bool is_on) {
  if (const auto* id = get_if<sim::ChannelId>(&what)) {
    if (id->from.kind != id->to.kind) return not_between_members();
    const std::tuple channel(id->from.no, id->to.no, id->channel);
    set_membership(links_.held, channel, is_on);
    emit(real::SetLinks{links_});
    return {};
  }
  const auto& [member, lane] = get<sim::RunLane>(what);
  if (std::ranges::count(gates(), lane.kind, &HoldFailpoint::lane) == 0) {
    if (is_on) approximate("real etcd has no failpoint that pauses this goroutine");
    return {};
  }
  set_membership(held_, {member, lane.kind}, is_on);
  for (const HoldFailpoint& gate : gates()) {
    if (gate.lane != lane.kind) continue;
    require_failpoint(std::string(gate.failpoint));
    // A hold right after a start must be in effect when the process begins to run.
    const bool follows_start = holds_alternative<real::StartMember>(plan_.steps.back().what);
    emit(real::UseGate{member, std::string(gate.failpoint),
                       is_on ? GateAction::Close : GateAction::Open});
    if (is_on && follows_start) move_last_step_to(plan_.steps.size() - 2);
  }
  if (is_stalled(member) != links_.stale.contains(member)) {
    if (links_.stale.erase(member) == 0) links_.stale.insert(member);
    emit(real::SetLinks{links_});
  }
  return {};
}

bool Planner::is_stepped(const sim::RunLane& run) const {
  return held_.contains({run.member, run.lane.kind}) &&
         run.lane.kind != server::LaneKind::StreamSend;
}

Result<void> Planner::run_lane(const sim::RunLane& run, const sim::World& before) {
  const std::string phase = server::position_of(before.member(run.member), run.lane);
  for (const HoldFailpoint& gate : gates()) {
    if (gate.lane != run.lane.kind || gate.phase != phase) continue;
    emit(real::UseGate{run.member, std::string(gate.failpoint), GateAction::Pass});
  }
  return {};
}

}  // namespace orrery::real_etcd
