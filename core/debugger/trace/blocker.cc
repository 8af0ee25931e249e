#include "trace/blocker.h"

#include <algorithm>
#include <utility>

#include "base/strings/plural.h"
#include "base/text.h"
#include "narration/condition_text.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "trace/backward_search.h"
#include "trace/request_text.h"

namespace orrery::trace {
namespace {

using server::LaneKind;
using server::member_address;

void add_blockers(Obstacle& to, const Obstacle& from) {
  to.blockers.insert(to.blockers.end(), from.blockers.begin(), from.blockers.end());
}

Obstacle fault_of(const sim::World& world, Blocker::Kind kind, std::uint32_t member,
                  const server::LaneId& lane = {}) {
  return obstacle_of(world, {{.kind = kind, .at = member_address(member), .lane = lane}});
}

// -- lanes

// A lock records only the kind of its owner.
server::LaneId lock_holder(const server::VolatileState& memory, LaneKind kind) {
  if (kind != LaneKind::Handler) return {.kind = kind};
  for (const auto& [no, handler] : memory.handlers) {
    const server::DefragFrame* defrag = defrag_of(handler);
    const bool copies = defrag != nullptr && defrag->phase != server::DefragFrame::Phase::Lock;
    if (copies || commit_of(handler) != nullptr) return {.kind = kind, .no = no};
  }
  return {.kind = kind};
}

// A disk that is only a little slow is in the way only while the member waits for it.
Obstacle disk_obstacle(const sim::World& world, std::uint32_t no) {
  const Nanos latency = world.member(no).faults().fsync_latency;
  const server::VolatileState& memory = world.member(no).running();
  const bool is_syncing = memory.raft_lane.due > world.clock_of(no) || !memory.batch_tx.free();
  if (latency == Nanos(0) || (latency < world.settings_of(no).raft.tick && !is_syncing)) return {};
  return fault_of(world, Blocker::Kind::SlowDisk, no);
}

Obstacle stopped_lane(const sim::World& world, std::uint32_t no, const server::LaneId& lane) {
  const sim::Subject subject{.kind = sim::Subject::Kind::Lane, .owner = no, .lane = lane};
  if (world.held().contains(subject)) return fault_of(world, Blocker::Kind::HeldLane, no, lane);
  if (!world.member(no).faults().sleeping.contains(lane)) return {};
  return fault_of(world, Blocker::Kind::Failpoint, no, lane);
}

// The lane's own readiness check says which lock it waits for. `depth` ends a cycle of waits.
Obstacle lock_obstacle(const sim::World& world, std::uint32_t no, const server::LaneId& lane,
                       int depth) {
  std::vector<GuardRecord> guards;
  const bool can_run =
      with_conditions(guards, [&] { return server::readiness(world.member(no), lane).enabled; });
  if (can_run || guards.empty() || guards.back().held || depth == 0) return {};
  const GuardRecord& guard = guards.back();
  const auto owner = narration::lock_owner(guard);
  if (!owner) return {};
  const server::LaneId holder = lock_holder(world.member(no).running(), *owner);
  Obstacle out = stopped_lane(world, no, holder);
  if (out.empty()) out = lock_obstacle(world, no, holder, depth - 1);
  if (out.empty()) out = disk_obstacle(world, no);
  out.text =
      text("{} waits until {}, but {} holds it{}", lane_name(world, no, lane), guard.description,
           lane_name(world, no, holder), out.empty() ? "" : ", and " + out.text);
  const server::HandlerLane* handler = world.member(no).running().handlers.find(holder.no);
  if (holder.kind == LaneKind::Handler && handler != nullptr && defrag_of(*handler) != nullptr)
    out.blockers.push_back({.kind = Blocker::Kind::Defragmenting, .at = member_address(no)});
  return out;
}

// -- links

Obstacle cut_obstacle(const sim::World& world, const server::Address& a, const server::Address& b) {
  if (!are_apart(world, a, b)) return {};
  const bool is_outward = world.network().is_cut(a, b);
  return obstacle_of(
      world,
      {{.kind = Blocker::Kind::CutLink, .at = is_outward ? a : b, .to = is_outward ? b : a}});
}

// A link that is only a little worse than usual keeps nothing waiting for long.
Obstacle degraded_obstacle(const sim::World& world, const server::Address& from,
                           const server::Address& to) {
  constexpr std::uint32_t kHeavyLoss = 50;  // units: percent
  const sim::DegradedLink* link = world.network().degraded().find(std::pair(from, to));
  if (link == nullptr) return {};
  const sim::LinkQuality& quality = link->quality;
  const bool is_between_members = from.kind == to.kind;  // only Raft messages are lost
  const bool is_lossy = quality.loss >= kHeavyLoss && is_between_members;
  if (!is_lossy && quality.latency < world.config().settings.raft.tick) return {};
  return obstacle_of(world, {{.kind = Blocker::Kind::DegradedLink, .at = from, .to = to}});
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
  return fault_of(world, Blocker::Kind::SlowClock, leader);
}

// -- the action behind a blocker

bool sets_member_fault(const Blocker& blocker, const sim::MemberFaultKind& what) {
  using Kind = Blocker::Kind;
  if (blocker.kind == Kind::Paused) return holds_alternative<sim::PauseProcess>(what);
  if (blocker.kind == Kind::SlowDisk) return holds_alternative<sim::SlowDisk>(what);
  if (blocker.kind == Kind::Failpoint) {
    const auto* set = get_if<sim::SetFailpoint>(&what);
    return set != nullptr && set->term.kind == server::FailpointTerm::Kind::Sleep &&
           set->term.sleep != Nanos(0);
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

bool requests(const sim::Action& action, const Blocker& blocker) {
  const rpc::Request* request = nullptr;
  if (const auto* call = sim::submitted<client::BeginCall>(action)) request = &call->request;
  if (const auto* call = sim::external_client_submitted<client::ExternalClientRequest>(action))
    request = &call->request;
  if (request == nullptr) return false;
  if (blocker.kind == Blocker::Kind::Defragmenting)
    return message_in<rpc::DefragmentRequest, rpc::MaintenanceRequest>(*request) != nullptr;
  const auto* add = message_in<rpc::MemberAddRequest, rpc::ClusterRequest>(*request);
  return add != nullptr && !add->peer_urls.empty() &&
         server::number_of_url(add->peer_urls.front()) == blocker.at.no;
}

bool causes(const sim::Action& action, const Blocker& blocker) {
  using Kind = Blocker::Kind;
  const std::uint32_t no = blocker.at.no;
  if (blocker.kind == Kind::NotStarted || blocker.kind == Kind::Defragmenting)
    return requests(action, blocker);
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

Obstacle leaderless_obstacle(const sim::World& world, std::uint32_t member) {
  Obstacle out = quorum_obstacle(world, member);
  if (!out.empty()) {
    // The others have a leader, or can elect one.
    bool is_left_out = false;
    for (std::uint32_t no = 1; no <= world.member_count() && !is_left_out; ++no) {
      is_left_out = sim::find_running(world, no) != nullptr &&
                    process_obstacle(world, no).empty() && quorum_obstacle(world, no).empty();
    }
    out.text = is_left_out ? text("n{} knows of no leader, because {}", member, out.text)
                           : text("n{} knows of no leader, and an election needs {}, but {}",
                                  member, quorum_text(world, member), out.text);
    return out;
  }
  for (const NodeId id : world.member(member).running().raft.cluster().voters.ids()) {
    if (id != world.member(member).id()) add_blockers(out, member_obstacle(world, member, id));
  }
  out.text = text("n{} knows of no leader", member);
  if (!out.blockers.empty()) out.text += ", and " + blockers_text(world, out.blockers);
  return out;
}

}  // namespace

Obstacle obstacle_of(const sim::World& world, std::vector<Blocker> blockers) {
  std::string clause = blockers_text(world, blockers);
  return {std::move(clause), std::move(blockers)};
}

Obstacle with_obstacle(const std::string& fact, Obstacle obstacle) {
  obstacle.text = obstacle.empty() ? fact + "." : text("{}: {}.", fact, obstacle.text);
  return obstacle;
}

Obstacle process_obstacle(const sim::World& world, std::uint32_t no) {
  if (no == 0 || no > world.member_count()) return {};
  const server::Member& member = world.member(no);
  if (!member.up()) return fault_of(world, Blocker::Kind::Down, no);
  if (!world.is_paused(member_address(no))) return {};
  return fault_of(world, Blocker::Kind::Paused, no);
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
    return obstacle_of(world, {{.kind = Blocker::Kind::HeldLink, .at = id.from, .to = id.to}});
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

Obstacle member_obstacle(const sim::World& world, std::uint32_t from, NodeId to) {
  if (const std::uint32_t no = world.number_of(to)) return peer_obstacle(world, from, no);
  if (world.config().settings.members.others_outside) return {};
  return fault_of(world, Blocker::Kind::NotStarted, narration::number_of(world, to));
}

Obstacle quorum_obstacle(const sim::World& world, std::uint32_t leader) {
  const auto voters = world.member(leader).running().raft.cluster().voters.ids();
  Obstacle all;
  std::size_t reachable = 0;
  for (const NodeId id : voters) {
    const Obstacle one = member_obstacle(world, leader, id);
    add_blockers(all, one);
    if (one.empty()) ++reachable;
  }
  if (reachable >= raft::majority_of(voters.size())) return {};
  return obstacle_of(world, std::move(all.blockers));
}

Obstacle leader_obstacle(const sim::World& world, std::uint32_t member) {
  Obstacle out = process_obstacle(world, member);
  if (!out.empty() || sim::find_running(world, member) == nullptr) return out;
  const raft::Raft& raft = world.member(member).running().raft;
  if (raft.leader() == NodeId(0)) return leaderless_obstacle(world, member);
  const std::uint32_t leader = world.number_of(raft.leader());
  if (leader == 0) return {};
  out = peer_obstacle(world, member, leader);
  // A member that is cut off from all others would reach no other leader either.
  const bool is_own =
      std::ranges::count(out.blockers, Blocker::Kind::CutLink, &Blocker::kind) > 0 &&
      is_isolated(world, member_address(member));
  if (!out.empty() && leader != member && !is_own)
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

std::vector<Blocker> degraded_links(const sim::World& world, const server::Address& a,
                                    const server::Address& b) {
  std::vector<Blocker> out;
  for (const auto& ends : {std::pair(a, b), std::pair(b, a)}) {
    const sim::DegradedLink* link = world.network().degraded().find(ends);
    if (link == nullptr) continue;
    if (link->quality.latency != Nanos(0) || (link->quality.loss != 0 && a.kind == b.kind))
      out.push_back({.kind = Blocker::Kind::DegradedLink, .at = ends.first, .to = ends.second});
  }
  return out;
}

std::string quorum_text(const sim::World& world, std::uint32_t member) {
  const std::size_t voters = world.member(member).running().raft.cluster().voters.ids().size();
  // A member that has just started learns the voters as it applies its log.
  if (voters == 0) return "a majority of the voters";
  return text("{} of {}", raft::majority_of(voters), count_text(voters, "voter"));
}

bool are_apart(const sim::World& world, const server::Address& a, const server::Address& b) {
  return world.network().is_cut(a, b) || world.network().is_cut(b, a);
}

bool is_isolated(const sim::World& world, const server::Address& member) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Address other = server::member_address(no);
    const bool is_cut =
        world.network().is_cut(member, other) && world.network().is_cut(other, member);
    if (other != member && !is_cut) return false;
  }
  return world.member_count() > 2;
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
