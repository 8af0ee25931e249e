// Answers Why? about leadership: why the leader changed and this member won, why another did not, or why there is none.
#include <algorithm>
#include <ranges>

#include "base/strings/plural.h"
#include "base/text.h"
#include "explain/narration/key_and_entry_format.h"
#include "explain/narration/list_format.h"
#include "explain/question/campaigns.h"
#include "explain/question/topics.h"
#include "explain/question/write_origin.h"
#include "explain/trace/request_text.h"
#include "sim/world_lookups.h"

namespace orrery::explain {
namespace {

constexpr std::int64_t kTimeoutsSearched =
    4;  // how far back from an election its rivals are looked for

struct Leadership {
  std::uint32_t member = 0;  // 0 = none
  Term term;
};

// The leader of the highest term for which a running member knows one.
Leadership known_leadership(const sim::World& world) {
  Leadership out;
  for (const server::VolatileState* memory : sim::all_running(world)) {
    const std::uint32_t leader =
        memory->raft.leader() == NodeId(0) ? 0 : world.number_of(memory->raft.leader());
    if (leader != 0 && memory->raft.term() > out.term) out = {leader, memory->raft.term()};
  }
  return out;
}

Leadership last_leadership(Inquiry& inquiry, std::size_t position) {
  for (std::size_t stride = 1;; stride *= 2) {
    const Leadership found = known_leadership(inquiry.world_at(position));
    if (found.member != 0 || position == 0) return found;
    position -= std::min(position, stride);
  }
}

std::size_t timeouts_before(Inquiry& inquiry, std::size_t position, std::int64_t tenths) {
  const sim::World& world = inquiry.world_at(position);
  const std::int64_t span = world.config().settings.raft.election_timeout().value() * tenths / 10;
  return std::min(position, inquiry.position_at(world.now() - span));
}

// "n2's election timeout (1.3 s)"
std::string timeout_name(std::uint32_t member, Nanos timeout) {
  return text("n{}'s election timeout{}", member,
              timeout == Nanos(0) ? "" : text(" ({})", narration::time_text(timeout)));
}

void add_campaign(Inquiry& inquiry, const Candidacy& campaign) {
  inquiry.add(LinkRole::Spread, campaign.step,
              timeout_name(campaign.member, campaign.timeout) + " fires, and it asks for votes.",
              {"cluster", campaign.member});
}

// Why the member stopped hearing the old leader, which it did at `lost`. The fault may have ended before that.
std::string explain_lost_leader(Inquiry& inquiry, std::uint32_t old, std::uint32_t member,
                                std::size_t lost) {
  for (const std::int64_t tenths : {0, 5, 9, 15}) {
    const std::size_t position = timeouts_before(inquiry, lost - 1, tenths);
    const sim::World& world = inquiry.world_at(position);
    if (std::max(old, member) > world.member_count()) break;
    trace::Obstacle obstacle = trace::heartbeat_obstacle(world, old, member);
    if (obstacle.blockers.empty() && world.member(old).up())
      obstacle = trace::quorum_obstacle(world, old);
    if (obstacle.blockers.empty()) continue;
    inquiry.add_faults(obstacle.blockers, position);
    if (old == member && !world.member(old).up())
      return text("The leader n{} went down, and restarted as a follower.", old);
    if (old == member) return text("The leader n{} lost its quorum: {}.", old, obstacle.text);
    return text("n{} stopped hearing from the leader n{}: {}.", member, old, obstacle.text);
  }
  return text("No heartbeat of the leader n{} reached n{} within its election timeout.", old,
              member);
}

// The step since which the member has had no leader.
std::size_t leaderless_since(Inquiry& inquiry, std::uint32_t member, std::size_t position) {
  return inquiry.since_on(member, position, [](const server::VolatileState& memory) {
    return memory.raft.leader() == NodeId(0);
  });
}

struct ElectionRecord {
  Leadership winner;
  Leadership previous;
  std::size_t won = 0;   // the step
  std::size_t lost = 0;  // the step since which the winner had no leader
  std::vector<Candidacy> campaigns;

