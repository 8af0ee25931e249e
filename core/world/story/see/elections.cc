// Elections: when a member leads, stands, votes, gives up.
#include <algorithm>

#include "story/finders.h"
#include "story/words.h"

namespace orrery::story {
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

std::size_t majority_in(const raft::Raft& raft) {
  return raft::majority_of(voters_of(raft));
}

bool begins_to_lead(const StepScene& s) {
  return s.runs() && s.is->raft.is_leader() && !s.was->raft.is_leader();
}

bool stops_leading(const StepScene& s) {
  return s.runs() && s.was->raft.is_leader() && !s.is->raft.is_leader();
}

// Another member that leads an earlier term; 0 = none.
std::uint32_t outdated_leader(const StepScene& s) {
  for (std::uint32_t no = 1; no <= s.after.member_count(); ++no) {
    const server::Member& other = s.after.member(no);
    if (no == s.member || !other.up() || !other.running().raft.is_leader()) continue;
    if (other.running().raft.term() < s.is->raft.term()) return no;
  }
  return 0;
}

// It stood for a term and has stopped, though it knows of nobody who won.
bool gives_up_standing(const StepScene& s) {
  if (!s.runs() || s.was->raft.role() != RoleName::Candidate) return false;
  const raft::Raft& is = s.is->raft;
  const bool lost = is.role() == RoleName::Follower && is.term() == s.was->raft.term() &&
                    is.leader() == NodeId(0);
  const bool again = s.on_lane(server::LaneKind::Node) &&
                     (is.role() == RoleName::PreCandidate || is.term() > s.was->raft.term());
  return lost || again;
}

// Do the votes that were cast in this term, and those that nobody can know, leave everyone short of a majority?
bool nobody_can_win(const StepScene& s) {
  const Term term = s.was->raft.term();
  std::vector<NodeId> votes;
  std::size_t unknown = 0;
  for (const NodeId id : s.was->raft.cluster().voters.ids()) {
    const std::uint32_t no = s.before.number_of(id);
    const bool is_up = no != 0 && s.before.member(no).up();
    const raft::Raft* raft = is_up ? &s.before.member(no).running().raft : nullptr;
    if (raft == nullptr || raft->term() > term) {
      ++unknown;
    } else if (raft->term() == term && raft->vote() != NodeId(0)) {
      votes.push_back(raft->vote());
    } else {
      ++unknown;  // it may still vote
    }
  }
  return std::ranges::all_of(votes, [&](NodeId who) {
    const auto count = static_cast<std::size_t>(std::ranges::count(votes, who));
    return count + unknown < majority_in(s.was->raft);
  });
}

// Did somebody else stand for the same term, and has given up before? Then it has been told.
bool was_given_up(const StepScene& s) {
  for (std::uint32_t no = 1; no <= s.before.member_count(); ++no) {
    if (no == s.member || !s.before.member(no).up()) continue;
    const raft::Raft& other = s.before.member(no).running().raft;
    const bool stood = other.term() == s.was->raft.term() && other.vote() == other.id();
    if (stood && other.role() != RoleName::Candidate && !other.is_leader()) return true;
  }
  return false;
}

void tell_term(const StepScene& s, Values& v) {
  v.set("term", s.is->raft.term());
}

// It has begun to stand for a new term.
bool begins_to_stand(const StepScene& s) {
  return s.runs() && s.is->raft.role() == RoleName::Candidate &&
         s.is->raft.term() > s.was->raft.term();
}

const raftpb::Message* vote_request(const StepScene& s) {
  const raftpb::Message* vote = s.arrived(MessageType::Vote);
  return vote != nullptr ? vote : s.arrived(MessageType::PreVote);
}

const raftpb::Message* vote_answer(const StepScene& s) {
  const raftpb::Message* answer = s.arrived(MessageType::VoteResp);
  return answer != nullptr ? answer : s.arrived(MessageType::PreVoteResp);
}

void tell_candidate(const StepScene& s, const raftpb::Message& message, Values& v) {
  v.set_member("m", s.after.number_of(message.from));
}

// What the member is going to answer to the message that has just come.
const raftpb::Message* refusal(const StepScene& s) {
  const raftpb::Message* request = vote_request(s);
  const raftpb::Message* answer = request == nullptr ? nullptr : new_answer(s);
  return answer != nullptr && answer->reject ? request : nullptr;
}

}  // namespace

