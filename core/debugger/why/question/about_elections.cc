// Answers Why? about leadership: why the leader changed and this member won, why another did not, why there is none, or
// why the leader stayed.
#include <algorithm>

#include "base/text.h"
#include "narration/key_and_entry_format.h"
#include "sim/world_lookups.h"
#include "trace/request_text.h"
#include "why/question/leadership.h"
#include "why/question/topics.h"
#include "why/question/write_origin.h"

namespace orrery::explain {
namespace {

// "n2's election timeout (1.3 s)"
std::string timeout_name(std::uint32_t member, Nanos timeout) {
  return text("n{}'s election timeout{}", member,
              timeout == Nanos(0) ? "" : text(" ({})", narration::time_text(timeout)));
}

// etcd counts most of the ticks at once when a member starts, so its first timeout can fire early.
std::string timeout_name(Inquiry& inquiry, const Candidacy& campaign) {
  const sim::World& then = inquiry.world_at(campaign.step);
  const std::int64_t wait = campaign.timeout - then.settings_of(campaign.member).raft.tick;
  const std::size_t start =
      trace::last_action(inquiry.run(), campaign.step, [&](const sim::Action& action) {
        const auto* restart = get_if<sim::Restart>(&action);
        return restart != nullptr && restart->member == campaign.member;
      });
  if (start == 0 || then.now() - inquiry.world_at(start).now() >= wait)
    return timeout_name(campaign.member, campaign.timeout);
  return text("n{}'s election timeout (cut short by its restart)", campaign.member);
}

void add_campaign(Inquiry& inquiry, const Candidacy& campaign) {
  if (campaign.is_transfer) return inquiry.add_narrated(LinkRole::Spread, campaign.step);
  inquiry.add(LinkRole::Spread, campaign.step,
              timeout_name(inquiry, campaign) + " fires, and it asks for votes.",
              {"cluster", campaign.member});
}

std::string time_between(Inquiry& inquiry, std::size_t from, std::size_t until) {
  return narration::time_text(Nanos(inquiry.world_at(until).now() - inquiry.world_at(from).now()));
}

// -- an election

std::string explain_race(Inquiry& inquiry, const ElectionRecord& election,
                         const Candidacy& winning) {
  add_campaign(inquiry, winning);
  const auto rival = std::ranges::find_if(election.campaigns, [&](const Candidacy& one) {
    return one.member != winning.member && one.member != election.previous.member &&
           one.step < winning.step;
  });
  const std::string won =
      text("{} fired, and n{} won the election.", timeout_name(inquiry, winning), winning.member);
  if (rival == election.campaigns.end()) return won;
  add_campaign(inquiry, *rival);
  return text("n{} campaigned, but {}; then {}", rival->member, explain_defeat(inquiry, *rival),
              won);
}

void conclude_election(Inquiry& inquiry, const ElectionRecord& election) {
  const std::uint32_t no = election.winner.member;
  const std::uint32_t old = election.previous.member;
  const std::string about = text("election of term {}", election.winner.term.value());
  inquiry.ask(text("Why did n{} become the leader of term {}?", no, election.winner.term.value()),
              about);

  LeaderLoss loss{"The cluster started without a leader."};
  if (old != 0) {
    loss = explain_leader_loss(inquiry, election);
    inquiry.expect(LeaderChangedOutcome{.previous = old, .term = election.previous.term});
    if (old != no) inquiry.ask(text("Why did n{} replace n{} as the leader?", no, old), about);
  }
  std::string ending = victory_text(inquiry, election);
  const Candidacy* winning = election.last_campaign_of(no);
  if (loss.is_deposed) {
    inquiry.ask(
        text("Why did n{} stop being the leader of term {}?", old, election.previous.term.value()),
        about);
    ending = text("The cluster has no leader for {}. Then {}",
                  time_between(inquiry, loss.stepped_down, election.won), ending);
  } else if (winning != nullptr && !winning->is_transfer) {
    loss.sentence += " " + explain_race(inquiry, election, *winning);
  }
  inquiry.conclude(loss.sentence, LinkRole::Outcome, election.won, ending, {"cluster", no});
}

// -- no leader

// The running voter whose election timeout fires next, or 0.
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

std::string explain_no_candidate(const sim::World& world) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!trace::process_obstacle(world, no).empty()) continue;
    if (world.member(no).running().raft.cluster().voters.ids().empty())
      return text("n{} has started, but has not yet learned from its log who the voters are.", no);
  }
  return "No leader has a quorum.";
}

