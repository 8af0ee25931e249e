// Implement the RequestVote handler (Figure 2 and sections 5.2 and 5.4.1 of the Raft paper).
//
// Your function runs in the voter, once for each request. The caller has dealt with the request's term: it has refused
// an older one, and for a real election it has adopted a newer one. Your function can use:
//
//   raft.term               currentTerm
//   raft.vote               votedFor in the current term; kNobody = no vote yet. Set it when you grant a vote
//   raft.known_leader()     the leader of the current term; kNobody = none known
//   raft.log.last_entry()   the voter's last log entry, with .term and .index
//   raft.election_elapsed   the election timer; reset it to 0 when you grant a vote
//   m.from                  candidateId
//   m.log_term, m.index     lastLogTerm and lastLogIndex
//   m.type                  MessageType::Vote for a real election, or
//                           MessageType::PreVote, which asks whether you would vote in the term m.term
//   raft.log.is_up_to_date({m.log_term, m.index})
//                           your other function. Its parameter is an EntryId, with .term and .index
//
// You can compare two terms (Term), two indexes (Index) or two members (NodeId) with ==, < and so on.
//
// Requirements:
//   1. Vote for at most one candidate per term, and for no new one once a leader is known. Grant a repeated request
//      from the same candidate, because the first reply may have been lost.
//   2. Vote only if the candidate's log is at least as up-to-date as yours. The log with the higher last term is more
//      up-to-date. If the last terms are equal, the longer log is.
//   3. Decide a PreVote for a term above raft.term by requirement 2 alone. A PreVote must not change any state.
//      You may refuse a PreVote for any other term, or treat it in the same way.
//   4. Reply exactly once, with answer_vote(raft, io, m, true) or answer_vote(raft, io, m, false).
//
// Grade it with: orrery grade 3 vote.cc
#include "raft/election.h"

namespace orrery::raft {

// Returns whether a log that ends with `theirs` is at least as up-to-date as this one (requirement 2).
bool Log::is_up_to_date(EntryId theirs) const {
  const EntryId ours = last_entry();
  // Your code.
  return false;
}

void on_vote_request(State& raft, const Io& io, const Message& m) {
  // Your code. This placeholder refuses every vote.
  answer_vote(raft, io, m, false);
}

}  // namespace orrery::raft
