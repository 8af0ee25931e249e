#include "gui/scene/cluster/cluster_model.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "gui/scene/actions/selected_item.h"
#include "gui/scene/base/utf8_text.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "gui/scene/queries/labels_and_tooltips.h"
#include "gui/scene/queries/member_status.h"
#include "narration/fault_summary.h"
#include "narration/plain_names.h"
#include "sim/fault_repairs.h"
#include "sim/heartbeats.h"
#include "sim/invariants/member_invariants.h"
#include "sim/invariants/member_status.h"
#include "sim/world_lookups.h"

namespace orrery::scene {
namespace {

using Role = ShownMember::Role;

constexpr std::size_t kCellsRead = 8;
constexpr std::size_t kMessagesRead = 6;  // of each channel

Role shown_role(const raft::Raft& raft, bool is_learner) {
  switch (raft.role()) {
    case raft::RoleName::Leader: return Role::Leader;
    case raft::RoleName::PreCandidate:
    case raft::RoleName::Candidate: return Role::Candidate;
    case raft::RoleName::Follower: break;
  }
  return is_learner ? Role::Learner : Role::Follower;
}

std::string role_says(const sim::World& world, const raft::Raft& raft, Role role) {
  if (role == Role::Learner) return "learner";
  if (role == Role::Candidate) {
    const bool asks_first = raft.role() == raft::RoleName::PreCandidate;
    return asks_first ? "pre-candidate" : "candidate";
  }
  if (role == Role::Leader) {
    const Term newest = world.member(sim::leader_number(world)).running().raft.term();
    return newest > raft.term() ? "stale leader" : "leader";
  }
  const std::uint32_t leader = world.number_of(raft.leader());
  const std::uint32_t voted_for = world.number_of(raft.vote());
  // Students who write their own node need to see its vote.
  if (leader == 0 && voted_for != 0 && !world.config().program.empty())
    return text("voted for n{}", voted_for);
  return leader == 0 ? "follower" : text("follower of n{}", leader);
}

Vote::Mark mark_of_vote(const bool* granted) {
  if (granted == nullptr) return Vote::Mark::Waiting;
  return *granted ? Vote::Mark::Yes : Vote::Mark::No;
}

bool brings_vote(const raftpb::Message& message, NodeId candidate) {
  return message.type == raftpb::MessageType::VoteResp && message.to == candidate;
}

// Whether the vote is still being persisted or is in flight.
bool is_vote_under_way(const sim::World& world, std::uint32_t from, const raft::Raft& stands) {
  const std::uint32_t to = world.number_of(stands.id());
  if (from == to) return false;
  const server::VolatileState& memory = world.member(from).running();
  const auto votes = [&](const raftpb::Message& one) { return brings_vote(one, stands.id()); };
  if (std::ranges::any_of(memory.raft.state().after_append, votes)) return true;
  if (std::ranges::any_of(memory.raft_lane.ready->messages, votes)) return true;
  return std::ranges::any_of(all_in_flight(world), [&](const MessageInFlight& one) {
    const auto* raft_message = get_if<raftpb::Message>(&one.message->payload);
    return one.id.from == server::member_address(from) && one.id.to == server::member_address(to) &&
           raft_message != nullptr && votes(*raft_message);
  });
}

// A leader discards its votes, but the voters still record them. A vote in flight does not count yet.
Vote::Mark mark_by_voter(const sim::World& world, std::uint32_t voter, const raft::Raft& stands) {
  const server::Member& member = world.member(voter);
  if (!member.up()) return Vote::Mark::Waiting;
  const raft::Raft& raft = member.running().raft;
  if (raft.term() != stands.term() || raft.vote() == NodeId(0)) return Vote::Mark::Waiting;
  if (is_vote_under_way(world, voter, stands)) return Vote::Mark::Waiting;
  return raft.vote() == stands.id() ? Vote::Mark::Yes : Vote::Mark::No;
}

// A leader's votes are shown until its first entry is committed.
bool has_just_won(const raft::Raft& raft) {
  return raft.is_leader() && raft.log().term_or_zero(raft.log().committed()) < raft.term();
}

// Some member has moved to a later term, and so no longer records its vote in this one.
bool is_overtaken(const sim::World& world, const raft::Raft& raft) {
  return std::ranges::any_of(raft.cluster().voters.ids(), [&](NodeId id) {
    const server::VolatileState* memory = sim::find_running(world, world.number_of(id));
    return memory != nullptr && memory->raft.term() > raft.term();
  });
}

std::vector<Vote> votes_for(const sim::World& world, const raft::Raft& raft) {
  std::vector<Vote> out;
  // An external node's vote count is not visible, so use the votes that the voters report.
  const bool is_program = !world.config().program.empty();
  const raft::Votes* votes = is_program ? nullptr : raft.votes();
  const bool is_asking = is_program && raft.role() == raft::RoleName::Candidate;
  const bool has_votes = has_just_won(raft) && !is_overtaken(world, raft);
  if (votes == nullptr && !has_votes && !is_asking) return out;
  for (const NodeId id : raft.cluster().voters.ids()) {
    const std::uint32_t no = world.number_of(id);
    if (no == 0) continue;
    out.push_back({.member = no,
                   .mark = votes == nullptr ? mark_by_voter(world, no, raft)
                                            : mark_of_vote(votes->find(id))});
  }
  // A candidate's own vote comes first.
  const std::uint32_t candidate = world.number_of(raft.id());
  std::ranges::sort(
      out, {}, [=](const Vote& vote) { return std::pair(vote.member != candidate, vote.member); });
  return out;
}

// A whole ring is the longest possible timeout, so that members with different random timeouts look different.
double timeout_left_of(const raft::Raft& raft, Role role) {
  if (role != Role::Follower && role != Role::Candidate) return -1;
  const raft::State& state = raft.state();
  if (state.randomized_election_timeout == 0) return 1;
  const double longest = std::max(1, 2 * state.config.election_ticks - 1);
  return std::clamp((state.randomized_election_timeout - state.election_elapsed) / longest, 0.0,
                    1.0);
}

void add_faults(const sim::World& world, ShownMember& member) {
  member.is_paused = world.member(member.no).faults().paused;
  for (const sim::Action& fault : sim::lasting_faults(world)) {
    const auto* of_member = get_if<sim::MemberFault>(&fault);
    if (of_member != nullptr && of_member->member == member.no) {
      member.faults.push_back(narration::describe_fault(fault));
    }
  }
  if (const auto* clock = world.clocks().find(member.no);
      clock != nullptr && clock->pace() != 100) {
    member.is_paused = member.is_paused || clock->pace() == 0;
    member.faults.push_back(text("n{}'s clock runs at {} %", member.no, clock->pace()));
  }
  for (const auto& [subject, is_held] : world.held()) {
    if (subject.kind != sim::Subject::Kind::Lane || subject.owner != member.no) continue;
    member.is_paused = true;
    member.faults.push_back(
        text("n{}'s {} is paused", member.no, narration::plain_lane_name(subject.lane.kind)));
  }
}

std::vector<std::string> faults_between(const sim::World& world, const server::Address& a,
                                        const server::Address& b) {
  std::vector<std::string> out;
  for (const auto& [link, degraded] : world.network().degraded()) {
    const auto& [from, to] = link;
    if ((from == a && to == b) || (from == b && to == a)) {
      out.push_back(narration::describe_fault(sim::SetLink{from, to, degraded.quality}));
    }
  }
  return out;
}

ShownMember shown_member(const sim::World& world, std::uint32_t no) {
  const server::Member& member = world.member(no);
  ShownMember out{
      .no = no, .is_learner = is_learner(world, no), .log = end_of_log(member, kCellsRead)};
  add_faults(world, out);
  if (!member.up()) {
    out.role = Role::Down;
    const bool panicked = member.status() == server::Status::Panicked &&
                          !(member.faults().stopped_by_fault && invariants::has_exited(member));
    const char* stopped = member.program() == nullptr ? "panicked" : "failed";
    if (panicked) {
      out.text = stopped;
    } else if (sim::is_wiped(member)) {
      out.text = "wiped";
    } else {
      out.text = "down";
    }
    return out;
  }
  const raft::Raft& raft = member.running().raft;
  // A promoted member acts as a learner until it has applied its promotion.
  out.is_learner = out.is_learner || std::ranges::count(raft.cluster().learners, member.id()) > 0;
  out.role = shown_role(raft, out.is_learner);
  out.text = role_says(world, raft, out.role);
  // A paused leader still takes itself for one, which is the point of pausing it.
  if (member.faults().paused) out.text = raft.is_leader() ? "paused leader" : "paused";
  out.names_leader =
      out.role == Role::Follower && !member.faults().paused && world.number_of(raft.leader()) != 0;
  out.term = raft.term().value();
  out.timeout_left = timeout_left_of(raft, out.role);
  out.votes = votes_for(world, raft);
  return out;
}

// The fraction of its path that a message has covered, from its remaining delay. A delayed message counts as just
// sent.
double share_of_way(const sim::World& world, const sim::MessageId& id, Nanos due) {
  const server::Settings& settings = world.config().settings;
  const bool is_call = id.channel == server::Channel::Calls;
  const std::int64_t typical_latency =
      is_call ? settings.network.call_latency.value()
              : (settings.network.link_latency + settings.network.link_jitter.value()).value();
  const auto left = static_cast<double>(due - world.now());
  return std::clamp(1 - left / static_cast<double>(std::max<std::int64_t>(typical_latency, 1)), 0.0,
                    1.0);
}

}  // namespace

std::size_t ShownMember::yes() const {
  return static_cast<std::size_t>(std::ranges::count(votes, Vote::Mark::Yes, &Vote::mark));
}

std::vector<ShownMember> shown_members(const sim::World& world) {
  std::vector<ShownMember> out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!invariants::was_removed(world.member(no))) out.push_back(shown_member(world, no));
  }
  return out;
}

