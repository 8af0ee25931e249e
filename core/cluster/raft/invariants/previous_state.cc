#include "raft/invariants/previous_state.h"

namespace orrery::raft {

PreviousRaftState::PreviousRaftState(const Raft& raft)
    : term_(raft.term()),
      vote_(raft.vote()),
      is_leader_(raft.is_leader()),
      committed_(raft.log().committed()),
      applied_(raft.log().applied()),
      first_(raft.log().first_index()),
      last_(raft.log().last_index()) {
  Index index = last_;
  for (Term& term : terms_) {
    term = raft.log().term_or_zero(index);
    if (index < first_) break;
    --index;
  }
}

bool PreviousRaftState::has(EntryId id) const {
  if (id.index < first_ || id.index > last_) return false;
  const std::uint64_t back = last_ - id.index;
  return back < kKept && terms_.at(back) == id.term;
}

}  // namespace orrery::raft
