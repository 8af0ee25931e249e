// Bug: commits whatever is on the leader's own disk.
#include "raft/replication.h"

namespace orrery::raft {

bool maybe_commit(State& raft, const Io& /*io*/) {
  const ProgressMap& progress = raft.leader().progress;
  const Progress* own = progress.find(raft.id());
  if (own == nullptr || own->match <= raft.log.committed()) return false;
  if (raft.log.term_or_zero(own->match) != raft.term) return false;
  raft.log.commit_to(own->match);
  return true;
}

}  // namespace orrery::raft
