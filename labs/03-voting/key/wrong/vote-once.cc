// Bug: refuses a repeated request from the candidate that it voted for.
#include "raft/election.h"

namespace orrery::raft {

// Returns whether a log that ends with `theirs` is at least as up-to-date as this one.
bool Log::is_up_to_date(EntryId theirs) const {
  const EntryId ours = last_entry();
  if (theirs.term != ours.term) return theirs.term > ours.term;
  return theirs.index >= ours.index;
}

void on_vote_request(State& raft, const Io& io, const Message& m) {
  const bool is_free = raft.vote == kNobody && raft.known_leader() == kNobody;
  const bool asks_only = m.type == MessageType::PreVote && m.term > raft.term;
  const bool granted = (is_free || asks_only) && raft.log.is_up_to_date({m.log_term, m.index});
  answer_vote(raft, io, m, granted);
  if (granted && !asks_only) {
    raft.vote = m.from;
    raft.election_elapsed = 0;
  }
}

}  // namespace orrery::raft
