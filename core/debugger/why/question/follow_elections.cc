// Follows a change of leader back to the election timer, and from there forward along the heartbeats and votes that
// were awaited.
#include <algorithm>
#include <map>
#include <ranges>
#include <set>

#include "narration/list_format.h"
#include "narration/state_change.h"
#include "narration/step_context.h"
#include "sim/invariants/member_status.h"
#include "sim/replay.h"
#include "trace/request_text.h"
#include "why/question/follow.h"

namespace orrery::explain {
namespace {

using raftpb::MessageType;

TermLeader known_leader(const sim::World& world) {
  TermLeader out;
  for (const server::VolatileState* memory : sim::all_running(world)) {
    const std::uint32_t leader =
        memory->raft.leader() == NodeId(0) ? 0 : world.number_of(memory->raft.leader());
    if (leader != 0 && memory->raft.term() > out.term) out = {leader, memory->raft.term()};
  }
  return out;
}

bool is_campaigning(const raft::Raft& raft) {
  return raft.role() == raft::RoleName::Candidate || raft.role() == raft::RoleName::PreCandidate;
}

bool begins_campaign(const narration::StepScene& scene) {
  if (!scene.runs() || !is_campaigning(scene.is->raft)) return false;
  const raft::Raft& was = scene.was->raft;
  if (!is_campaigning(was)) return true;
  if (scene.on_lane(server::LaneKind::Node)) return scene.is->raft.state().election_elapsed == 0;
  return was.role() == raft::RoleName::Candidate && scene.is->raft.term() > was.term();
}

std::optional<narration::VoteRefused> refusal_in(const narration::StepScene& scene) {
  if (scene.arrived(MessageType::PreVote) == nullptr && scene.arrived(MessageType::Vote) == nullptr)
    return std::nullopt;
  for (const narration::StateChange& change :
       narration::find_changes(scene.before, scene.action, scene.after)) {
    if (const auto* refusal = change.as<narration::VoteRefused>()) return *refusal;
  }
  return std::nullopt;
}

SlicedFact& add_vote_refusal(Slice& slice, std::size_t step) {
  using Reason = narration::VoteRefused::Reason;
  const sim::Action action = slice.run().action_before(step);
  const narration::StepScene scene(slice.world_at(step - 1), action, slice.world_at(step));
  const narration::VoteRefused refusal = refusal_in(scene).value_or(narration::VoteRefused());
  const FactPlaces places{scene.member, refusal.candidate};
  switch (refusal.reason) {
    case Reason::HasVoted:
      return slice.add("vote-given", step, places,
                       {{"other", refusal.preferred == scene.member
                                      ? "itself"
                                      : server::to_text(server::member_address(refusal.preferred))},
                        {"term", refusal.term}});
    case Reason::HigherTerm:
      return slice.add("vote-old-term", step, places, {{"term", refusal.term}});
    case Reason::NewerLog:
      return slice.add("vote-old-log", step, places,
                       {{"entry", refusal.own_last.index},
                        {"term", refusal.own_last.term},
                        {"other-entry", refusal.candidate_last.index},
                        {"other-term", refusal.candidate_last.term}});
    case Reason::HasLeader: break;
  }
  return slice.add("vote-has-leader", step, places);
}

// How a leader left its office. `step` is 0 if it had not by `until`.
std::size_t step_ending_term(Slice& slice, const TermLeader& old, std::size_t until) {
  const auto leads = trace::of_member(old.member, [&](const server::VolatileState& memory) {
    return memory.raft.is_leader() && memory.raft.term() == old.term;
  });
  if (old.elected >= until || !leads(slice.world_at(old.elected))) return 0;
  return slice.since_after(old.elected, until,
                           [&](const sim::World& world) { return !leads(world); });
}

// Null unless the step's member stops leading in it, and goes on running.
SlicedFact* add_step_down(Slice& slice, std::size_t step) {
  const sim::Action action = slice.run().action_before(step);
  const narration::StepScene scene(slice.world_at(step - 1), action, slice.world_at(step));
  if (!scene.runs() || !scene.was->raft.is_leader() || scene.is->raft.is_leader()) return nullptr;
  if (scene.on_lane(server::LaneKind::Node) && scene.is->raft.term() == scene.was->raft.term()) {
    return &slice.add("lost-quorum", step, {scene.member})
                .cites(slice.condition_at(step, {"on_check_quorum"}));
  }
  if (scene.raft_message == nullptr) return nullptr;
  return &slice
              .add("deposed", step, {scene.member, scene.message->from.no},
                   {{"term", scene.is->raft.term()}})
              .cites(slice.condition_at(step, {"compare_terms"}));
}

// The last step in which the member got a message that restarts its election timer, or 0.
std::size_t last_heard(Slice& slice, const TermLeader& leader, std::uint32_t member,
                       std::size_t until) {
  for (std::size_t step = until; step > leader.elected; --step) {
    const sim::Action action = slice.run().action_before(step);
    const auto* deliver = get_if<sim::Deliver>(&action);
    if (deliver == nullptr || deliver->message.from != server::member_address(leader.member) ||
        deliver->message.to != server::member_address(member))
      continue;
    const narration::StepScene scene(slice.world_at(step - 1), action, slice.world_at(step));
    if (scene.arrived(MessageType::Heartbeat) != nullptr ||
        scene.arrived(MessageType::App) != nullptr)
      return step;
  }
  return 0;
}

// The member's wait for a heartbeat, and what became of the next one. It lasted until the step `end`, unless that is 0.
void follow_silence(Slice& slice, const TermLeader& leader, std::uint32_t member,
                    Slice::Stretch stretch) {
  const sim::World& world = slice.world_at(stretch.position);
  if (std::max(leader.member, member) > world.member_count()) return;
  stretch.step = last_heard(slice, leader, member, stretch.position);
  // A member can also ignore heartbeats, or start with its timer almost run out.
  const bool is_long =
      2 * slice.time_between(stretch.step, std::max(stretch.position, stretch.end)).value() >=
      world.settings_of(member).raft.election_timeout().value();
  if (stretch.step != 0 && (is_long || stretch.end == 0)) {
    slice.add_wait("silence", stretch, {member, leader.member}).decides();
    if (SlicedFact* loss = add_first_loss(slice, leader.member, member, stretch)) loss->decides();
  }
  std::vector<trace::Blocker> blockers =
      trace::heartbeat_obstacle(world, leader.member, member).blockers;
  // A fault on the way back keeps no heartbeat from the member.
  std::erase_if(blockers, [&](const trace::Blocker& one) {
    return one.kind == trace::Blocker::Kind::CutLink && one.to.no == leader.member &&
           !world.network().is_cut(one.to, one.at);
  });
  follow_blockers(slice, blockers, stretch.position);
}

// The member that first had the term made it, and any other only adopted it.
void follow_higher_term(Slice& slice, const TermLeader& old, Term term, std::size_t until) {
  const auto has_term = [&](const server::VolatileState* memory) {
    return memory->raft.term() >= term;
  };
  const std::size_t step = slice.first_time(until, [&](const sim::World& world) {
    return std::ranges::any_of(sim::all_running(world), has_term);
  });
  const sim::World& world = slice.world_at(step);
  const auto running = sim::all_running(world);
  const auto first = std::ranges::find_if(running, has_term);
  if (step == 0 || first == running.end() || (*first)->raft.role() != raft::RoleName::Candidate)
    return;
  const std::uint32_t no = world.number_of((*first)->raft.id());
  slice
      .add((*first)->raft.state().config.pre_vote ? KindName("stood") : KindName("raised-term"),
           step, {no}, {{"term", (*first)->raft.term()}})
      .decides();
  follow_silence(slice, old, no, {0, step - 1, step});
}

void follow_lost_quorum(Slice& slice, std::uint32_t leader, std::size_t step) {
  const Slice::Stretch stretch{slice.timeouts_before(step, 10), step - 1};
  if (!follow_unheard_voters(slice, leader, stretch)) {
    SlicedFact* loss = add_first_loss(slice, leader, 0, stretch);
    if (loss == nullptr) loss = add_first_loss(slice, 0, leader, stretch);
    if (loss != nullptr) loss->decides();
  }
  follow_blockers(slice, trace::quorum_obstacle(slice.world_at(step - 1), leader).blockers,
                  step - 1);
}

// The running voter that has campaigned or is nearest to it, or 0.
std::uint32_t next_to_campaign(const sim::World& world) {
  std::uint32_t out = 0;
  int soonest = 0;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!trace::process_obstacle(world, no).empty()) continue;
    const raft::State& state = world.member(no).running().raft.state();
    const int left = state.randomized_election_timeout - state.election_elapsed;
    if (!state.is_promotable() || state.is_leader() || (out != 0 && left >= soonest)) continue;
    out = no;
    soonest = left;
  }
  return out;
}

