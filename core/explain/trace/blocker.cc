#include "explain/trace/blocker.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "explain/narration/condition_text.h"
#include "explain/narration/key_and_entry_format.h"
#include "explain/narration/list_format.h"
#include "explain/trace/backward_search.h"
#include "explain/trace/request_text.h"
#include "sim/world_lookups.h"

namespace orrery::trace {
namespace {

using server::LaneKind;
using server::member_address;

void add_blockers(Obstacle& to, const Obstacle& from) {
  to.blockers.insert(to.blockers.end(), from.blockers.begin(), from.blockers.end());
}

Obstacle member_obstacle(Blocker::Kind kind, std::uint32_t member, std::string clause,
                         const server::LaneId& lane = {}) {
  return {std::move(clause), {{.kind = kind, .at = member_address(member), .lane = lane}}};
}

// -- lanes

// "n1's apply loop"
std::string lane_name(const sim::World& world, std::uint32_t member, const server::LaneId& lane) {
  if (lane.kind != LaneKind::Handler) return text("n{}'s {} loop", member, to_text(lane.kind));
  const server::HandlerLane* handler = world.member(member).running().handlers.find(lane.no);
  return text("n{}'s {} handler", member,
              handler == nullptr ? "call" : server::name_of(handler->request));
}

// A lock records only the kind of its owner.
server::LaneId lock_holder(const server::VolatileState& memory, LaneKind kind) {
  if (kind != LaneKind::Handler) return {.kind = kind};
  for (const auto& [no, handler] : memory.handlers) {
    const bool copies = handler.defrag && handler.defrag->phase != server::DefragFrame::Phase::Lock;
    if (copies || (handler.snapshot && handler.snapshot->commit)) return {.kind = kind, .no = no};
  }
  return {.kind = kind};
}

// A disk that is only a little slow is in the way only while the member waits for it.
Obstacle disk_obstacle(const sim::World& world, std::uint32_t no) {
  const Nanos latency = world.member(no).faults().fsync_latency;
  const server::VolatileState& memory = world.member(no).running();
  const bool is_syncing = memory.raft_lane.due > world.clock_of(no) || !memory.batch_tx.free();
  if (latency == Nanos(0) || (latency < world.settings_of(no).raft.tick && !is_syncing)) return {};
  return member_obstacle(Blocker::Kind::SlowDisk, no,
                         text("n{}'s fsyncs take {}", no, narration::time_text(latency)));
}

Obstacle stopped_lane(const sim::World& world, std::uint32_t no, const server::LaneId& lane) {
  const sim::Subject subject{.kind = sim::Subject::Kind::Lane, .owner = no, .lane = lane};
  if (world.held().contains(subject)) {
    return member_obstacle(Blocker::Kind::HeldLane, no, lane_name(world, no, lane) + " is held",
                           lane);
  }
  if (!world.member(no).faults().sleeping.contains(lane)) return {};
  return member_obstacle(Blocker::Kind::Failpoint, no,
                         lane_name(world, no, lane) + " sleeps in a failpoint", lane);
}

// The lane's own readiness check says which lock it waits for. `depth` ends a cycle of waits.
Obstacle lock_obstacle(const sim::World& world, std::uint32_t no, const server::LaneId& lane,
                       int depth) {
  std::vector<GuardRecord> guards;
  const bool can_run = server::readiness(world.member(no), lane, Guards(&guards)).enabled;
  if (can_run || guards.empty() || guards.back().held || depth == 0) return {};
  const GuardRecord& guard = guards.back();
  const auto owner = narration::lock_owner(guard);
  if (!owner) return {};
  const server::LaneId holder = lock_holder(world.member(no).running(), *owner);
  Obstacle out = stopped_lane(world, no, holder);
  if (out.empty()) out = lock_obstacle(world, no, holder, depth - 1);
  if (out.empty()) out = disk_obstacle(world, no);
  const std::string lock = guard.description.substr(0, guard.description.rfind(" is free"));
  out.text = text("{} waits for {}, which {} holds{}", lane_name(world, no, lane), lock,
                  lane_name(world, no, holder), out.empty() ? "" : ", and " + out.text);
  return out;
}

// -- links

Obstacle cut_obstacle(const sim::World& world, const server::Address& a, const server::Address& b) {
  if (!are_apart(world, a, b)) return {};
  const bool is_outward = world.network().is_cut(a, b);
  return {text("the link between {} and {} is cut", to_text(a), to_text(b)),
          {{.kind = Blocker::Kind::CutLink, .at = is_outward ? a : b, .to = is_outward ? b : a}}};
}

// A link that is only a little worse than usual keeps nothing waiting for long.
Obstacle degraded_obstacle(const sim::World& world, const server::Address& from,
                           const server::Address& to) {
  constexpr std::uint32_t kHeavyLoss = 50;  // units: percent
  const sim::DegradedLink* link = world.network().degraded().find(std::pair(from, to));
  if (link == nullptr) return {};
  const sim::LinkQuality& quality = link->quality;
  const bool is_between_members = from.kind == to.kind;  // only Raft messages are lost
  std::string how;
  if (quality.latency >= world.config().settings.raft.tick)
    how = "adds " + narration::time_text(quality.latency) + " of latency";
  if (quality.loss >= kHeavyLoss && is_between_members)
    how = text("loses {}% of the messages", quality.loss);
  if (how.empty()) return {};
  return {text("the link from {} to {} {}", to_text(from), to_text(to), how),
          {{.kind = Blocker::Kind::DegradedLink, .at = from, .to = to}}};
}

std::uint32_t pace_of(const sim::World& world, std::uint32_t no) {
  const sim::Clock* clock = world.clocks().find(no);
  return clock == nullptr ? sim::kRightPace : clock->pace();
}

Obstacle clock_obstacle(const sim::World& world, std::uint32_t leader, std::uint32_t member) {
  const server::VolatileState* leads = sim::find_running(world, leader);
  const server::VolatileState* waits = sim::find_running(world, member);
  if (leads == nullptr || waits == nullptr || pace_of(world, leader) >= sim::kRightPace) return {};
  const auto beat = static_cast<std::uint32_t>(leads->raft.state().config.heartbeat_ticks);
  const auto timeout = static_cast<std::uint32_t>(waits->raft.state().randomized_election_timeout);
  if (beat * pace_of(world, member) < timeout * pace_of(world, leader)) return {};
  return member_obstacle(
      Blocker::Kind::SlowClock, leader,
      text("n{}'s clock runs at {}% of normal speed", leader, pace_of(world, leader)));
}

// -- the action behind a blocker

bool sets_member_fault(const Blocker& blocker, const sim::MemberFaultKind& what) {
  using Kind = Blocker::Kind;
  if (blocker.kind == Kind::Paused) return holds_alternative<sim::PauseProcess>(what);
  if (blocker.kind == Kind::SlowDisk) return holds_alternative<sim::SlowDisk>(what);
  if (blocker.kind == Kind::Failpoint) {
    const auto* set = get_if<sim::SetFailpoint>(&what);
    return set != nullptr && set->term.kind == server::FailpointTerm::Kind::Sleep;
  }
  return blocker.kind == Kind::LostDisk &&
         (holds_alternative<sim::WipeDisk>(what) || holds_alternative<sim::TruncateFile>(what) ||
          holds_alternative<sim::FlipBit>(what));
}

bool holds_subject(const Blocker& blocker, const sim::Hold& hold) {
  if (const auto* run = get_if<sim::RunLane>(&hold.what)) {
    return blocker.kind == Blocker::Kind::HeldLane && run->member == blocker.at.no &&
           run->lane == blocker.lane;
  }
  const auto& channel = get<sim::ChannelId>(hold.what);
  return blocker.kind == Blocker::Kind::HeldLink && channel.from == blocker.at &&
         channel.to == blocker.to;
}

bool causes(const sim::Action& action, const Blocker& blocker) {
  using Kind = Blocker::Kind;
  const std::uint32_t no = blocker.at.no;
  if (const auto* fault = get_if<sim::MemberFault>(&action))
    return fault->member == no && sets_member_fault(blocker, fault->what);
  if (const auto* hold = get_if<sim::Hold>(&action)) return holds_subject(blocker, *hold);
  if (const auto* cut = get_if<sim::Cut>(&action))
    return blocker.kind == Kind::CutLink && cut->from == blocker.at && cut->to == blocker.to;
  if (const auto* link = get_if<sim::SetLink>(&action))
    return blocker.kind == Kind::DegradedLink && link->from == blocker.at && link->to == blocker.to;
  if (const auto* clock = get_if<sim::SetClock>(&action))
    return blocker.kind == Kind::SlowClock && clock->member == no;
  if (const auto* install = get_if<sim::Install>(&action))
    return blocker.kind == Kind::LostDisk && install->member == no;
  const auto* pause = sim::submitted<client::PauseWatch>(action);
  return blocker.kind == Kind::UnreadWatch && pause != nullptr && pause->paused &&
         get<sim::Submit>(action).client == no;
}

}  // namespace

Obstacle with_obstacle(const std::string& fact, Obstacle obstacle) {
  obstacle.text = obstacle.empty() ? fact + "." : text("{}: {}.", fact, obstacle.text);
  return obstacle;
}

Obstacle process_obstacle(const sim::World& world, std::uint32_t no) {
  if (no == 0 || no > world.member_count()) return {};
  const server::Member& member = world.member(no);
  if (!member.up()) return member_obstacle(Blocker::Kind::Down, no, text("n{} is down", no));
  if (!world.is_paused(member_address(no))) return {};
  return member_obstacle(Blocker::Kind::Paused, no, text("n{} is paused", no));
}

Obstacle lane_obstacle(const sim::World& world, std::uint32_t no, const server::LaneId& lane) {
  constexpr int kLocks = 2;  // the batch tx lock and the watch mutex
  Obstacle out = process_obstacle(world, no);
  if (!out.empty() || sim::find_running(world, no) == nullptr) return out;
  out = stopped_lane(world, no, lane);
  if (out.empty() && world.member(no).program() == nullptr)
    out = lock_obstacle(world, no, lane, kLocks);
  return out.empty() ? disk_obstacle(world, no) : out;
}

Obstacle link_obstacle(const sim::World& world, const server::Address& a,
                       const server::Address& b) {
  if (Obstacle cut = cut_obstacle(world, a, b); !cut.empty()) return cut;
  for (const auto& [subject, is_held] : world.held()) {
    const sim::ChannelId& id = subject.channel;
    const bool is_between = (id.from == a && id.to == b) || (id.from == b && id.to == a);
    if (subject.kind != sim::Subject::Kind::Message || !is_between) continue;
    return {text("messages from {} to {} are held", to_text(id.from), to_text(id.to)),
            {{.kind = Blocker::Kind::HeldLink, .at = id.from, .to = id.to}}};
  }
  const Obstacle outward = degraded_obstacle(world, a, b);
  return outward.empty() ? degraded_obstacle(world, b, a) : outward;
}

Obstacle peer_obstacle(const sim::World& world, std::uint32_t from, std::uint32_t to) {
  Obstacle out = process_obstacle(world, to);
  if (out.empty() && from != to)
    out = link_obstacle(world, member_address(from), member_address(to));
  return out.empty() ? lane_obstacle(world, to, {.kind = LaneKind::Raft}) : out;
}

Obstacle quorum_obstacle(const sim::World& world, std::uint32_t leader) {
  const auto voters = world.member(leader).running().raft.cluster().voters.ids();
  Obstacle out;
  std::vector<std::string> apart;
  std::vector<std::string> clauses;
  for (const NodeId id : voters) {
    const std::uint32_t no = world.number_of(id);
    if (no == 0) {
      if (!world.config().settings.members.others_outside)
        clauses.push_back(member_name(world, id) + " has not started");
      continue;
    }
    const Obstacle cut = cut_obstacle(world, member_address(leader), member_address(no));
    if (world.member(no).up() && !cut.empty()) {
      apart.push_back(text("n{}", no));
      add_blockers(out, cut);
    } else if (const Obstacle clause = peer_obstacle(world, leader, no); !clause.empty()) {
      clauses.push_back(clause.text);
      add_blockers(out, clause);
    }
  }
  if (voters.size() - apart.size() - clauses.size() >= raft::majority_of(voters.size())) return {};
  std::ranges::sort(apart);
  std::ranges::sort(clauses);
  if (!apart.empty()) {
    clauses.push_back(
        text("the leader n{} cannot reach {}", leader, narration::format_list(apart)));
  }
  out.text = narration::format_list(clauses);
  return out;
}

Obstacle leader_obstacle(const sim::World& world, std::uint32_t member) {
  Obstacle out = process_obstacle(world, member);
  if (!out.empty() || sim::find_running(world, member) == nullptr) return out;
  const raft::Raft& raft = world.member(member).running().raft;
  if (raft.leader() == NodeId(0)) {
    std::vector<std::string> silent;
    for (const NodeId id : raft.cluster().voters.ids()) {
      const std::uint32_t no = world.number_of(id);
      const Obstacle peer = no == 0 || no == member ? Obstacle() : peer_obstacle(world, member, no);
      if (!peer.empty()) silent.push_back(text("n{}", no));
      add_blockers(out, peer);
    }
    std::ranges::sort(silent);
    out.text = text("n{} knows of no leader", member) +
               (silent.empty() ? "" : " and cannot reach " + narration::format_list(silent));
    return out;
  }
  const std::uint32_t leader = world.number_of(raft.leader());
  if (leader == 0) return {};
  out = peer_obstacle(world, member, leader);
  if (!out.empty() && leader != member)
    out.text = text("its leader is n{}, and {}", leader, out.text);
  const bool is_reached = out.empty() && sim::find_running(world, leader) != nullptr;
  return is_reached ? quorum_obstacle(world, leader) : out;
}

Obstacle heartbeat_obstacle(const sim::World& world, std::uint32_t leader, std::uint32_t member) {
  Obstacle out = peer_obstacle(world, member, leader);
  if (out.empty() && sim::find_running(world, leader) != nullptr)
    out = stopped_lane(world, leader, {.kind = LaneKind::Node});
  return out.empty() ? clock_obstacle(world, leader, member) : out;
}

Obstacle apply_obstacle(const sim::World& world, std::uint32_t member, Index target) {
  const server::VolatileState* memory = sim::find_running(world, member);
  if (memory == nullptr) return process_obstacle(world, member);
  Obstacle out;
  if (memory->raft.log().committed() < target) out = leader_obstacle(world, member);
  if (out.empty()) out = lane_obstacle(world, member, {.kind = LaneKind::Apply});
  return out.empty() ? stopped_lane(world, member, {.kind = LaneKind::Raft}) : out;
}

bool are_apart(const sim::World& world, const server::Address& a, const server::Address& b) {
  return world.network().is_cut(a, b) || world.network().is_cut(b, a);
}

std::size_t step_behind(const Blocker& blocker, sim::Timeline& timeline, std::size_t position) {
  if (blocker.kind != Blocker::Kind::Down) {
    return last_action(timeline, position,
                       [&](const sim::Action& action) { return causes(action, blocker); });
  }
  // A member also goes down by itself, in a panic, so no kind of action identifies the step.
  const std::uint32_t no = blocker.at.no;
  const std::uint64_t restarts = timeline.world_at(position).member(no).restarts();
  return first_step_since(timeline, position, [&](const sim::World& world) {
    return no <= world.member_count() && !world.member(no).up() &&
           world.member(no).restarts() == restarts;
  });
}

}  // namespace orrery::trace
