// Declares the function that replies to a vote request. It has its own header so that a student's vote rule can call
// it.
//   in: election.cc
#pragma once

#include "raft/state.h"

namespace orrery::raft {

// Sends the member's answer to MsgVote or MsgPreVote; it leaves when the member's state is on disk.
void answer_vote(State& raft, const Io& io, const Message& request, bool granted);

}  // namespace orrery::raft