void add_lack_of_candidates(Slice& slice) {
  const sim::World& world = slice.world();
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!trace::process_obstacle(world, no).empty()) continue;
    const raft::Raft& raft = world.member(no).running().raft;
    if (raft.cluster().voters.ids().empty())
      slice.add_state("voters-unknown", slice.position(), {no}).decides();
    if (raft.is_leader()) slice.add_state("quorum-unchecked", slice.position(), {no}).decides();
    if (raft.cluster().voters.ids().empty() || raft.is_leader()) return;
  }
  slice.add_state("none-running", slice.position(), {}).decides();
}

}  // namespace

bool only_delays(const trace::Blocker& blocker) {
  return blocker.kind == trace::Blocker::Kind::SlowDisk ||
         blocker.kind == trace::Blocker::Kind::DegradedLink;
}

trace::Obstacle lasting_quorum_obstacle(const sim::World& world, std::uint32_t leader) {
  const auto voters = world.member(leader).running().raft.cluster().voters.ids();
  std::vector<trace::Blocker> blockers;
  std::size_t heard = 0;
  for (const NodeId id : voters) {
    const trace::Obstacle one = trace::member_obstacle(world, leader, id);
    if (std::ranges::all_of(one.blockers, only_delays)) {
      ++heard;
    } else {
      blockers.insert(blockers.end(), one.blockers.begin(), one.blockers.end());
    }
  }
  if (heard >= raft::majority_of(voters.size())) return {};
  return trace::obstacle_of(world, std::move(blockers));
}

