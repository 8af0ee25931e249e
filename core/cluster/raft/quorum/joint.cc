#include "raft/quorum/joint.h"

namespace orrery::raft {

IdSet JointConfig::ids() const {
  IdSet out = incoming;
  for (const NodeId id : outgoing) out.add(id);
  return out;
}

VoteTally tally(const IdSet& voters, const Votes& votes) {
  VoteTally count;
  for (const auto& [id, grant] : votes) {
    if (voters.contains(id)) ++(grant ? count.granted : count.rejected);
  }
  return count;
}

VoteResult vote_result(const IdSet& voters, const Votes& votes) {
  const VoteTally count = tally(voters, votes);
  return vote_result(voters.size(), count.granted, count.rejected);
}

VoteResult vote_result(const JointConfig& config, const Votes& votes) {
  const VoteResult incoming = vote_result(config.incoming, votes);
  const VoteResult outgoing = vote_result(config.outgoing, votes);
  if (incoming == outgoing) return incoming;
  // Losing either half loses the election. Otherwise one half is still undecided.
  if (incoming == VoteResult::Lost || outgoing == VoteResult::Lost) return VoteResult::Lost;
  return VoteResult::Pending;
}

}  // namespace orrery::raft
