// Reference solution: the leader counts replicas only for entries of its current term.
#include "raft/replication.h"

namespace orrery::raft {

bool maybe_commit(State& raft, const Io& /*io*/) {
  const ProgressMap& progress = raft.leader().progress;
  const Index on_majority = committed_index(raft.cluster.voters, [&](NodeId id) {
    const Progress* voter = progress.find(id);
    return voter == nullptr ? Index(0) : voter->match;
  });
  if (on_majority <= raft.log.committed()) return false;
  if (raft.log.term_or_zero(on_majority) != raft.term) return false;
  raft.log.commit_to(on_majority);
  return true;
}

}  // namespace orrery::raft
