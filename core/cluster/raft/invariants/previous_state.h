// PreviousRaftState saves the few numbers from before a step that the per-step Raft invariants compare against. Keeping
// a full copy instead would force the member to copy everything that it modifies (copy-on-write).
#pragma once

#include <array>
#include <cstddef>

#include "raft/raft.h"

namespace orrery::raft {

class PreviousRaftState {
 public:
  // Matches a default-constructed Raft.
  PreviousRaftState() = default;
  PreviousRaftState(const Raft& raft);  // NOLINT(google-explicit-constructor): it stands for it

  Term term() const { return term_; }
  NodeId vote() const { return vote_; }
  bool is_leader() const { return is_leader_; }
  Index committed() const { return committed_; }
  Index applied() const { return applied_; }
  EntryId last_entry() const { return {terms_[0], last_}; }
  // Reports whether the entry was in the log. Also false for entries too old to be remembered, which are then checked
  // again.
  bool has(EntryId id) const;

 private:
  static constexpr std::size_t kKept = 4;

  Term term_;
  NodeId vote_;
  bool is_leader_ = false;
  Index committed_;
  Index applied_;
  Index first_{1};
  Index last_;
  std::array<Term, kKept> terms_;  // of the last entries, the newest first
};

}  // namespace orrery::raft
