// Bug: waits for every member, so one failure stops the cluster.
#include "raft/replication.h"

namespace orrery::raft {

bool maybe_commit(State& raft, const Io& /*io*/) {
  const ProgressMap& progress = raft.leader().progress;
  Index on_all = raft.log.last_index();
  for (const auto& [id, member] : progress) on_all = std::min(on_all, member.match);
  if (on_all <= raft.log.committed()) return false;
  if (raft.log.term_or_zero(on_all) != raft.term) return false;
  raft.log.commit_to(on_all);
  return true;
}

}  // namespace orrery::raft