  const Candidacy* last_campaign_of(std::uint32_t member) const {
    const auto newest_first = campaigns | std::views::reverse;
    const auto found = std::ranges::find(newest_first, member, &Candidacy::member);
    return found == newest_first.end() ? nullptr : &*found;
  }
};

// Its winner has another term if this one had no leader.
ElectionRecord find_election(Inquiry& inquiry, Term term) {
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
    if (out.winner.term == term) break;
    until = trace::last_stop(inquiry.run(), out.won == 0 ? until : out.won);
    if (until-- == 0) return out;
  }
  if (out.won == 0) return out;
  out.previous = last_leadership(inquiry, out.won - 1);
  out.lost = leaderless_since(inquiry, out.winner.member, out.won - 1);
  const std::size_t from = std::max(timeouts_before(inquiry, out.won, kTimeoutsSearched * 10),
                                    timeouts_before(inquiry, out.lost, 10));
  out.campaigns = campaigns_between(inquiry, from, out.won, out.previous.term);
  return out;
}

std::string explain_transfer(Inquiry& inquiry, const ElectionRecord& election,
                             const Candidacy& campaign) {
  const sim::World& world = inquiry.world_at(campaign.step);
  const std::uint32_t old = election.previous.member;
  inquiry.add_narrated(LinkRole::Spread, campaign.step);
  std::string reason;
  const FoundCall call = last_call(world, [](const client::Call& one) {
    return !one.answer &&
           trace::message_in<rpc::MoveLeaderRequest, rpc::MaintenanceRequest>(one.request);
  });
  if (call) {
    reason = text(", as c{} had requested", call.client);
    inquiry.add_narrated(LinkRole::Trigger,
                         step_of_call(inquiry, call.client, call.number, campaign.step));
  } else if (old != 0 && world.member(old).faults().stops_by) {
    reason = ", because it was shutting down";
    inquiry.add_narrated(
        LinkRole::Trigger, inquiry.since(campaign.step, [&](const sim::World& then) {
          return old <= then.member_count() && then.member(old).faults().stops_by.has_value();
        }));
  }
  return text("n{} transferred its leadership to n{}{}.", old, campaign.member, reason);
}

// "n2's is 1.7 s and n3's 1.9 s": the timeouts of the voters that had not campaigned.
std::string waiting_timeouts(const sim::World& world, const ElectionRecord& election) {
  std::vector<std::string> out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::VolatileState* memory = sim::find_running(world, no);
    if (memory == nullptr || !memory->raft.state().is_promotable() ||
        no == election.previous.member || election.last_campaign_of(no) != nullptr ||
        election_timeout_of(world, no) == Nanos(0))
      continue;
    out.push_back(text("n{}'s ({})", no, narration::time_text(election_timeout_of(world, no))));
  }
  return out.empty() ? "" : ", before " + narration::format_list(out);
}

std::string explain_race(Inquiry& inquiry, const ElectionRecord& election,
                         const Candidacy& winning) {
  std::string out;
  const auto rival = std::ranges::find_if(election.campaigns, [&](const Candidacy& one) {
    return one.member != winning.member && one.member != election.previous.member;
  });
  if (rival != election.campaigns.end()) {
    add_campaign(inquiry, *rival);
    out = text("{} fired {}, but {}. ", timeout_name(rival->member, rival->timeout),
               rival->step < winning.step ? "first" : "too",
               rival->step < winning.step || !rival->refusals.empty()
                   ? explain_defeat(inquiry, *rival)
                   : "later");
  }
  add_campaign(inquiry, winning);
  const bool is_next = rival != election.campaigns.end() && rival->step < winning.step;
  return out + text("{} fired {}{}, and n{} won.", timeout_name(winning.member, winning.timeout),
                    is_next ? "next" : "first",
                    waiting_timeouts(inquiry.world_at(winning.step - 1), election), winning.member);
}

// "n1 becomes the leader of term 3, with the votes of n1 and n2."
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

