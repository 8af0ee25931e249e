// JointConfig is the pair of voter sets used for joint consensus (section 6 of the paper). Normally only `incoming`
// has voters. During a membership change, every decision needs a majority in each half separately.
//   from: raft paper section 6; etcd raft quorum/joint.go
#pragma once

#include <array>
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

VoteResult vote_result(const IdSet& voters, const Votes& votes);
VoteResult vote_result(const JointConfig& config, const Votes& votes);

// `acked(id)` gives the index that the voter is known to have.
template <class Acked>
Index committed_index(const IdSet& voters, const Acked& acked) {
  std::array<Index, 9> few;
  std::vector<Index> many;
  if (voters.size() > few.size()) many.resize(voters.size());
  const std::span<Index> indexes =
      many.empty() ? std::span(few).first(voters.size()) : std::span(many);
  std::ranges::transform(voters, indexes.begin(), acked);
  return committed_index(indexes);
}

template <class Acked>
Index committed_index(const JointConfig& config, const Acked& acked) {
  return std::min(committed_index(config.incoming, acked), committed_index(config.outgoing, acked));
}

}  // namespace orrery::raft
