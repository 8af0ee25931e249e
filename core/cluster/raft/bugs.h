// Wrong code, which runs only if a user switches on one of etcd's old bugs, or switches off a safety rule. Delete the
// lines that call it, and what remains is correct. bugs.cc tells each story.
//   from: etcd raft raft.go (Step, appendEntry), before the fixes
#pragma once

#include "raft/state.h"

namespace orrery::raft {

void bug_count_unwritten(State& raft, const Io& io, Index index);

// These two return whether the message is dropped.
bool bug_stays_silent(const State& raft, const Io& io, const Message& m);
bool bug_refuses_as_learner(const State& raft);

// Returns true, because the message is still to be handled.
bool keep_leading(State& raft, const Message& m);

}  // namespace orrery::raft
