// Checks Raft's safety properties (Figure 3 of the paper) across the members of a cluster, in two forms. Functions
// compare the whole logs of all members at one moment. An incremental record sees each step and remembers everything
// decided so far, so it also catches what no single moment shows, such as two leaders of one term at different times.
//   note: Leader Append-Only concerns one step of one member; see step_violations().
//   from: raft paper Figure 3, 5.4.3
#pragma once

#include <span>
#include <utility>

#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "base/violation.h"
#include "raft/invariants/previous_state.h"
#include "raft/raft.h"

namespace orrery::raft {

using Members = std::span<const Raft* const>;

// At most one leader is elected in a term.
Violations election_safety(Members members);
// Logs that have an entry of the same index and term are equal up to it.
Violations log_matching(Members members);
// A leader of a later term has every entry that is committed.
Violations leader_completeness(Members members);
// No two members commit different entries at one index.
Violations state_machine_safety(Members members);

// Checks all four properties.
Violations cluster_violations(Members members);

class ClusterRecord {
 public:
  // Records one step of one member. After a restart, `before` is default-constructed.
  Violations observe(const PreviousRaftState& before, const Raft& after);

  // The highest index that any member has committed.
  Index committed() const { return last_committed_; }

  ORRERY_FIELDS(leaders_, entries_, committed_, last_committed_);
  friend bool operator==(const ClusterRecord&, const ClusterRecord&) = default;

 private:
  using EntryKey = std::pair<Index, Term>;

  struct Committed {
    Term term;      // of the entry
    Digest digest;  // of the entry
    Term at;        // the term in which it was first seen committed

    ORRERY_FIELDS(term, digest, at);
    friend bool operator==(const Committed&, const Committed&) = default;
  };

  void observe_leader(const Raft& after, Violations& out);
  void observe_entries(const PreviousRaftState& before, const Raft& after, Violations& out);
  void observe_commit(const PreviousRaftState& before, const Raft& after, Violations& out);

  OrderedMap<Term, NodeId> leaders_;
  OrderedMap<EntryKey, Digest> entries_;  // every entry seen, with its predecessor's term
  OrderedMap<Index, Committed> committed_;
  Index last_committed_;
};

}  // namespace orrery::raft