bool is_fault_or_repair(const sim::Action& action) {
  return narration::is_act_of_people(action) && !holds_alternative<sim::Submit>(action) &&
         !holds_alternative<sim::Wait>(action);
}

TermLeader leader_of_term(Slice& slice, Term term) {
  const auto has_had_leader = [&](const sim::World& world) {
    const auto has_entry = [&](const server::VolatileState* memory) {
      return memory->raft.log().last_entry().term >= term;
    };
    return known_leader(world).term >= term ||
           std::ranges::any_of(sim::all_running(world), has_entry);
  };
  // That becomes true again at a restart, if every member that knew it was down.
  for (std::size_t until = slice.position();;) {
    const std::size_t step = slice.since(until, has_had_leader);
    TermLeader out = known_leader(slice.world_at(step));
    out.elected = step;
    if (out.term == term) return out;
    until = trace::last_stop(slice.run(), step == 0 ? until : step);
    if (until-- == 0) return out;
  }
}

TermLeader last_leader(Slice& slice, std::size_t position) {
  // The strides may pass over a short leadership, but each leaves an entry of its term in a log.
  Term newest;
  TermLeader known;
  for (std::size_t stride = 1;; stride *= 2) {
    const sim::World& world = slice.world_at(position);
    for (const server::VolatileState* memory : sim::all_running(world))
      newest = std::max(newest, memory->raft.log().last_entry().term);
    known = known_leader(world);
    if (known.member != 0 || position == 0) break;
    position -= std::min(position, stride);
  }
  if (newest > std::max(known.term, Term(1))) {
    if (const TermLeader later = leader_of_term(slice, newest); later.term == newest) return later;
  }
  if (known.member != 0) known.elected = leader_of_term(slice, known.term).elected;
  return known;
}