const raftpb::Message* new_answer(const StepScene& s) {
  if (!s.runs()) return nullptr;
  const auto& was = s.was->raft.state().after_append;
  const auto& is = s.is->raft.state().after_append;
  return is.size() > was.size() ? &is.back() : nullptr;
}

bool two_lead(const StepScene& s, Values& v) {
  if (!begins_to_lead(s)) return false;
  const std::uint32_t other = outdated_leader(s);
  if (other == 0) return false;
  tell_term(s, v);
  v.set_member("m", other);
  v.set("old", s.after.member(other).running().raft.term());
  return true;
}

// The vote that decides has not been counted in the world before.
bool leads(const StepScene& s, Values& v) {
  if (!begins_to_lead(s)) return false;
  tell_term(s, v);
  v.set("votes", granted_votes(s.was->raft) + 1);
  v.set("voters", voters_of(s.is->raft));
  return true;
}

bool deposed(const StepScene& s, Values& v) {
  if (!stops_leading(s) || s.is->raft.term() == s.was->raft.term()) return false;
  tell_term(s, v);
  return true;
}

bool lost_majority(const StepScene& s, Values& /*v*/) {
  return stops_leading(s) && s.on_lane(server::LaneKind::Node);
}

bool nobody_wins(const StepScene& s, Values& v) {
  if (!gives_up_standing(s) || !nobody_can_win(s) || was_given_up(s)) return false;
  v.set("term", s.was->raft.term());
  v.set("needed", majority_in(s.was->raft));
  v.set("voters", voters_of(s.was->raft));
  return true;
}

bool does_not_win(const StepScene& s, Values& v) {
  if (!gives_up_standing(s) || was_given_up(s)) return false;
  v.set("term", s.was->raft.term());
  return true;
}

bool stands_alone(const StepScene& s, Values& v) {
  if (!begins_to_stand(s) || voters_of(s.is->raft) != 1) return false;
  tell_term(s, v);
  return true;
}

bool stands_after_asking(const StepScene& s, Values& v) {
  if (!begins_to_stand(s) || s.was->raft.role() != RoleName::PreCandidate) return false;
  if (s.on_lane(server::LaneKind::Node)) return false;
  tell_term(s, v);
  return true;
}

bool stands_when_told(const StepScene& s, Values& v) {
  if (!begins_to_stand(s) || s.arrived(MessageType::TimeoutNow) == nullptr) return false;
  tell_term(s, v);
  return true;
}

bool stands(const StepScene& s, Values& v) {
  if (!begins_to_stand(s)) return false;
  tell_term(s, v);
  return true;
}

// A tick that doesn't end a member's patience makes it shorter.
bool asks_first(const StepScene& s, Values& v) {
  if (!s.runs() || !s.on_lane(server::LaneKind::Node)) return false;
  if (s.is->raft.role() != RoleName::PreCandidate) return false;
  if (s.is->raft.state().election_elapsed != 0 || voters_of(s.is->raft) == 1) return false;
  tell_term(s, v);
  return true;
}

bool would_not_win(const StepScene& s, Values& v) {
  if (!s.runs() || s.was->raft.role() != RoleName::PreCandidate) return false;
  const raft::Raft& is = s.is->raft;
  const bool lost = is.role() == RoleName::Follower && is.term() == s.was->raft.term() &&
                    is.leader() == NodeId(0);
  if (!lost) return false;
  tell_term(s, v);
  return true;
}

