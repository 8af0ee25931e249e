// Another design: decides a PreVote first, and records a vote before it replies.
#include "raft/election.h"

namespace orrery::raft {

// Returns whether a log that ends with `theirs` is at least as up-to-date as this one.
bool Log::is_up_to_date(EntryId theirs) const {
  const EntryId ours = last_entry();
  if (theirs.term != ours.term) return theirs.term > ours.term;
  return theirs.index >= ours.index;
}

void on_vote_request(State& raft, const Io& io, const Message& m) {
  const bool is_current = raft.log.is_up_to_date({m.log_term, m.index});
  if (m.type == MessageType::PreVote)
    return answer_vote(raft, io, m, is_current && m.term > raft.term);
  const bool is_taken = raft.vote != kNobody || raft.known_leader() != kNobody;
  if (!is_current || (is_taken && raft.vote != m.from)) return answer_vote(raft, io, m, false);
  raft.vote = m.from;
  raft.election_elapsed = 0;
  answer_vote(raft, io, m, true);
}

}  // namespace orrery::raft