std::vector<Candidacy> campaigns_between(Slice& slice, std::size_t from, std::size_t until,
                                         Term past) {
  std::vector<Candidacy> out;
  sim::World world = slice.world_at(from);
  for (std::size_t step = from + 1; step <= until; ++step) {
    const sim::World before = world;
    const sim::Action action = slice.run().action_before(step);
    sim::walk_on(slice.run(), step - 1, world);
    const narration::StepScene scene(before, action, world);
    const auto last_of = [&](std::uint32_t member) {
      const auto found = std::ranges::find(out | std::views::reverse, member, &Candidacy::member);
      return found == out.rend() ? nullptr : &*found;
    };
    if (begins_campaign(scene)) {
      const raft::Raft& raft = scene.is->raft;
      out.push_back({.member = scene.member,
                     .step = step,
                     .term = raft.term() + (raft.role() == raft::RoleName::PreCandidate ? 1 : 0),
                     .told_by = scene.arrived(MessageType::TimeoutNow) == nullptr
                                    ? 0
                                    : scene.message->from.no});
    }
    if (Candidacy* own = last_of(scene.member);
        own != nullptr && scene.is != nullptr && is_campaigning(scene.is->raft))
      own->last_step = step;
    if (const auto refusal = refusal_in(scene); refusal && last_of(refusal->candidate) != nullptr)
      last_of(refusal->candidate)->refusals.push_back(step);
  }
  std::erase_if(out, [&](const Candidacy& one) { return one.term <= past; });
  return out;
}

SlicedFact& add_campaign(Slice& slice, const Candidacy& campaign) {
  if (campaign.told_by == 0)
    return slice.add("campaigned", campaign.step, {campaign.member}, {{"term", campaign.term}});
  slice.note_cause(FoundCause::LeaderTransfer);
  const FoundCall call = last_call(slice.world_at(campaign.step), [](const client::Call& one) {
    return !one.answer &&
           trace::message_in<rpc::MoveLeaderRequest, rpc::MaintenanceRequest>(one.request);
  });
  if (call) add_sending(slice, call, LinkRole::Trigger);
  if (slice.world_at(campaign.step).member(campaign.told_by).faults().stops_by) {
    const std::size_t signaled = slice.since(campaign.step, [&](const sim::World& world) {
      return campaign.told_by <= world.member_count() &&
             world.member(campaign.told_by).faults().stops_by.has_value();
    });
    if (signaled != 0) slice.add_narrated(signaled, LinkRole::Trigger);
  }
  return slice.add("transferred", campaign.step, {campaign.told_by, campaign.member});
}

bool follow_vote_refusal(Slice& slice, std::size_t step) {
  const sim::Action action = slice.run().action_before(step);
  if (!refusal_in(narration::StepScene(slice.world_at(step - 1), action, slice.world_at(step))))
    return false;
  add_vote_refusal(slice, step).decides();
  return true;
}

void follow_defeat(Slice& slice, const Candidacy& campaign) {
  const std::uint32_t no = campaign.member;
  // Each reason is told once, and each voter gets one row.
  std::set<const FactKind*> reasons;
  std::set<server::Address> refusers;
  for (const std::size_t step : campaign.refusals) {
    SlicedFact& refusal = add_vote_refusal(slice, step);
    if (!refusers.insert(refusal.link.fact.at).second) refusal.as(SlicedFact::Part::Detail);
    if (reasons.insert(refusal.kind).second) refusal.decides();
  }
  const sim::World& world = slice.world_at(campaign.last_step);
  const raft::Raft& raft = world.member(no).running().raft;
  if (campaign.refusals.empty() && raft.votes() != nullptr && slice.flow() != nullptr) {
    std::vector<std::string> voters;
    std::size_t votes = 0;
    for (const NodeId id : raft.cluster().voters.ids())
      voters.push_back(trace::member_name(world, id));
    for (const auto& [id, is_granted] : *raft.votes()) votes += is_granted ? 1U : 0U;
    std::ranges::sort(voters);
    slice
        .add_state("votes-lacking", campaign.last_step, {no},
                   {{"votes", votes},
                    {"needed", raft::majority_of(voters.size())},
                    {"voters", narration::format_list(voters)}})
        .decides();
    follow_forgotten_commit(slice, no);
    const Slice::Stretch stretch{campaign.step, campaign.last_step};
    SlicedFact* loss =
        follow_unheard_voters(slice, no, stretch) ? nullptr : add_first_loss(slice, no, 0, stretch);
    if (loss != nullptr) loss->decides();
  }
  follow_blockers(slice, trace::quorum_obstacle(slice.world_at(campaign.step), no).blockers,
                  campaign.step);
}