bool votes(const StepScene& s, Values& v) {
  const raftpb::Message* request = s.arrived(MessageType::Vote);
  if (request == nullptr || s.is->raft.vote() != request->from) return false;
  const bool repeated =
      s.was->raft.vote() == request->from && s.was->raft.term() == s.is->raft.term();
  if (repeated) return false;
  tell_term(s, v);
  tell_candidate(s, *request, v);
  return true;
}

bool refuses_having_voted(const StepScene& s, Values& v) {
  const raftpb::Message* request = refusal(s);
  if (request == nullptr || request->term != s.is->raft.term()) return false;
  const NodeId vote = s.is->raft.vote();
  if (vote == NodeId(0) || vote == request->from) return false;
  tell_candidate(s, *request, v);
  tell_term(s, v);
  v.set("voted", vote == s.is->raft.id() ? "itself" : s.name(vote));
  return true;
}

bool refuses_older_log(const StepScene& s, Values& v) {
  const raftpb::Message* request = refusal(s);
  if (request == nullptr) return false;
  if (s.is->raft.log().is_up_to_date({request->log_term, request->index})) return false;
  tell_candidate(s, *request, v);
  return true;
}

bool refuses_past_term(const StepScene& s, Values& v) {
  const raftpb::Message* request = refusal(s);
  if (request == nullptr || request->term >= s.is->raft.term()) return false;
  tell_candidate(s, *request, v);
  tell_term(s, v);
  return true;
}

bool refuses(const StepScene& s, Values& v) {
  const raftpb::Message* request = refusal(s);
  if (request == nullptr) return false;
  tell_candidate(s, *request, v);
  return true;
}

bool learns_term(const StepScene& s, Values& v) {
  if (!s.runs() || s.is->raft.term() <= s.was->raft.term()) return false;
  tell_term(s, v);
  return true;
}

// -- arrivals without an outcome

bool would_vote(const StepScene& s, Values& v) {
  const raftpb::Message* request = s.arrived(MessageType::PreVote);
  if (request == nullptr || new_answer(s) == nullptr) return false;
  tell_candidate(s, *request, v);
  return true;
}

bool ignores_old_candidate(const StepScene& s, Values& v) {
  const raftpb::Message* request = vote_request(s);
  if (request == nullptr || request->term >= s.is->raft.term()) return false;
  tell_candidate(s, *request, v);
  v.set("term", request->term);
  return true;
}

bool ignores_candidate(const StepScene& s, Values& v) {
  const raftpb::Message* request = vote_request(s);
  if (request == nullptr || s.is->raft.leader() == NodeId(0)) return false;
  tell_candidate(s, *request, v);
  v.set("reason",
        s.is->raft.is_leader() ? "it leads" : "it still follows " + s.name(s.is->raft.leader()));
  return true;
}

bool votes_again(const StepScene& s, Values& v) {
  const raftpb::Message* request = vote_request(s);
  if (request == nullptr) return false;
  tell_candidate(s, *request, v);
  return true;
}

bool counts_vote(const StepScene& s, Values& v) {
  const raftpb::Message* answer = vote_answer(s);
  if (answer == nullptr || s.is->raft.votes() == nullptr || s.was->raft.votes() == nullptr) {
    return false;
  }
  if (s.is->raft.votes()->size() == s.was->raft.votes()->size()) return false;
  // That nobody wins the term has been told: one more refusal says nothing new.
  if (was_given_up(s) && nobody_can_win(s)) return false;
  tell_candidate(s, *answer, v);
  v.set("votes", granted_votes(s.is->raft));
  v.set("needed", majority_in(s.is->raft));
  return true;
}

// An answer to "could I win?" is no vote yet.
bool counts_promise(const StepScene& s, Values& v) {
  return s.arrived(MessageType::PreVoteResp) != nullptr && counts_vote(s, v);
}

bool needs_no_vote(const StepScene& s, Values& v) {
  const raftpb::Message* answer = vote_answer(s);
  if (answer == nullptr) return false;
  tell_candidate(s, *answer, v);
  return true;
}

}  // namespace orrery::story