void conclude_election(Inquiry& inquiry, const ElectionRecord& election) {
  const std::uint32_t no = election.winner.member;
  const std::uint32_t old = election.previous.member;
  const std::string about = text("election of term {}", election.winner.term.value());
  inquiry.ask(old == 0 || old == no ? text("Why did n{} become the leader of term {}?", no,
                                           election.winner.term.value())
                                    : text("Why did n{} replace n{} as the leader?", no, old),
              about);
  if (election.won == 0) {
    return inquiry.conclude("It was elected before this run began.", LinkRole::Outcome, 0, "",
                            {"cluster", no});
  }
  const Candidacy* winning = election.last_campaign_of(no);
  std::string sentence;
  if (winning != nullptr && winning->is_transfer) {
    sentence = explain_transfer(inquiry, election, *winning);
  } else {
    sentence = old == 0 ? "The cluster started without a leader."
                        : explain_lost_leader(inquiry, old, no,
                                              election.lost == 0 ? election.won : election.lost);
    if (winning != nullptr) sentence += " " + explain_race(inquiry, election, *winning);
  }
  if (old != 0) {
    inquiry.expect({.kind = WhyOutcome::Kind::LeaderChanged,
                    .number = static_cast<std::int64_t>(election.previous.term.value()),
                    .member = old});
  }
  inquiry.conclude(sentence, LinkRole::Outcome, election.won, victory_text(inquiry, election),
                   {"cluster", no});
}

// -- no leader

// The running voter whose election timeout fires next, or 0.
std::uint32_t next_to_campaign(const sim::World& world) {
  std::uint32_t out = 0;
  int soonest = 0;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!trace::process_obstacle(world, no).empty() || !world.member(no).up()) continue;
    const raft::State& state = world.member(no).running().raft.state();
    const int left = state.randomized_election_timeout - state.election_elapsed;
    if (!state.is_promotable() || state.is_leader() || (out != 0 && left >= soonest)) continue;
    out = no;
    soonest = left;
  }
  return out;
}

// Empty if some running member can reach a quorum.
trace::Obstacle obstacle_to_any_quorum(const sim::World& world) {
  trace::Obstacle out;
  std::vector<std::string> stopped;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    trace::Obstacle own = trace::process_obstacle(world, no);
    if (!own.empty()) {
      stopped.push_back(own.text);
    } else if (world.member(no).up()) {
      own = trace::quorum_obstacle(world, no);
      if (own.empty()) return {};
    }
    out.blockers.insert(out.blockers.end(), own.blockers.begin(), own.blockers.end());
  }
  const auto is_on_link = [](const trace::Blocker& one) { return one.to.no != 0; };
  if (std::ranges::any_of(out.blockers, is_on_link))
    stopped.emplace_back("links between the members are blocked");
  out.text = stopped.empty() ? "too few of them respond" : narration::format_list(stopped);
  return out;
}

std::string explain_pending_election(Inquiry& inquiry) {
  const sim::World& world = inquiry.world();
  const std::uint32_t next = next_to_campaign(world);
  if (next == 0) return "No running member is a voter that may campaign.";
  const auto [old, term] = last_leadership(inquiry, inquiry.position());
  std::string out = old == 0 ? "The cluster started without a leader."
                             : explain_lost_leader(inquiry, old, next, inquiry.position() + 1);
  const std::vector<Candidacy> campaigns = campaigns_between(
      inquiry, timeouts_before(inquiry, inquiry.position(), 20), inquiry.position(), term);
  if (!campaigns.empty()) {
    const Candidacy& last = campaigns.back();
    add_campaign(inquiry, last);
    return out + text(" {} has fired, but so far {}.", timeout_name(last.member, last.timeout),
                      explain_defeat(inquiry, last));
  }
  return out + text(" No election timeout has fired yet; {} is next.",
                    timeout_name(next, election_timeout_of(world, next)));
}

void conclude_no_leader(Inquiry& inquiry) {
  const sim::World& world = inquiry.world();
  inquiry.ask(sim::leader_number(world) == 0 ? "Why is there no leader?"
                                             : "Why is there no leader with a quorum?",
              "the leader");
  const trace::Obstacle obstacle = obstacle_to_any_quorum(world);
  inquiry.add_faults(obstacle.blockers, inquiry.position());
  const std::string sentence =
      obstacle.empty()
          ? explain_pending_election(inquiry)
          : trace::with_obstacle("No member can reach a quorum of voters", obstacle).text;
  // Without a fault that keeps every quorum apart, an election takes some time.
  const Nanos grace(obstacle.empty() ? 0
                                     : kTimeoutsSearched *
                                           world.config().settings.raft.election_timeout().value());
  if (last_leadership(inquiry, inquiry.position()).member != 0 || !obstacle.empty())
    inquiry.expect({.kind = WhyOutcome::Kind::NoLeader}, grace);
  inquiry.conclude(sentence, LinkRole::Outcome, inquiry.position(), "No leader has a quorum.",
                   {"cluster"});
}

// -- not this member

