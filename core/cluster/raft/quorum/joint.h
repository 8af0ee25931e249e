// JointConfig is the pair of voter sets used for joint consensus (section 6 of the paper). Normally only `incoming`
// has voters. During a membership change, every decision needs a majority in each half separately.
//   from: raft paper section 6; etcd raft quorum/joint.go
#pragma once

#include <algorithm>
#include <functional>
#include <vector>

#include "base/field_reflection.h"
#include "raft/quorum/id_map.h"
#include "raft/quorum/majority.h"

namespace orrery::raft {

struct JointConfig {
  IdSet incoming;  // the voters of the new configuration
  IdSet outgoing;  // the voters of the old one; empty unless joint

  bool is_joint() const { return !outgoing.empty(); }

  bool contains(NodeId id) const { return incoming.contains(id) || outgoing.contains(id); }

  // The voters of both halves.
  IdSet ids() const;

  ORRERY_FIELDS(incoming, outgoing);
  friend bool operator==(const JointConfig&, const JointConfig&) = default;
};

using Votes = IdMap<bool>;  // true = granted; absent = no reply yet

struct VoteTally {
  std::size_t granted = 0;
  std::size_t rejected = 0;
};

// Counts the replies of these voters, and ignores any others.
VoteTally tally(const IdSet& voters, const Votes& votes);

VoteResult vote_result(const IdSet& voters, const Votes& votes);
VoteResult vote_result(const JointConfig& config, const Votes& votes);

// Returns the highest index that a majority has, which is the median of the voters' indexes (majority.cc).
// `acked(id)` gives the index that the voter is known to have.
template <class Acked>
Index committed_index(const IdSet& voters, const Acked& acked) {
  std::vector<Index> indexes(voters.size());
  std::ranges::transform(voters, indexes.begin(), acked);
  return committed_index(indexes);
}

template <class Acked>
Index committed_index(const JointConfig& config, const Acked& acked) {
  return std::min(committed_index(config.incoming, acked), committed_index(config.outgoing, acked));
}

}  // namespace orrery::raft
