// Bug: never commits entries from earlier terms, which also blocks the entries after them.
#include "raft/replication.h"

namespace orrery::raft {

bool maybe_commit(State& raft, const Io& /*io*/) {
  const ProgressMap& progress = raft.leader().progress;
  const Index on_majority = committed_index(raft.cluster.voters, [&](NodeId id) {
    const Progress* voter = progress.find(id);
    return voter == nullptr ? Index(0) : voter->match;
  });
  if (on_majority <= raft.log.committed()) return false;
  for (Index index = raft.log.committed() + 1; index <= on_majority; ++index) {
    if (raft.log.term_or_zero(index) != raft.term) return false;
  }
  raft.log.commit_to(on_majority);
  return true;
}

}  // namespace orrery::raft
