// Sentences for leader election (section 5.2 of the Raft paper): timeouts, PreVote, RequestVote and stepping down.
#include <algorithm>

#include "narration/key_and_entry_format.h"
#include "narration/sentence_conditions.h"

namespace orrery::narration {
namespace {

using raft::RoleName;
using raftpb::MessageType;

// Counts the votes that a candidate has received so far.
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

// A new leader has discarded its tally, so the count is the previous tally plus the deciding vote.
bool leads(const StepScene& s, SentenceValues& v) {
  if (!s.runs() || !s.is->raft.is_leader() || s.was->raft.is_leader()) return false;
  v.set("votes", granted_votes(s.was->raft) + 1);
  set_majority_values(s.is->raft, v);
  return true;
}

// Matches an election while another member is still the leader of an earlier term.
bool two_lead(const StepScene& s, SentenceValues& v) {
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

bool deposed(const StepScene& s, SentenceValues& v) {
  return stops_leading(s, v) && s.is->raft.term() != s.was->raft.term();
}

bool lost_majority(const StepScene& s, SentenceValues& v) {
  return stops_leading(s, v) && s.on_lane(server::LaneKind::Node);
}

// Whether the member is a follower again in the same term, without knowing a leader.
bool follows_nobody(const StepScene& s) {
  const raft::Raft& is = s.is->raft;
  return is.role() == RoleName::Follower && is.term() == s.was->raft.term() &&
         is.leader() == NodeId(0);
}

// Whether no candidate can reach a quorum in this term, even with every vote that is still unknown.
bool nobody_can_win(const StepScene& s) {
  const auto& voters = s.was->raft.cluster().voters.ids();
  std::vector<NodeId> votes;
  for (const NodeId id : voters) {
    const server::VolatileState* memory = sim::find_running(s.before, s.before.number_of(id));
    // The vote of a member that is down, is in another term or has not voted yet is unknown.
    if (memory != nullptr && memory->raft.term() == s.was->raft.term() &&
        memory->raft.vote() != NodeId(0)) {
      votes.push_back(memory->raft.vote());
    }
  }
  const std::size_t unknown = voters.size() - votes.size();
  return std::ranges::all_of(votes, [&](NodeId voter) {
    const auto count = static_cast<std::size_t>(std::ranges::count(votes, voter));
    return count + unknown < raft::majority_of(voters.size());
  });
}

// Whether another candidate of this term has already given up. If so, the failed election was narrated then.
bool was_given_up(const StepScene& s) {
  for (const server::VolatileState* memory : sim::all_running(s.before)) {
    if (memory == s.was) continue;
    const raft::Raft& other = memory->raft;
    const bool stood = other.term() == s.was->raft.term() && other.vote() == other.id();
    if (stood && other.role() != RoleName::Candidate && !other.is_leader()) return true;
  }
  return false;
}

// Matches a candidate that abandons its election.
bool does_not_win(const StepScene& s, SentenceValues& v) {
  if (!s.runs() || s.was->raft.role() != RoleName::Candidate) return false;
  const raft::Raft& is = s.is->raft;
  const bool again = s.on_lane(server::LaneKind::Node) &&
                     (is.role() == RoleName::PreCandidate || is.term() > s.was->raft.term());
  v.set("term", s.was->raft.term());
  set_majority_values(s.was->raft, v);
  return (follows_nobody(s) || again) && !was_given_up(s);
}

bool nobody_wins(const StepScene& s, SentenceValues& v) {
  return does_not_win(s, v) && nobody_can_win(s);
}

bool stands_alone(const StepScene& s, SentenceValues& v) {
  return stands(s, v) && voters_of(s.is->raft) == 1;
}

bool stands_after_asking(const StepScene& s, SentenceValues& v) {
  return stands(s, v) && s.was->raft.role() == RoleName::PreCandidate &&
         !s.on_lane(server::LaneKind::Node);
}

bool campaigns_on_timeout_now(const StepScene& s, SentenceValues& v) {
  return stands(s, v) && s.arrived(MessageType::TimeoutNow) != nullptr;
}

// An election timer of zero after a tick means that the timeout fired in this step.
bool asks_first(const StepScene& s, SentenceValues& /*v*/) {
  return s.runs_on(server::LaneKind::Node) && s.is->raft.role() == RoleName::PreCandidate &&
         s.is->raft.state().election_elapsed == 0 && voters_of(s.is->raft) != 1;
}

bool would_not_win(const StepScene& s, SentenceValues& /*v*/) {
  return s.runs() && s.was->raft.role() == RoleName::PreCandidate && follows_nobody(s);
}

// -- voters

bool receives_vote_request(const StepScene& s, SentenceValues& v) {
  return peer_says<MessageType::Vote>(s, v) || peer_says<MessageType::PreVote>(s, v);
}

bool votes(const StepScene& s, SentenceValues& v) {
  if (!peer_says<MessageType::Vote>(s, v)) return false;
  const NodeId whom = s.raft_message->from;
  const bool repeated = s.was->raft.vote() == whom && s.was->raft.term() == s.is->raft.term();
  return s.is->raft.vote() == whom && !repeated;
}

bool would_vote(const StepScene& s, SentenceValues& v) {
  return peer_says<MessageType::PreVote>(s, v) && new_answer(s) != nullptr;
}

bool refuses(const StepScene& s, SentenceValues& v) {
  return receives_vote_request(s, v) && new_answer(s) != nullptr && new_answer(s)->reject;
}

bool refuses_having_voted(const StepScene& s, SentenceValues& v) {
  if (!refuses(s, v) || s.raft_message->term != s.is->raft.term()) return false;
  const NodeId vote = s.is->raft.vote();
  v.set("voted", vote == s.is->raft.id() ? "itself" : s.name(vote));
  return vote != NodeId(0) && vote != s.raft_message->from;
}

bool refuses_older_log(const StepScene& s, SentenceValues& v) {
  if (!refuses(s, v)) return false;
  // The member first asks whether it is free to vote.
  const bool has_leader = s.raft_message->term == s.is->raft.term() &&
                          s.is->raft.vote() == NodeId(0) && s.is->raft.leader() != NodeId(0);
  return !has_leader &&
         !s.is->raft.log().is_up_to_date({s.raft_message->log_term, s.raft_message->index});
}

bool refuses_past_term(const StepScene& s, SentenceValues& v) {
  return refuses(s, v) && s.raft_message->term < s.is->raft.term();
}

bool ignores_old_candidate(const StepScene& s, SentenceValues& v) {
  if (!receives_vote_request(s, v)) return false;
  v.set("term", s.raft_message->term);
  return s.raft_message->term < s.is->raft.term();
}

bool ignores_candidate(const StepScene& s, SentenceValues& v) {
  if (!receives_vote_request(s, v) || s.is->raft.leader() == NodeId(0)) return false;
  v.set("leadership", s.is->raft.is_leader()
                          ? "it is the leader"
                          : "its leader is still " + s.name(s.is->raft.leader()));
  return true;
}

// -- candidates

bool hears_vote(const StepScene& s, SentenceValues& v) {
  return peer_says<MessageType::VoteResp>(s, v) || peer_says<MessageType::PreVoteResp>(s, v);
}

bool counts_vote(const StepScene& s, SentenceValues& v) {
  if (!hears_vote(s, v) || s.is->raft.votes() == nullptr || s.was->raft.votes() == nullptr) {
    return false;
  }
  if (s.is->raft.votes()->size() == s.was->raft.votes()->size()) return false;
  // The split vote has already been narrated, so another rejection adds nothing.
  if (was_given_up(s) && nobody_can_win(s)) return false;
  v.set("votes", granted_votes(s.is->raft));
  set_majority_values(s.is->raft, v);
  return true;
}

// A PreVote reply is not a vote, so it has its own sentence.
bool counts_promise(const StepScene& s, SentenceValues& v) {
  return s.arrived(MessageType::PreVoteResp) != nullptr && counts_vote(s, v);
}

}  // namespace

const raftpb::Message* new_answer(const StepScene& s) {
  if (!s.runs()) return nullptr;
  const auto& was = s.was->raft.state().after_append;
  const auto& is = s.is->raft.state().after_append;
  return is.size() > was.size() ? &is.back() : nullptr;
}

void set_majority_values(const raft::Raft& raft, SentenceValues& v) {
  v.set("needed", raft::majority_of(voters_of(raft)));
  v.set("voters", voters_of(raft));
}

bool stands(const StepScene& s, SentenceValues& /*v*/) {
  return s.runs() && s.is->raft.role() == RoleName::Candidate &&
         s.is->raft.term() > s.was->raft.term();
}

bool stops_leading(const StepScene& s, SentenceValues& /*v*/) {
  return s.runs() && s.was->raft.is_leader() && !s.is->raft.is_leader();
}

constexpr auto kElectionOutcomeRows = std::to_array<SentenceTemplate>({
    {"two-lead", kMark, kNeutral, two_lead,
     "{n} becomes leader of term {term}. {m} is still a stale leader of term {old}.",
     "A quorum voted for {n} in term {term}. No message with the higher term has reached {m} yet.",
     "A quorum has moved on to term {term}, so {m} cannot commit new entries.",
     "{n} leads term {term}"},
    otherwise({"leads", kMark, kSafe, leads,
               "{n} becomes leader of term {term} with {votes} of {voters} votes.",
               "{votes} of {voters} is a quorum. Each member votes once per term, so no other "
               "candidate can win term {term}.",
               "A quorum is a majority. Any two quorums overlap, so a term has at most one leader.",
               "{n} leads term {term}"}),
    {"deposed", kMark, kNeutral, deposed,
     "{n} sees the higher term {term} and steps down to follower.",
     "A message carried term {term}, which is higher than the term in which {n} was elected.",
     "A member that sees a higher term adopts it and becomes a follower.", "{n} steps down"},
    otherwise({"lost-majority", kMark, kLost, lost_majority,
               "{n} steps down: it has not heard from a quorum.",
               "Too few members replied within one election timeout. A leader cannot commit "
               "without a quorum.",
               "CheckQuorum: a leader that loses contact with the majority becomes a follower.",
               "{n} steps down"}),
    {"nobody-wins", kMark, kLost, nobody_wins,
     "Split vote: no candidate gets {needed} of {voters} votes in term {term}.",
     "The votes of term {term} are divided, so no candidate can reach the quorum of {needed}.",
     "This term has no leader. The next election timeout starts a new election.", "split vote"},
    otherwise(
        {"does-not-win", kMark, kLost, does_not_win, "{n} fails to win a quorum in term {term}.",
         "Too few members voted for this candidate in term {term}.",
         "A candidate needs the votes of a quorum: a majority of the voters.", "{n} not elected"}),
    {"stands-alone", kStory, kNeutral, stands_alone,
     "{n}, the only voter, becomes a candidate in term {term}.",
     "There is no leader, and {n} needs no vote but its own.",
     "The member is the only voter, so its own vote is a quorum."},
    otherwise({"stands-after-asking", kStory, kNeutral, stands_after_asking,
               "{n} wins the PreVote, becomes a candidate in term {term} and sends RequestVote.",
               "A quorum granted the PreVote, so the member is able to win a real election.",
               "A candidate increments its term, votes for itself and asks the others for votes."}),
    otherwise({"stands-when-told", kStory, kNeutral, campaigns_on_timeout_now,
               "{n} receives TimeoutNow, becomes a candidate in term {term} and sends RequestVote.",
               "The leader is transferring leadership to {n}, so {n} does not wait for its "
               "election timeout.",
               "TimeoutNow transfers leadership: the receiver starts an election at once."}),
    otherwise({"stands", kStory, kNeutral, stands,
               "{n}'s election timeout fires. It becomes a candidate in term {term} and sends "
               "RequestVote.",
               "The member received no heartbeat from a leader within its election timeout.",
               "The election timeout is how long a follower waits to hear from a leader."}),
    {"asks-first", kStory, kNeutral, asks_first,
     "{n}'s election timeout fires. It becomes a pre-candidate and sends PreVote.",
     "The member received no heartbeat from a leader within its election timeout.",
     "PreVote is a trial election. The term stays {term}, so a member that cannot win does not "
     "disrupt the leader."},
    {"would-not-win", kStory, kNeutral, would_not_win,
     "{n} loses the PreVote and becomes a follower again in term {term}.",
     "Too many members rejected the PreVote: they still have a leader, or their logs are more up "
     "to date.",
     "A failed PreVote leaves the term unchanged."},
    {"votes", kStory, kNeutral, votes, "{n} votes for {m} in term {term}.",
     "{n} had not voted in term {term}, and {m}'s log is at least as up to date as {n}'s.",
     "A member grants one vote per term and records it in votedFor."},
    {"refuses-having-voted", kStory, kLost, refuses_having_voted,
     "{n} rejects {m}'s vote request: it voted for {voted} in term {term}.",
     "A member votes once per term. Otherwise two candidates could win the same term.",
     "One vote per term means at most one leader per term."},
    otherwise({"refuses-past-term", kStory, kLost, refuses_past_term,
               "{n} rejects {m}'s vote request: its own term {term} is higher.",
               "{m} is campaigning in a term that {n} has already left.",
               "A request with a stale term is always rejected."}),
    otherwise({"refuses-older-log", kStory, kLost, refuses_older_log,
               "{n} rejects {m}'s vote request: its own log is more up to date.",
               "{m} may lack a committed entry, and a leader must have every committed entry.",
               "Election restriction: a leader must have every committed entry."}),
    otherwise({"refuses", kStory, kLost, refuses,
               "{n} rejects {m}'s vote request: it already has a leader.",
               "A member that knows the leader of a term grants no further vote in that term."}),
});
constexpr RowTable kElectionOutcomes = kElectionOutcomeRows;

constexpr auto kElectionArrivalRows = std::to_array<SentenceTemplate>({
    {"would-vote", kStory, kNeutral, would_vote, "{n} grants {m}'s PreVote.",
     "{n} has not had a recent heartbeat from a leader, and {m}'s log is at least as up to date as "
     "{n}'s.",
     "Granting a PreVote changes neither the term nor votedFor."},
    {"ignores-old", kDetail, kNeutral, ignores_old_candidate,
     "{n} ignores {m}'s vote request from the stale term {term}.",
     "{n} is already in a higher term."},
    {"ignores-candidate", kStory, kLost, ignores_candidate,
     "{n} ignores {m}'s vote request: {leadership}.",
     "{n} leads, or has heard from its leader within the election timeout, so it does not vote for "
     "a replacement.",
     "Leader lease: a follower in contact with its leader ignores vote requests."},
    {"votes-again", kDetail, kNeutral, receives_vote_request,
     "{n} receives a duplicate vote request from {m}.",
     "{m} has asked before, and {n} repeats its reply."},
    {"counts-promise", kStory, kNeutral, counts_promise,
     "{n} has {votes} of the {needed} pre-votes it needs.", "{m} replied to {n}'s PreVote."},
    {"counts-vote", kStory, kNeutral, counts_vote,
     "{n} has {votes} of the {needed} votes it needs.",
     "{m} replied to {n}'s RequestVote. Each voter counts once.",
     "A candidate needs a quorum: a majority of the voters, itself included."},
    {"needs-no-vote", kDetail, kNeutral, hears_vote, "{n} ignores a late vote reply from {m}.",
     "The election is already decided, so the reply cannot change its outcome."},
});
constexpr RowTable kElectionArrivals = kElectionArrivalRows;

}  // namespace orrery::narration
