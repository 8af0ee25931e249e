#include "raft/state.h"

#include "base/assert.h"

namespace orrery::raft {

// These replies are promises: "I have this entry" or "you have my vote". If one left before the fsync, a crash could
// break a promise that another member has already counted toward a majority (Figure 2). Other messages promise nothing,
// so a leader may send entries while it is still writing them (thesis 10.2.1). Refusals and replies to a pre-vote
// promise nothing either, but etcd lets them wait with the rest.
static bool waits_for_disk(MessageType type) {
  return type == MessageType::AppResp || type == MessageType::VoteResp ||
         type == MessageType::PreVoteResp;
}

Message& send(State& raft, MessageType type, NodeId to) {
  const bool waits = waits_for_disk(type);
  check(waits || to != raft.id(), "only answers that wait for the disk go to oneself");
  Message& message = (waits ? raft.after_append : raft.messages).emplace_back();
  message.type = type;
  message.to = to;
  message.from = raft.id();
  message.term = raft.term;
  return message;
}

Message& forward_to_leader(State& raft, const Message& m) {
  Message& forwarded = raft.messages.emplace_back(m);
  forwarded.to = raft.known_leader();
  if (forwarded.from == kNobody) forwarded.from = raft.id();
  return forwarded;
}

}  // namespace orrery::raft