bool follow_leader_loss(Slice& slice, const TermLeader& old, std::uint32_t member,
                        std::size_t until) {
  const std::size_t end = step_ending_term(slice, old, until);
  // The member may have lost its leader before the leader lost its office.
  const std::size_t lost = slice.since_after(
      old.elected, until, trace::of_member(member, [&](const server::VolatileState& memory) {
        return memory.raft.leader() == NodeId(0) || memory.raft.term() > old.term;
      }));
  const bool ends_first = end != 0 && (lost == 0 || end <= lost || member == old.member);
  if (end != 0 && !slice.world_at(end).member(old.member).up()) {
    slice.suspect({{.at = server::member_address(old.member)}}, end);
    if (ends_first) {
      slice.add("leader-stopped", end, {old.member}).decides();
      return false;
    }
  }
  SlicedFact* step_down = end == 0 ? nullptr : add_step_down(slice, end);
  if (step_down != nullptr && step_down->link.fact.to.no != 0) {
    const sim::World& before = slice.world_at(end - 1);
    const bool was_sound =
        steady_leader(before) == old.member && trace::quorum_obstacle(before, old.member).empty();
    if (was_sound || member == old.member) {
      step_down->decides();
      follow_higher_term(slice, old, slice.world_at(end).member(old.member).running().raft.term(),
                         end);
      return was_sound;
    }
  } else if (step_down != nullptr && ends_first) {
    step_down->decides();
    follow_lost_quorum(slice, old.member, end);
    return false;
  }
  if (member != old.member) {
    follow_silence(slice, old, member,
                   lost == 0 ? Slice::Stretch{0, until} : Slice::Stretch{0, lost - 1, lost});
  }
  return false;
}

std::vector<trace::Blocker> blockers_of_any_quorum(const sim::World& world) {
  std::vector<trace::Blocker> all;
  const server::VolatileState* furthest = sim::find_furthest(world);
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Member& member = world.member(no);
    // A member that was down at its removal does not know of it.
    if (invariants::was_removed(member) || (!member.up() && furthest != nullptr &&
                                            furthest->membership.removed().contains(member.id())))
      continue;
    trace::Obstacle own = trace::process_obstacle(world, no);
    if (own.empty() && member.running().raft.cluster().is_voter(member.id())) {
      own = trace::quorum_obstacle(world, no);
      if (own.empty()) return {};
    }
    all.insert(all.end(), own.blockers.begin(), own.blockers.end());
  }
  return all;
}

void add_clock_pace(Slice& slice, std::uint32_t member, std::size_t position) {
  const sim::Clock* clock = slice.world_at(position).clocks().find(member);
  if (clock != nullptr && clock->pace() != sim::kRightPace)
    slice.add_state("own-clock", position, {member}, {{"percent", clock->pace()}}).decides();
}

