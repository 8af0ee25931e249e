// Implements the rule for granting a vote. It is a separate file so that a lab can link a student's version instead.
//   from: raft paper 5.2, 5.4.1; etcd raft raft.go (Step), log.go (isUpToDate)
#include "base/safety_rules.h"
#include "raft/election.h"
#include "raft/vote_answer.h"

namespace orrery::raft {

// The last term decides before the length does. A long log may consist of a deposed leader's uncommitted entries, while
// a shorter one with a later last term may have the committed entries that replaced them (section 5.4.1).
bool Log::is_up_to_date(EntryId theirs) const {
  const EntryId ours = last_entry();
  if (theirs.term != ours.term) return theirs.term > ours.term;
  return theirs.index >= ours.index;
}

void on_vote_request(State& raft, const Io& io, const Message& m) {
  // A retransmitted request gets the same answer again. A pre-vote for a later term does not use up this term's vote.
  const bool repeated = raft.vote == m.from;
  const bool free = raft.vote == kNobody && raft.known_leader() == kNobody;
  const bool future = m.type == MessageType::PreVote && m.term > raft.term;
  // A second vote in one term could complete a second majority, and elect a second leader (section 5.2). Learners vote
  // too, because the candidate may know of their promotion before they do (etcd #10998).
  /// True if this member is still free to vote for this candidate in this term. Shows `raft.vote`,
  /// `raft.known_leader()`, `m.from`, `m.term`, `raft.term`.
  const bool can_vote = by_rule(SafetyRule::OneVotePerTerm, repeated || free || future);
  const EntryId last = raft.log.last_entry();
  // Every majority includes a member that has all committed entries. If that member voted for a candidate with an
  // older log, the winner would overwrite them (section 5.4.1).
  /// True if the candidate's log is at least as up to date. Shows `last.term`, `last.index`.
  const bool up_to_date =
      by_rule(SafetyRule::ElectionRestriction, raft.log.is_up_to_date({m.log_term, m.index}));
  const bool granted = can_vote && up_to_date;
  answer_vote(raft, io, m, granted);
  // The answer is only queued: it leaves after this vote is on disk (ready.h). Restarting the timer gives the candidate
  // time to win before this member competes with it (Figure 2).
  if (granted && m.type == MessageType::Vote) {
    raft.election_elapsed = 0;
    raft.vote = m.from;
  }
}

}  // namespace orrery::raft