std::string explain_pending_election(Inquiry& inquiry, KnownLeader old) {
  const sim::World& world = inquiry.world();
  const std::size_t now = inquiry.position();
  const std::uint32_t next = next_to_campaign(world);
  if (next == 0) return explain_no_candidate(world);
  const LeaderLoss loss = old.member == 0 ? LeaderLoss{"The cluster started without a leader."}
                                          : explain_leader_loss(inquiry, old, next, 0, now);
  if (loss.is_deposed) return loss.sentence;
  const std::vector<Candidacy> campaigns =
      campaigns_between(inquiry, inquiry.timeouts_before(now, 20), now, old.term);
  if (campaigns.empty()) {
    return text("{} An election begins when {} fires.", loss.sentence,
                timeout_name(next, election_timeout_of(world, next)));
  }
  const Candidacy& last = campaigns.back();
  add_campaign(inquiry, last);
  return text("{} n{} has campaigned, but so far {}.", loss.sentence, last.member,
              explain_defeat(inquiry, last));
}

bool only_delays(const trace::Blocker& blocker) {
  return blocker.kind == trace::Blocker::Kind::SlowDisk ||
         blocker.kind == trace::Blocker::Kind::DegradedLink;
}

void conclude_no_leader(Inquiry& inquiry) {
  constexpr std::int64_t kTimeoutsToElect = 4;
  const sim::World& world = inquiry.world();
  inquiry.ask(sim::leader_number(world) == 0 ? "Why is there no leader?"
                                             : "Why is there no leader with a quorum?",
              "the leader");
  const KnownLeader old = last_leadership(inquiry, inquiry.position());
  const trace::Obstacle obstacle = obstacle_to_any_quorum(world);
  // A slow disk or link explains only an election that has already failed.
  const bool is_recent =
      steady_leader(inquiry.world_at(inquiry.timeouts_before(inquiry.position(), 20))) != 0;
  const bool may_pass = is_recent && next_to_campaign(world) != 0 &&
                        std::ranges::any_of(obstacle.blockers, only_delays);
  const bool is_blocked = !obstacle.empty() && !may_pass;
  const Nanos timeout = world.config().settings.raft.election_timeout();
  if (old.member != 0 || is_blocked) {
    inquiry.expect(NoLeaderOutcome{},
                   Nanos(obstacle.empty() ? 0 : kTimeoutsToElect * timeout.value()));
  }
  inquiry.conclude(is_blocked ? explain_missing_quorum(inquiry, obstacle)
                              : explain_pending_election(inquiry, old),
                   LinkRole::Outcome, inquiry.position(), "No leader has a quorum.", {"cluster"});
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
  if (const trace::Obstacle stopped = trace::process_obstacle(world, no); !stopped.empty())
    return as_sentence(inquiry.blame(stopped.blockers, position) + " " + when);
  const raft::State& state = world.member(no).running().raft.state();
  if (!state.cluster.is_voter(state.id())) return text("n{} was not a voter {}.", no, when);
  if (winning == nullptr) return text("n{} did not campaign {}.", no, when);
  if (winning->is_transfer && election.previous.member != 0)
    return explain_leader_loss(inquiry, election).sentence;
  const bool was_campaigning =
      world.member(no).running().raft.role() == raft::RoleName::PreCandidate ||
      world.member(no).running().raft.role() == raft::RoleName::Candidate;
  add_campaign(inquiry, *winning);
  if (was_campaigning) return text("n{} had campaigned earlier, but had not won {}.", no, when);
  return text(
      "{} fired while n{} was still waiting for its own. The timeouts are random, so that one "
      "member is "
      "usually first.",
      timeout_name(inquiry, *winning), no);
}

std::string explain_lost_election(Inquiry& inquiry, ElectionRecord& election, std::uint32_t no) {
  if (no == election.previous.member) {
    inquiry.expect(NotLeaderOutcome{no});
    return text("{} n{} won the next election.", explain_leader_loss(inquiry, election).sentence,
                election.winner.member);
  }
  const std::size_t recent =
      std::max(election.won, inquiry.timeouts_before(inquiry.position(), 20));
  for (Candidacy& later : campaigns_between(inquiry, recent, inquiry.position(), Term(0))) {
    if (later.member == no) election.campaigns.push_back(std::move(later));
  }
  if (const Candidacy* campaign = election.last_campaign_of(no)) {
    add_campaign(inquiry, *campaign);
    return text("n{} campaigned, but {}.", no, explain_defeat(inquiry, *campaign));
  }
  return explain_abstention(inquiry, election, no);
}

