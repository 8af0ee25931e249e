#include "why/question/leadership.h"

#include <algorithm>
#include <ranges>

#include "base/strings/plural.h"
#include "base/text.h"
#include "narration/list_format.h"
#include "narration/step_context.h"
#include "sim/invariants/member_invariants.h"
#include "sim/world_lookups.h"
#include "trace/request_text.h"
#include "why/question/topics.h"
#include "why/question/write_origin.h"

namespace orrery::explain {
namespace {

// The step in which the term got its leader, who is in `winner`.
ElectionRecord find_victory(Inquiry& inquiry, Term term) {
  const auto has_had_leader = [&](const sim::World& world) {
    const auto has_entry = [&](const server::VolatileState* memory) {
      return memory->raft.log().last_entry().term >= term;
    };
    return known_leadership(world).term >= term ||
           std::ranges::any_of(sim::all_running(world), has_entry);
  };
  ElectionRecord out;
  // The fact becomes true again at a restart, if every member that knew it was down.
  for (std::size_t until = inquiry.position();;) {
    out.won = inquiry.since(until, has_had_leader);
    out.winner = known_leadership(inquiry.world_at(out.won));
    if (out.winner.term == term) return out;
    until = trace::last_stop(inquiry.run(), out.won == 0 ? until : out.won);
    if (until-- == 0) return out;
  }
}

// How a leader left its office.
struct TermEnd {
  enum class Kind : std::uint8_t { None, Stopped, NoQuorum, HigherTerm };
  Kind kind = Kind::None;
  std::size_t step = 0;
  std::uint32_t sender = 0;  // of the message with the higher term
  Term higher = {};
};

TermEnd find_term_end(Inquiry& inquiry, KnownLeader old, std::size_t until) {
  const auto leads = trace::of_member(old.member, [&](const server::VolatileState& memory) {
    return memory.raft.is_leader() && memory.raft.term() == old.term;
  });
  const std::size_t won = find_victory(inquiry, old.term).won;
  if (won >= until || !leads(inquiry.world_at(won))) return {};
  const std::size_t step =
      inquiry.since_after(won, until, [&](const sim::World& world) { return !leads(world); });
  if (step == 0) return {};
  const sim::Action action = inquiry.run().action_before(step);
  const narration::StepScene scene(inquiry.world_at(step - 1), action, inquiry.world_at(step));
  if (!scene.after.member(old.member).up()) return {TermEnd::Kind::Stopped, step};
  if (scene.runs_on(server::LaneKind::Node) && scene.is->raft.term() == old.term)
    return {TermEnd::Kind::NoQuorum, step};
  if (scene.raft_message == nullptr || scene.raft_message->term <= old.term) return {};
  return {TermEnd::Kind::HigherTerm, step, scene.message->from.no, scene.raft_message->term};
}

// A fault on the way back does not keep heartbeats from the member.
std::vector<trace::Blocker> toward_member(const sim::World& world, std::uint32_t leader,
                                          std::uint32_t member) {
  using Kind = trace::Blocker::Kind;
  if (std::max(leader, member) > world.member_count()) return {};
  std::vector<trace::Blocker> out = trace::heartbeat_obstacle(world, leader, member).blockers;
  const server::Address from = server::member_address(leader);
  const server::Address to = server::member_address(member);
  if (out.empty() || out.front().to != from || world.network().is_cut(from, to)) return out;
  const trace::Blocker down{.kind = Kind::DegradedLink, .at = from, .to = to};
  const bool is_mutual = out.front().kind == Kind::DegradedLink &&
                         std::ranges::count(trace::degraded_links(world, from, to), down) > 0;
  if (is_mutual) return {down};
  return trace::lane_obstacle(world, leader, {.kind = server::LaneKind::Raft}).blockers;
}

// Empty unless a fault keeps the heartbeats away at this position.
std::string explain_silence(Inquiry& inquiry, std::uint32_t old, std::uint32_t member,
                            std::size_t position) {
  const std::vector<trace::Blocker> found = toward_member(inquiry.world_at(position), old, member);
  if (found.empty()) return {};
  const std::string cause = inquiry.blame(found, position);
  if (found.front().kind == trace::Blocker::Kind::SlowDisk)
    return text("The leader n{} sent no heartbeats while it waited for its disk: {}.", old, cause);
  return text("n{} stopped hearing from the leader n{}, because {}.", member, old, cause);
}

std::string explain_deposal(Inquiry& inquiry, KnownLeader old, const TermEnd& end) {
  const std::uint32_t no = end.sender;
  const auto has_term = [&](const server::VolatileState& memory) {
    return memory.raft.term() >= end.higher;
  };
  const std::size_t raised = inquiry.first_time(end.step, trace::of_member(no, has_term));
  std::string seen = text("n{} sees term {} in a message from n{}, and steps down.", old.member,
                          end.higher.value(), no);
  inquiry.add_rule(end.step, seen, {"cluster", old.member},
                   inquiry.condition_at(end.step, {"compare_terms"}));
  if (raised == 0) return seen;
  const raft::Raft& raft = inquiry.world_at(raised).member(no).running().raft;
  const bool campaigns = raft.role() == raft::RoleName::Candidate;
  inquiry.add(LinkRole::Spread, raised,
              campaigns ? text("n{} campaigns without a leader. Its term rises to {}.", no,
                               end.higher.value())
                        : text("n{}'s term rises to {}.", no, end.higher.value()),
              {"cluster", no});
  return text("n{} raised its term to {} in an election, and any higher term deposes a leader.{}",
              no, end.higher.value(), raft.state().config.pre_vote ? "" : " Pre-vote is off.");
}

std::string explain_step_down(Inquiry& inquiry, std::uint32_t old, std::size_t step) {
  inquiry.add_rule(step, text("n{} has not heard from a quorum, and steps down.", old),
                   {"cluster", old}, inquiry.condition_at(step, {"on_check_quorum"}));
  const trace::Obstacle found = trace::quorum_obstacle(inquiry.world_at(step - 1), old);
  const std::string fact = text(
      "The leader n{} stepped down, because it heard from no quorum for an election timeout", old);
  if (found.blockers.empty()) return fact + ".";
  return text("{}: {}.", fact, inquiry.blame(found.blockers, step - 1));
}

std::string explain_transfer(Inquiry& inquiry, std::uint32_t old, const Candidacy& campaign) {
  const sim::World& world = inquiry.world_at(campaign.step);
  inquiry.add_narrated(LinkRole::Spread, campaign.step);
  inquiry.note_cause(FoundCause::LeaderTransfer);
  std::string reason;
  const FoundCall call = last_call(world, [](const client::Call& one) {
    return !one.answer &&
           trace::message_in<rpc::MoveLeaderRequest, rpc::MaintenanceRequest>(one.request);
  });
  if (call) {
    reason = text(", as c{} had requested", call.client);
    add_call_link(inquiry, call, LinkRole::Trigger);
  } else if (world.member(old).faults().stops_by) {
    reason = ", because it was shutting down";
  }
  return text("n{} transferred its leadership to n{}{}.", old, campaign.member, reason);
}

}  // namespace

KnownLeader known_leadership(const sim::World& world) {
  KnownLeader out;
  for (const server::VolatileState* memory : sim::all_running(world)) {
    const std::uint32_t leader =
        memory->raft.leader() == NodeId(0) ? 0 : world.number_of(memory->raft.leader());
    if (leader != 0 && memory->raft.term() > out.term) out = {leader, memory->raft.term()};
  }
  return out;
}

KnownLeader last_leadership(Inquiry& inquiry, std::size_t position) {
  // The strides may pass over a short leadership, but each leaves an entry of its term in a log.
  Term newest;
  KnownLeader out;
  for (std::size_t stride = 1;; stride *= 2) {
    const sim::World& world = inquiry.world_at(position);
    for (const server::VolatileState* memory : sim::all_running(world))
      newest = std::max(newest, memory->raft.log().last_entry().term);
    out = known_leadership(world);
    if (out.member != 0 || position == 0) break;
    position -= std::min(position, stride);
  }
  if (newest <= std::max(out.term, Term(1))) return out;
  const KnownLeader later = find_victory(inquiry, newest).winner;
  return later.term == newest ? later : out;
}

const Candidacy* ElectionRecord::last_campaign_of(std::uint32_t member) const {
  const auto newest_first = campaigns | std::views::reverse;
  const auto found = std::ranges::find(newest_first, member, &Candidacy::member);
  return found == newest_first.end() ? nullptr : &*found;
}

ElectionRecord find_election(Inquiry& inquiry, Term term) {
  constexpr std::int64_t kTenthsSearched =
      40;  // how far back from an election its rivals are looked for
  ElectionRecord out = find_victory(inquiry, term);
  if (out.won == 0 || out.winner.term != term) return out;
  out.previous = last_leadership(inquiry, out.won - 1);
  // A member has had no leader at other times too, such as before the first election.
  const std::size_t led =
      out.previous.member == 0 ? 0 : find_victory(inquiry, out.previous.term).won;
  out.lost = inquiry.since_after(
      led, out.won - 1,
      trace::of_member(out.winner.member, [](const server::VolatileState& memory) {
        return memory.raft.leader() == NodeId(0);
      }));
  const std::size_t recent = inquiry.timeouts_before(out.won, kTenthsSearched);
  out.campaigns = campaigns_between(
      inquiry, std::max(recent, inquiry.timeouts_before(out.lost, 10)), out.won, out.previous.term);
  return out;
}

LeaderLoss explain_leader_loss(Inquiry& inquiry, KnownLeader old, std::uint32_t member,
                               std::size_t lost, std::size_t until) {
  using Kind = TermEnd::Kind;
  const TermEnd end = find_term_end(inquiry, old, until);
  const std::uint32_t no = old.member;
  if (lost == 0) lost = until + 1;
  if (end.kind == Kind::HigherTerm) {
    const sim::World& before = inquiry.world_at(end.step - 1);
    if (steady_leader(before) == no && trace::quorum_obstacle(before, no).empty())
      return {explain_deposal(inquiry, old, end), end.step, true};
    if (member == no) member = end.sender, lost = end.step;
  }
  if (end.kind == Kind::Stopped && (member == no || end.step <= lost)) {
    const std::string stop = explain_stop(inquiry, no, end.step);
    return {
        text("The leader n{} {}{}.", no, stop, member == no ? ", and restarted as a follower" : ""),
        end.step};
  }
  const std::string silence = member == no ? "" : explain_silence(inquiry, no, member, lost - 1);
  if (!silence.empty()) return {silence, end.step};
  if (end.kind == Kind::NoQuorum) return {explain_step_down(inquiry, no, end.step), end.step};
  if (member == no)
    return {text("n{} lost its leadership of term {}.", no, old.term.value()), end.step};
  if (sim::find_running(inquiry.world_at(lost - 1), member) == nullptr)
    return {text("n{} started without a leader, and did not hear from n{}.", member, no), end.step};
  return {text("n{} had no heartbeat from the leader n{} for an election timeout.", member, no),
          end.step};
}

LeaderLoss explain_leader_loss(Inquiry& inquiry, const ElectionRecord& election) {
  const Candidacy* winning = election.last_campaign_of(election.winner.member);
  if (winning != nullptr && winning->is_transfer)
    return {explain_transfer(inquiry, election.previous.member, *winning)};
  return explain_leader_loss(inquiry, election.previous, election.winner.member, election.lost,
                             election.won - 1);
}

trace::Obstacle obstacle_to_any_quorum(const sim::World& world) {
  std::vector<trace::Blocker> all;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::Member& member = world.member(no);
    // A member that was down at its removal does not know of it.
    const server::VolatileState* furthest = sim::find_furthest(world);
    if (invariants::was_removed(member) || (!member.up() && furthest != nullptr &&
                                            furthest->membership.removed().contains(member.id())))
      continue;
    trace::Obstacle own = trace::process_obstacle(world, no);
    if (own.empty() && member.running().raft.cluster().is_voter(member.id())) {
      own = trace::quorum_obstacle(world, no);
      if (own.empty()) return {};
    }
    // A cut link stands in the way of both of its ends, and is named once.
    std::erase_if(own.blockers, [&](const trace::Blocker& one) {
      return one.kind == trace::Blocker::Kind::CutLink &&
             std::ranges::count(all, trace::Blocker{one.kind, one.to, one.at}) > 0;
    });
    all.insert(all.end(), own.blockers.begin(), own.blockers.end());
  }
  return trace::obstacle_of(world, std::move(all));
}

std::string victory_text(Inquiry& inquiry, const ElectionRecord& election) {
  const sim::World& before = inquiry.world_at(election.won - 1);
  const std::uint32_t no = election.winner.member;
  const std::string fact =
      text("n{} becomes the leader of term {}", no, election.winner.term.value());
  const server::VolatileState* memory = sim::find_running(before, no);
  if (memory == nullptr || memory->raft.votes() == nullptr ||
      before.member(no).program() != nullptr)
    return fact + ".";
  std::vector<std::string> voters;
  for (const auto& [id, is_granted] : *memory->raft.votes()) {
    if (is_granted) voters.push_back(trace::member_name(before, id));
  }
  const sim::Action action = inquiry.run().action_before(election.won);
  const auto* last = get_if<sim::Deliver>(&action);
  voters.push_back(text("n{}", last != nullptr ? last->message.from.no : no));
  std::ranges::sort(voters);
  return text("{}, with the {} of {}.", fact, plural(voters.size(), "vote"),
              narration::format_list(voters));
}

}  // namespace orrery::explain