bool follow_unheard_voters(Slice& slice, std::uint32_t member, Slice::Stretch stretch) {
  const sim::World& world = slice.world_at(stretch.position);
  if (sim::find_running(world, member) == nullptr || slice.flow() == nullptr) return false;
  // A slow voter may well have replied, unless the others alone would have been a quorum.
  trace::Obstacle obstacle = lasting_quorum_obstacle(world, member);
  if (obstacle.empty()) obstacle = trace::quorum_obstacle(world, member);
  std::set<trace::Blocker::Kind> kinds;
  for (const trace::Blocker& one : obstacle.blockers) kinds.insert(one.kind);
  if (kinds.size() < 2) return false;
  const auto voters = world.member(member).running().raft.cluster().voters.ids();
  std::map<std::string, std::uint32_t> unheard;
  for (const NodeId id : voters) {
    const std::vector<trace::Blocker> own = trace::member_obstacle(world, member, id).blockers;
    if (std::ranges::find_first_of(own, obstacle.blockers) == own.end()) continue;
    // What holds up the member itself says nothing about its peers.
    if (world.number_of(id) == member) return false;
    unheard[trace::member_name(world, id)] = world.number_of(id);
  }
  slice
      .add_state("voters-unheard", stretch.position, {member},
                 {{"others", narration::format_list(std::ranges::to<std::vector<std::string>>(
                                 unheard | std::views::keys))},
                  {"heard", voters.size() - unheard.size()},
                  {"voters", voters.size()}})
      .decides();
  bool is_first = true;
  for (const auto& [name, no] : unheard) {
    // That a member which is down gets no messages is no news.
    if (no == 0 || !world.member(no).up()) continue;
    SlicedFact* loss = add_first_loss(slice, member, no, stretch);
    if (loss == nullptr) loss = add_first_loss(slice, no, member, stretch);
    if (loss != nullptr && std::exchange(is_first, false)) loss->decides();
  }
  return true;
}

SlicedFact& add_election_timer(Slice& slice, KindName kind, std::uint32_t member,
                               std::size_t position) {
  const sim::World& world = slice.world_at(position);
  const raft::State& state = world.member(member).running().raft.state();
  const std::int64_t tick = world.settings_of(member).raft.tick.value();
  SlicedFact& out = slice.add_state(kind, position, {member},
                                    {{"elapsed", Nanos(state.election_elapsed * tick)},
                                     {"time", Nanos(state.randomized_election_timeout * tick)}});
  add_clock_pace(slice, member, position);
  return out;
}

void follow_missing_leader(Slice& slice) {
  const std::size_t now = slice.position();
  const TermLeader old = last_leader(slice, now);
  const std::uint32_t next = next_to_campaign(slice.world());
  std::vector<Candidacy> campaigns =
      campaigns_between(slice, slice.timeouts_before(now, 25), now, old.term);
  // The votes of a campaign that has just begun may still be on their way.
  while (campaigns.size() > 1 && campaigns.back().step > slice.timeouts_before(now, 3))
    campaigns.pop_back();
  if (!campaigns.empty()) {
    add_campaign(slice, campaigns.back());
    follow_defeat(slice, campaigns.back());
  }
  const std::vector<trace::Blocker> blockers = blockers_of_any_quorum(slice.world());
  const std::uint32_t counter = next != 0 ? next : sim::leader_number(slice.world());
  if (campaigns.empty() && counter != 0 && !blockers.empty() &&
      (next == 0 || !std::ranges::all_of(blockers, only_delays))) {
    const std::size_t voters =
        slice.world().member(counter).running().raft.cluster().voters.ids().size();
    slice
        .add_state("quorum-out-of-reach", now, {counter},
                   {{"needed", raft::majority_of(voters)}, {"voters", voters}})
        .decides();
  }
  if (next == 0) add_lack_of_candidates(slice);
  if (old.member != 0) {
    follow_leader_loss(slice, old, next != 0 ? next : old.member, now);
  } else {
    slice.add_state("first-election", 0, {}).decides();
  }
  if (campaigns.empty() && next != 0 && slice.flow() != nullptr)
    add_election_timer(slice, "timer-runs", next, now).decides();
  slice.suspect(blockers, now);
}

void add_leader_changes(Slice& slice, std::size_t from, std::size_t until) {
  const TermLeader old = known_leader(slice.world_at(from));
  if (const std::size_t end =
          old.member == 0 ? 0 : step_ending_term(slice, {old.member, old.term, from}, until)) {
    if (SlicedFact* step_down = add_step_down(slice, end))
      step_down->link.weight = FactWeight::Deciding;
  }
  const TermLeader next = known_leader(slice.world_at(until));
  if (next.term <= old.term) return;
  if (const std::size_t elected = leader_of_term(slice, next.term).elected; elected > from)
    slice.add("elected", elected, {next.member}, {{"term", next.term}}).as(LinkRole::Spread);
}

}  // namespace orrery::explain
