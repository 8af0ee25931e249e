// Elections: when a member leads, stands, votes, gives up.
#include <algorithm>

#include "sim/narration/finders.h"
#include "sim/narration/naming.h"

namespace orrery::narration {
namespace {

using raft::RoleName;
using raftpb::MessageType;

// Votes that somebody who stands has got so far.
std::size_t granted_votes(const raft::Raft& raft) {
  std::size_t out = 0;
  if (raft.votes() == nullptr) return out;
  for (const auto& [id, granted] : *raft.votes()) {
    out += granted && raft.cluster().is_voter(id) ? 1U : 0U;
  }
  return out;
}

std::size_t voters_of(const raft::Raft& raft) {
  return raft.cluster().voters.ids().size();
}

// The vote that decides has not been counted in the world before.
bool leads(const StepScene& s, Values& v) {
  if (!s.runs() || !s.is->raft.is_leader() || s.was->raft.is_leader()) return false;
  v.set("votes", granted_votes(s.was->raft) + 1);
  tell_majority(s.is->raft, v);
  return true;
}

// Another member leads an earlier term.
bool two_lead(const StepScene& s, Values& v) {
  if (!leads(s, v)) return false;
  for (std::uint32_t no = 1; no <= s.after.member_count(); ++no) {
    const server::VolatileState* other = sim::find_running(s.after, no);
    if (other == nullptr || !other->raft.is_leader()) continue;
    if (other->raft.term() >= s.is->raft.term()) continue;
    v.set_member("m", no);
    v.set("old", other->raft.term());
    return true;
  }
  return false;
}

bool deposed(const StepScene& s, Values& v) {
  return stops_leading(s, v) && s.is->raft.term() != s.was->raft.term();
}

bool lost_majority(const StepScene& s, Values& v) {
  return stops_leading(s, v) && s.on_lane(server::LaneKind::Node);
}

// It follows again, in the same term, though it knows of nobody who won.
bool follows_nobody(const StepScene& s) {
  const raft::Raft& is = s.is->raft;
  return is.role() == RoleName::Follower && is.term() == s.was->raft.term() &&
         is.leader() == NodeId(0);
}

// Do the votes that were cast in this term, and those that nobody can know, leave everyone short of a majority?
bool nobody_can_win(const StepScene& s) {
  const auto& voters = s.was->raft.cluster().voters.ids();
  std::vector<NodeId> votes;
  for (const NodeId id : voters) {
    const server::VolatileState* run = sim::find_running(s.before, s.before.number_of(id));
    // Who is down or has gone on may have voted for anybody, and who hasn't may still do so.
    if (run != nullptr && run->raft.term() == s.was->raft.term() && run->raft.vote() != NodeId(0)) {
      votes.push_back(run->raft.vote());
    }
  }
  const std::size_t unknown = voters.size() - votes.size();
  return std::ranges::all_of(votes, [&](NodeId who) {
    const auto count = static_cast<std::size_t>(std::ranges::count(votes, who));
    return count + unknown < raft::majority_of(voters.size());
  });
}

// Did somebody else stand for the same term, and has given up before? Then it has been told.
bool was_given_up(const StepScene& s) {
  for (const server::VolatileState* run : sim::all_running(s.before)) {
    if (run == s.was) continue;
    const raft::Raft& other = run->raft;
    const bool stood = other.term() == s.was->raft.term() && other.vote() == other.id();
    if (stood && other.role() != RoleName::Candidate && !other.is_leader()) return true;
  }
  return false;
}

// It stood for a term and has stopped.
bool does_not_win(const StepScene& s, Values& v) {
  if (!s.runs() || s.was->raft.role() != RoleName::Candidate) return false;
  const raft::Raft& is = s.is->raft;
  const bool again = s.on_lane(server::LaneKind::Node) &&
                     (is.role() == RoleName::PreCandidate || is.term() > s.was->raft.term());
  v.set("term", s.was->raft.term());
  tell_majority(s.was->raft, v);
  return (follows_nobody(s) || again) && !was_given_up(s);
}

bool nobody_wins(const StepScene& s, Values& v) {
  return does_not_win(s, v) && nobody_can_win(s);
}

bool stands_alone(const StepScene& s, Values& v) {
  return stands(s, v) && voters_of(s.is->raft) == 1;
}

bool stands_after_asking(const StepScene& s, Values& v) {
  return stands(s, v) && s.was->raft.role() == RoleName::PreCandidate &&
         !s.on_lane(server::LaneKind::Node);
}

bool stands_when_told(const StepScene& s, Values& v) {
  return stands(s, v) && s.arrived(MessageType::TimeoutNow) != nullptr;
}

// A tick that doesn't end a member's patience makes it shorter.
bool asks_first(const StepScene& s, Values& /*v*/) {
  return s.runs_on(server::LaneKind::Node) && s.is->raft.role() == RoleName::PreCandidate &&
         s.is->raft.state().election_elapsed == 0 && voters_of(s.is->raft) != 1;
}

bool would_not_win(const StepScene& s, Values& /*v*/) {
  return s.runs() && s.was->raft.role() == RoleName::PreCandidate && follows_nobody(s);
}

// -- whoever is asked

bool is_asked_for_vote(const StepScene& s, Values& v) {
  return peer_says<MessageType::Vote>(s, v) || peer_says<MessageType::PreVote>(s, v);
}

bool votes(const StepScene& s, Values& v) {
  if (!peer_says<MessageType::Vote>(s, v)) return false;
  const NodeId whom = s.raft_message->from;
  const bool repeated = s.was->raft.vote() == whom && s.was->raft.term() == s.is->raft.term();
  return s.is->raft.vote() == whom && !repeated;
}

bool would_vote(const StepScene& s, Values& v) {
  return peer_says<MessageType::PreVote>(s, v) && new_answer(s) != nullptr;
}

bool refuses(const StepScene& s, Values& v) {
  return is_asked_for_vote(s, v) && new_answer(s) != nullptr && new_answer(s)->reject;
}

bool refuses_having_voted(const StepScene& s, Values& v) {
  if (!refuses(s, v) || s.raft_message->term != s.is->raft.term()) return false;
  const NodeId vote = s.is->raft.vote();
  v.set("voted", vote == s.is->raft.id() ? "itself" : s.name(vote));
  return vote != NodeId(0) && vote != s.raft_message->from;
}

bool refuses_older_log(const StepScene& s, Values& v) {
  return refuses(s, v) &&
         !s.is->raft.log().is_up_to_date({s.raft_message->log_term, s.raft_message->index});
}

bool refuses_past_term(const StepScene& s, Values& v) {
  return refuses(s, v) && s.raft_message->term < s.is->raft.term();
}

bool ignores_old_candidate(const StepScene& s, Values& v) {
  if (!is_asked_for_vote(s, v)) return false;
  v.set("term", s.raft_message->term);
  return s.raft_message->term < s.is->raft.term();
}

bool ignores_candidate(const StepScene& s, Values& v) {
  if (!is_asked_for_vote(s, v) || s.is->raft.leader() == NodeId(0)) return false;
  v.set("reason",
        s.is->raft.is_leader() ? "it leads" : "it still follows " + s.name(s.is->raft.leader()));
  return true;
}

// -- whoever has asked

bool hears_vote(const StepScene& s, Values& v) {
  return peer_says<MessageType::VoteResp>(s, v) || peer_says<MessageType::PreVoteResp>(s, v);
}

bool counts_vote(const StepScene& s, Values& v) {
  if (!hears_vote(s, v) || s.is->raft.votes() == nullptr || s.was->raft.votes() == nullptr) {
    return false;
  }
  if (s.is->raft.votes()->size() == s.was->raft.votes()->size()) return false;
  // That nobody wins the term has been told: one more refusal says nothing new.
  if (was_given_up(s) && nobody_can_win(s)) return false;
  v.set("votes", granted_votes(s.is->raft));
  tell_majority(s.is->raft, v);
  return true;
}

// An answer to "could I win?" is no vote yet.
bool counts_promise(const StepScene& s, Values& v) {
  return s.arrived(MessageType::PreVoteResp) != nullptr && counts_vote(s, v);
}

}  // namespace

const raftpb::Message* new_answer(const StepScene& s) {
  if (!s.runs()) return nullptr;
  const auto& was = s.was->raft.state().after_append;
  const auto& is = s.is->raft.state().after_append;
  return is.size() > was.size() ? &is.back() : nullptr;
}

void tell_majority(const raft::Raft& raft, Values& v) {
  v.set("needed", raft::majority_of(voters_of(raft)));
  v.set("voters", voters_of(raft));
}

bool stands(const StepScene& s, Values& /*v*/) {
  return s.runs() && s.is->raft.role() == RoleName::Candidate &&
         s.is->raft.term() > s.was->raft.term();
}

bool stops_leading(const StepScene& s, Values& /*v*/) {
  return s.runs() && s.was->raft.is_leader() && !s.is->raft.is_leader();
}

constexpr auto kElectionOutcomeRows = std::to_array<Row>({
    {"two-lead", kMark, kNeutral, two_lead,
     "{n} leads term {term}. {m} doesn't know yet and still leads term {old}.",
     "A majority voted for {n} in term {term}. {m} led before, and no message has told it yet.",
     "A majority has gone on to term {term}: what {m} takes now can't be committed.",
     "{n} leads term {term}"},
    otherwise({"leads", kMark, kSafe, leads,
               "{n} leads term {term}: {votes} of {voters} voted for it.",
               "{votes} of {voters} is a majority. Each member votes once a term, so nobody else "
               "can win term {term}.",
               "Two majorities always share a member, so a term has one leader at most.",
               "{n} leads term {term}"}),
    {"deposed", kMark, kNeutral, deposed, "{n} leads no longer: it has heard of term {term}.",
     "A message came from term {term}. The term that {n} led is older, so it gives way.",
     "The higher term always wins.", "{n} leads no more"},
    otherwise({"lost-majority", kMark, kLost, lost_majority,
               "{n} leads no longer: it hasn't heard from a majority.",
               "Too few members answered it for as long as an election takes. Alone it can commit "
               "nothing.",
               "Somebody else may lead by now.", "{n} leads no more"}),
    {"nobody-wins", kMark, kLost, nobody_wins,
     "Nobody has {needed} of {voters} votes in term {term}.",
     "The votes of term {term} are split: nobody who stands can reach {needed} any more.",
     "Waiting times are random, so that the next time one stands alone.", "no leader"},
    otherwise({"does-not-win", kMark, kLost, does_not_win, "{n} gets no majority in term {term}.",
               "Too few of the others gave it their vote in term {term}.", "", "{n} doesn't win"}),
    {"stands-alone", kStory, kNeutral, stands_alone,
     "{n}'s time is up. In term {term} it votes for itself.",
     "Nobody leads, and no other member has a vote that it would need.",
     "There is no other voter."},
    otherwise({"stands-after-asking", kStory, kNeutral, stands_after_asking,
               "{n} could win, so it asks for votes in term {term}.",
               "Enough members to win said that they would vote for it."}),
    otherwise({"stands-when-told", kStory, kNeutral, stands_when_told,
               "{n} was told to take over: it asks for votes in term {term}.",
               "The leader handed over to it, so it doesn't wait until its time is up."}),
    otherwise({"stands", kStory, kNeutral, stands,
               "{n}'s time is up. It asks for votes in term {term}.",
               "It has heard from no leader for as long as it was ready to wait.",
               "It has heard from no leader."}),
    {"asks-first", kStory, kNeutral, asks_first,
     "{n}'s time is up. It asks first whether it could win.",
     "It has heard from no leader for as long as it was ready to wait.",
     "Its term stays {term}, so that a member that was cut off disturbs nobody."},
    {"would-not-win", kStory, kNeutral, would_not_win, "{n} couldn't win. Its term stays {term}.",
     "Too many others said no: they still hear from a leader, or their logs are newer."},
    {"votes", kStory, kNeutral, votes, "{n} votes for {m} in term {term}.",
     "{m} asked for it, {n} had promised its vote to nobody else in term {term}, and {m}'s log is "
     "no older than its own.",
     "Once that is on disk, nobody else gets its vote in this term."},
    {"refuses-having-voted", kStory, kLost, refuses_having_voted,
     "{n} refuses {m}: in term {term} it voted for {voted}.",
     "A member votes once in a term. Otherwise two members could win the same one.",
     "One vote a term."},
    otherwise({"refuses-past-term", kStory, kLost, refuses_past_term,
               "{n} refuses {m}: it has gone on to term {term}.",
               "{m} stands for an older term, which is over for {n}."}),
    otherwise({"refuses-older-log", kStory, kLost, refuses_older_log,
               "{n} refuses {m}: its own log is newer.",
               "{m} may lack something that is committed, and whoever leads must have all of it.",
               "A leader must have all that was committed."}),
    otherwise({"refuses", kStory, kLost, refuses, "{n} refuses {m}: it has a leader.",
               "Who has a leader votes for nobody else in the same term."}),
});
constexpr RowTable kElectionOutcomes = kElectionOutcomeRows;

constexpr auto kElectionArrivalRows = std::to_array<Row>({
    {"would-vote", kStory, kNeutral, would_vote, "{n} would vote for {m}.",
     "{n} hears from no leader either, and {m}'s log is no older than its own. This costs no "
     "vote."},
    {"ignores-old", kDetail, kNeutral, ignores_old_candidate,
     "{n} ignores {m}: term {term} is over.", "{n} has gone on to a newer term."},
    {"ignores-candidate", kStory, kLost, ignores_candidate, "{n} ignores {m}: {reason}.",
     "A member that has a leader at work helps nobody to replace it.",
     "So nobody topples a leader that works."},
    {"votes-again", kDetail, kNeutral, is_asked_for_vote, "{n} is asked once more by {m}.",
     "{m} had asked before, and {n} says the same as then."},
    {"counts-promise", kStory, kNeutral, counts_promise,
     "{n} could count on {votes} of the {needed} votes it needs.",
     "{m} has answered whether it would vote for {n}."},
    {"counts-vote", kStory, kNeutral, counts_vote,
     "{n} has {votes} of the {needed} votes it needs.",
     "{m} has answered, and each member counts once."},
    {"needs-no-vote", kDetail, kNeutral, hears_vote, "{n} needs no answer from {m} any more.",
     "The election that {m} answers is over for {n}."},
});
constexpr RowTable kElectionArrivals = kElectionArrivalRows;

}  // namespace orrery::narration
