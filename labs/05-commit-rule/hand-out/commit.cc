// Fix the leader's commit rule (Figure 2 and section 5.4 of the Raft paper).
//
// A committed entry must never be lost, because the client is told OK. This function runs in the leader whenever a
// member's matchIndex advances, and returns whether commitIndex advanced. It can use:
//
//   committed_index(raft.cluster.voters, f)   the highest index that a majority has; f returns a member's matchIndex
//   raft.log.committed()                      commitIndex
//   raft.log.commit_to(index)                 raises commitIndex to the index
//   raft.log.term_or_zero(index)              the term of the entry at the index
//   raft.term                                 currentTerm
//
// The code below has a bug: as in Figure 8, it can commit an entry that is later overwritten. Find the bug and fix it.
//
// Grade it with: orrery grade commit-rule commit.cc
#include "raft/replication.h"

namespace orrery::raft {

bool maybe_commit(State& raft, const Io& /*io*/) {
  const ProgressMap& progress = raft.leader().progress;
  const Index on_majority = committed_index(raft.cluster.voters, [&](NodeId id) {
    const Progress* voter = progress.find(id);
    return voter == nullptr ? Index(0) : voter->match;
  });
  if (on_majority <= raft.log.committed()) return false;
  raft.log.commit_to(on_majority);
  return true;
}

}  // namespace orrery::raft