const ShownMember* shown_leader(const sim::World& world, const std::vector<ShownMember>& members) {
  const auto found = std::ranges::find(members, sim::leader_number(world), &ShownMember::no);
  return found == members.end() ? nullptr : &*found;
}

std::vector<ShownLink> links_between(const sim::World& world,
                                     const std::vector<ShownMember>& members) {
  std::vector<ShownLink> out;
  const sim::Network& network = world.network();
  for (std::size_t i = 0; i < members.size(); ++i) {
    for (std::size_t j = i + 1; j < members.size(); ++j) {
      const auto a = server::member_address(members[i].no);
      const auto b = server::member_address(members[j].no);
      out.push_back(
          {a, b, network.is_cut(a, b), network.is_cut(b, a), faults_between(world, a, b)});
    }
  }
  return out;
}

std::vector<LinkTraffic> traffic_in_flight(const sim::World& world, const std::string& selected) {
  std::map<std::pair<server::Address, server::Address>, LinkTraffic> links;
  for (const auto& [channel, state] : world.network().channels()) {
    if (state.queue.empty()) continue;
    LinkTraffic& link = links[{channel.from, channel.to}];
    link.total += state.queue.size();
    // On a held link, a request may wait behind any number of heartbeats.
    bool has_content = false;
    for (std::size_t i = 0;
         i < state.queue.size() && (i < kMessagesRead || !has_content || !selected.empty()); ++i) {
      const sim::InFlight& message = state.queue[i];
      const sim::MessageId id{channel.from, channel.to, channel.channel, message.number};
      // The id's text ends with its number, which rules out most messages cheaply.
      const bool is_listed =
          i < kMessagesRead || (!has_content && !sim::is_heartbeat(message.payload));
      if (!is_listed && (selected.empty() || !selected.ends_with(text("#{}", message.number))))
        continue;
      has_content = has_content || !sim::is_heartbeat(message.payload);
      link.messages.push_back({.id = id,
                               .carries = carried_by(world, message.payload),
                               .share = share_of_way(world, id, message.due),
                               .due = message.due,
                               .is_next = i == 0 && !world.network().is_cut(id.from, id.to),
                               .is_held = is_channel_held(world, channel)});
    }
  }
  std::vector<LinkTraffic> out;
  for (auto& [ends, link] : links) {
    std::ranges::sort(link.messages, {}, [&](const ShownMessage& one) {
      return std::tuple(selected.empty() || sim::to_text(one.id) != selected,
                        one.carries.tone == MessageLabel::Tone::Beat, one.due, one.id);
    });
    out.push_back(std::move(link));
  }
  return out;
}

}  // namespace orrery::scene