// Why a member that did not campaign took no part in the election.
std::string explain_abstention(Inquiry& inquiry, const ElectionRecord& election, std::uint32_t no) {
  const Candidacy* winning = election.last_campaign_of(election.winner.member);
  const std::size_t position = winning == nullptr ? election.won : winning->step - 1;
  const sim::World& world = inquiry.world_at(position);
  const std::string when =
      text("when n{} was elected in term {}", election.winner.member, election.winner.term.value());
  if (no > world.member_count()) return text("n{} had not joined {}.", no, when);
  if (const trace::Obstacle stopped = trace::process_obstacle(world, no);
      !stopped.empty() || !world.member(no).up()) {
    inquiry.add_faults(stopped.blockers, position);
    return text("n{} was not running {}.", no, when);
  }
  const raft::State& state = world.member(no).running().raft.state();
  if (!state.cluster.is_voter(state.id())) return text("n{} was not a voter {}.", no, when);
  if (winning == nullptr) return text("n{} did not campaign {}.", no, when);
  if (winning->is_transfer) return explain_transfer(inquiry, election, *winning);
  if (no == election.previous.member) {
    return explain_lost_leader(inquiry, no, winning->member,
                               election.lost == 0 ? election.won : election.lost);
  }
  add_campaign(inquiry, *winning);
  const Nanos waited(state.election_elapsed * world.settings_of(no).raft.tick.value());
  return text(
      "{} had not fired{} when {} did. The timeouts are random, so that one member is usually "
      "first.",
      timeout_name(no, election_timeout_of(world, no)),
      waited == Nanos(0) ? "" : text(", with {} gone,", narration::time_text(waited)),
      timeout_name(winning->member, winning->timeout));
}

}  // namespace

Result<void> ask_about_election(Inquiry& inquiry) {
  const sim::World& world = inquiry.world();
  Term term(static_cast<std::uint64_t>(inquiry.topic().number));
  if (term == Term(0)) {
    const std::uint32_t leader = sim::leader_number(world);
    const bool is_cut_off =
        leader != 0 && steady_leader(world) == 0 && !trace::leader_obstacle(world, leader).empty();
    if (leader == 0 || is_cut_off) {
      conclude_no_leader(inquiry);
      return {};
    }
    term = world.member(leader).running().raft.term();
  }
  const ElectionRecord election = find_election(inquiry, term);
  if (election.winner.term != term) {
    return fail(Errc::NotFound, text("no leader was elected in term {} up to this step; `why "
                                     "leader` asks about the latest election",
                                     term.value()));
  }
  conclude_election(inquiry, election);
  return {};
}

Result<void> ask_about_candidate(Inquiry& inquiry) {
  const sim::World& world = inquiry.world();
  const std::uint32_t no = inquiry.topic().member;
  const std::uint32_t leader = sim::leader_number(world);
  if (leader == no)
    return fail(Errc::NotFound, text("n{} is the leader; `why leader` says why", no));
  if (leader == 0) return ask_about_election(inquiry);
  inquiry.ask(text("Why is n{} the leader, and not n{}?", leader, no), text("member n{}", no));
  ElectionRecord election = find_election(inquiry, world.member(leader).running().raft.term());
  const std::size_t recent =
      std::max(election.won, timeouts_before(inquiry, inquiry.position(), 20));
  for (Candidacy& later : campaigns_between(inquiry, recent, inquiry.position(), Term(0))) {
    if (later.member == no) election.campaigns.push_back(std::move(later));
  }
  std::string sentence = "The election was before this run began.";
  if (const Candidacy* campaign = election.last_campaign_of(no)) {
    add_campaign(inquiry, *campaign);
    sentence = text("{} fired, but {}.", timeout_name(no, campaign->timeout),
                    explain_defeat(inquiry, *campaign));
  } else if (election.won != 0) {
    sentence = explain_abstention(inquiry, election, no);
  }
  if (no == election.previous.member)
    inquiry.expect({.kind = WhyOutcome::Kind::NotLeader, .member = no});
  if (election.won != 0) {
    inquiry.add(LinkRole::Spread, election.won, victory_text(inquiry, election),
                {"cluster", leader});
  }
  inquiry.conclude(sentence, LinkRole::Outcome, inquiry.position(),
                   text("n{} is still the leader.", leader), {"cluster", no});
  return {};
}

}  // namespace orrery::explain
