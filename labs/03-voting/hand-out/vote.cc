// Implement the RequestVote handler (Figure 2 and sections 5.2 and 5.4.1 of the Raft paper).
//
// Your function runs in the voter, once for each request. It can use:
//
//   raft.term               currentTerm
//   raft.vote               votedFor in the current term; kNobody = no vote yet
//   raft.known_leader()     the leader of the current term; kNobody = none known
//   raft.log.last_entry()   the voter's last log entry, with .term and .index
//   raft.election_elapsed   the election timer; reset it to 0 when you grant a vote
//   m.from                  candidateId
//   m.log_term, m.index     lastLogTerm and lastLogIndex
//   m.type                  MessageType::Vote for a real election, or
//                           MessageType::PreVote, which asks whether you would vote in the term m.term
//
// Requirements:
//   1. Vote for at most one candidate per term, and for no new one once a leader is known. Grant a repeated request
//      from the same candidate, because the first reply may have been lost.
//   2. Vote only if the candidate's log is at least as up-to-date as yours. The log with the higher last term is more
//      up-to-date. If the last terms are equal, the longer log is.
//   3. Decide a PreVote for a term above raft.term by rule 2 alone. A PreVote must not change any state.
//   4. Reply exactly once, with answer_vote(raft, io, m, true) or answer_vote(raft, io, m, false).
//
// Grade it with: orrery grade voting vote.cc
#include "raft/election.h"
#include "raft/vote_answer.h"

namespace orrery::raft {

// Returns whether a log that ends with `theirs` is at least as up-to-date as this one (rule 2).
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