// -- the same leader

std::size_t last_fault(Inquiry& inquiry) {
  return trace::last_action(inquiry.run(), inquiry.position(), [](const sim::Action& action) {
    return narration::is_act_of_people(action) && !holds_alternative<sim::Submit>(action) &&
           !holds_alternative<sim::Wait>(action);
  });
}

// A campaign against the leader, around the last fault or repair. Empty if there was none.
std::string explain_failed_challenge(Inquiry& inquiry, const ElectionRecord& election) {
  const sim::World& world = inquiry.world();
  const std::size_t fault = std::max(last_fault(inquiry), election.won);
  const std::int64_t timeout = world.config().settings.raft.election_timeout().value();
  const std::vector<Candidacy> campaigns = campaigns_between(
      inquiry, std::max(election.won, inquiry.timeouts_before(fault, 20)),
      inquiry.position_at(inquiry.world_at(fault).now() + 3 * timeout), election.winner.term);
  if (campaigns.empty()) return {};
  const Candidacy& last = campaigns.back();
  add_campaign(inquiry, last);
  const std::string fact =
      text("n{} campaigned, but {}.", last.member, explain_defeat(inquiry, last));
  const raft::Raft& raft = inquiry.world_at(last.step).member(last.member).running().raft;
  if (raft.role() != raft::RoleName::PreCandidate) return fact;
  return fact +
         " With pre-vote, a failed campaign does not raise the term, so it deposes no leader.";
}

// What takes the leader's quorum away. A slow disk or link only delays it.
trace::Obstacle lost_quorum(const sim::World& world, std::uint32_t leader) {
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

// The faults of the leader that its followers do not notice.
trace::Obstacle unnoticed_faults(const sim::World& world, std::uint32_t leader) {
  trace::Obstacle out = trace::lane_obstacle(world, leader, {.kind = server::LaneKind::Apply});
  if (out.empty()) out = trace::lane_obstacle(world, leader, {.kind = server::LaneKind::Commit});
  for (const auto& [no, client] : world.clients()) {
    if (out.empty())
      out = trace::link_obstacle(world, server::client_address(no), server::member_address(leader));
  }
  for (std::uint32_t no = 1; out.empty() && no <= world.member_count(); ++no)
    out = trace::peer_obstacle(world, leader, no);
  return out;
}

std::string explain_stay(Inquiry& inquiry, std::uint32_t no, const ElectionRecord& election) {
  const sim::World& world = inquiry.world();
  if (const trace::Obstacle paused = trace::process_obstacle(world, no); !paused.empty()) {
    inquiry.add_faults(paused.blockers, inquiry.position());
    inquiry.expect(LeaderStayedOutcome{no, election.winner.term});
    return text("n{} is paused, so it can neither check its quorum nor see a higher term.", no);
  }
  const FoundCall move = last_call(world, [](const client::Call& call) {
    return trace::message_in<rpc::MoveLeaderRequest, rpc::MaintenanceRequest>(call.request) !=
           nullptr;
  });
  if (const auto failed = follow_failure(inquiry, move);
      failed && failed->request.first_step > election.won)
    return explain_failure(inquiry, *failed);
  if (const trace::Obstacle lonely = lost_quorum(world, no); !lonely.empty()) {
    inquiry.add_faults(lonely.blockers, inquiry.position());
    inquiry.expect(LeaderStayedOutcome{no, election.winner.term});
    return text(
        "{}, but n{} has not noticed yet. A leader steps down only when it sees a higher term, or "
        "at its "
        "quorum check, once per election timeout.",
        lonely.text, no);
  }
  if (std::string challenge = explain_failed_challenge(inquiry, election); !challenge.empty())
    return challenge;
  const trace::Obstacle harmless = unnoticed_faults(world, no);
  inquiry.add_faults(harmless.blockers, inquiry.position());
  return text(
      "Only missing heartbeats start an election, and a quorum ({}) has not missed n{}'s for an "
      "election timeout{}.",
      trace::quorum_text(world, no), no, harmless.empty() ? "" : ", although " + harmless.text);
}

}  // namespace

