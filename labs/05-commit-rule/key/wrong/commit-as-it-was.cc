// Bug: still commits an entry from an earlier term by counting replicas.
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
