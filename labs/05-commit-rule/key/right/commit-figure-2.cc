// Another design: searches downward for an index N, as Figure 2 words it.
#include "raft/replication.h"

namespace orrery::raft {

bool maybe_commit(State& raft, const Io& /*io*/) {
  const ProgressMap& progress = raft.leader().progress;
  const Index on_majority = committed_index(raft.cluster.voters, [&](NodeId id) {
    const Progress* voter = progress.find(id);
    return voter == nullptr ? Index(0) : voter->match;
  });
  for (Index n = on_majority; n > raft.log.committed(); --n) {
    if (raft.log.term_or_zero(n) != raft.term) continue;
    raft.log.commit_to(n);
    return true;
  }
  return false;
}

}  // namespace orrery::raft