std::string explain_missing_quorum(Inquiry& inquiry, const trace::Obstacle& obstacle) {
  const sim::World& world = inquiry.world();
  inquiry.add_faults(obstacle.blockers, inquiry.position());
  const std::uint32_t member = furthest_member(world);
  if (member == 0) return trace::with_obstacle("No member is running", obstacle).text;
  const std::string fact =
      text("A leader needs {}, but {}.", trace::quorum_text(world, member), obstacle.text);
  if (std::ranges::none_of(obstacle.blockers, only_delays)) return fact;
  return text("{} Votes and heartbeats must arrive within the election timeout of {}.", fact,
              narration::time_text(world.settings_of(member).raft.election_timeout()));
}

Result<void> ask_about(Inquiry& inquiry, const ElectionTopic& topic) {
  const sim::World& world = inquiry.world();
  Term term = topic.term;
  if (term == Term(0)) {
    const std::uint32_t leader = sim::leader_number(world);
    const bool is_cut_off =
        leader != 0 && steady_leader(world) == 0 && !trace::leader_obstacle(world, leader).empty();
    if (leader == 0 || is_cut_off) {
      conclude_no_leader(inquiry);
      return {};
    }
    term = world.member(leader).running().raft.term();
    if (topic.expected == UserExpects::Present)
      inquiry.correct_user(text("n{} is the leader now.", leader));
  }
  const ElectionRecord election = find_election(inquiry, term);
  if (election.winner.term != term || election.won == 0) {
    return fail(Errc::NotFound, text("no leader was elected in term {} up to this step; `why "
                                     "leader` asks about the latest election",
                                     term.value()));
  }
  conclude_election(inquiry, election);
  return {};
}

Result<void> ask_about(Inquiry& inquiry, const CandidateTopic& topic) {
  const sim::World& world = inquiry.world();
  const std::uint32_t no = topic.member;
  const std::uint32_t leader = sim::leader_number(world);
  if (leader == no) inquiry.correct_user(text("n{} is the leader.", no));
  if (leader == 0 || leader == no) return ask_about(inquiry, ElectionTopic{});
  inquiry.ask(text("Why is n{} the leader, and not n{}?", leader, no), text("member n{}", no));
  const raft::Raft& raft = world.member(leader).running().raft;
  std::string sentence;
  if (raft.cluster().is_learner(world.member(no).id())) {
    add_member_addition(inquiry, no);
    sentence = text(
        "n{} is a learner, and a learner neither votes nor campaigns until `member promote`.", no);
  } else {
    ElectionRecord election = find_election(inquiry, raft.term());
    sentence = explain_lost_election(inquiry, election, no);
    if (election.won != 0) {
      inquiry.add(LinkRole::Spread, election.won, victory_text(inquiry, election),
                  {"cluster", leader});
    }
  }
  inquiry.conclude(sentence, LinkRole::Outcome, inquiry.position(),
                   text("n{} is still the leader.", leader), {"cluster", leader});
  return {};
}

Result<void> ask_about(Inquiry& inquiry, const LeaderStayedTopic& topic) {
  const sim::World& world = inquiry.world();
  const std::uint32_t no = topic.member != 0 ? topic.member : sim::leader_number(world);
  const server::VolatileState* memory = sim::find_running(world, no);
  if (memory == nullptr || !memory->raft.is_leader()) return ask_about(inquiry, ElectionTopic{});
  const ElectionRecord election = find_election(inquiry, memory->raft.term());
  const bool was_replaced = topic.member == 0 || election.previous.member == no;
  const std::size_t fault = last_fault(inquiry);
  if (was_replaced && election.previous.member != 0 && fault != 0 && fault < election.won) {
    inquiry.correct_user("There was an election.");
    conclude_election(inquiry, election);
    return {};
  }
  inquiry.ask(text("Why is n{} still the leader?", no), "the leader");
  inquiry.conclude(explain_stay(inquiry, no, election), LinkRole::Outcome, inquiry.position(),
                   text("n{} still leads term {}.", no, memory->raft.term().value()),
                   {"cluster", no});
  return {};
}

}  // namespace orrery::explain
