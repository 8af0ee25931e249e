// The answer to a request for a vote: what a student's vote rule may call, so it has a header to itself.
//   used by: rules/vote.cc    uses: state.h    in: election.cc
#pragma once

#include "raft/state.h"

namespace orrery::raft {

// Sends the member's answer to MsgVote or MsgPreVote; it leaves when the member's state is on disk.
void answer_vote(State& raft, const Io& io, const Message& request, bool granted);

}  // namespace orrery::raft
