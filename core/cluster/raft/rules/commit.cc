// Implements the rule by which a leader advances its commit index. It is a separate file so that a lab can link a
// student's version instead.
//   from: raft paper 5.3, 5.4.2; etcd raft raft.go (maybeCommit), log.go (maybeCommit)
#include "base/safety_rules.h"
#include "raft/replication.h"

namespace orrery::raft {

bool maybe_commit(State& raft, const Io& /*io*/) {
  const ProgressMap& progress = raft.leader().progress;
  const auto match_of = [&](NodeId id) {
    const Progress* voter = progress.find(id);
    return voter == nullptr ? Index(0) : voter->match;
  };
  // An entry on fewer members may be missing from the majority that elects the next leader (section 5.3).
  const Index on_majority = follows(SafetyRule::CommitQuorum)
                                ? committed_index(raft.cluster.voters, match_of)
                                : raft.log.last_index();
  const bool is_uncommitted = on_majority > raft.log.committed();
  /// Go on only if a majority has an entry after commitIndex. Shows `on_majority`, `raft.log.committed()`.
  if (!is_uncommitted) return false;
  // A majority is not enough for an entry of an earlier term: a candidate whose last entry has a later term can still
  // win and overwrite it (section 5.4.2, Figure 8).
  const Term entry_term = raft.log.term_or_zero(on_majority);
  const bool is_own_term = entry_term == raft.term;
  /// Go on only if the entry is of the leader's own term. Shows `on_majority`, `entry_term`, `raft.term`.
  if (!by_rule(SafetyRule::CommitOwnTerm, is_own_term)) return false;
  raft.log.commit_to(on_majority);
  return true;
}

}  // namespace orrery::raft
