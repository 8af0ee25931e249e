// The read lane makes reads linearizable: each must see every write that was acknowledged before it began.
//
// The local store alone cannot promise that. This member may lag, or be cut off without knowing it, even if it thinks
// that it leads. Sending each read through the log would be safe, but would cost an fsync. ReadIndex gets the same
// result from two facts (thesis 6.4):
// - Every acknowledged write is committed. So it is at or below the leader's commit index, provided that the leader
//   still leads, which a round of heartbeats confirms (raft/reads.h). That index is the read index.
// - A store that has applied the log up to the read index has all those writes. It may have later ones too, which
//   does no harm.
// So any member can serve a read, and none writes to its disk. Here is the whole loop, with its phases on the left:
//
//   SendReadIndex  wait for readers, take all that wait as one round, and ask the leader for a read index
//   WaitIndex      wait for the answer, and ask again every 500 ms
//                  if the leader changes or the time is up, go to Release with an error
//   WaitApplied    wait until this member has applied the log up to the read index
//   Release        wake the readers of the round, and begin again
//
// One round serves any number of readers. But a reader that arrives during a round must wait for the next, because a
// write may have been acknowledged after this round's index was chosen.
//
// Example: the leader has acknowledged `put a 1`, which is entry 5. A client asks a follower whose apply lane lags.
//
//                                 next phase    read index  applied  a is in its store
//   the follower asks the leader  wait-index    unknown     4        no
//   the leader answers            wait-applied  5           4        no
//   the apply lane catches up     release       5           5        yes
//
// This lane reads no key. Each released handler then reads the local store itself (reads/serve_read.cc).
//
//   also in: simulator/lane.cc
//   from: etcd server/etcdserver/v3_server.go (linearizableReadLoop); raft thesis 6.4
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "base/field_reflection.h"
#include "base/result.h"
#include "server/simulator/lane.h"

namespace orrery::server {

struct ReadLane {
  enum class [[nodiscard]] Phase : std::uint8_t { SendReadIndex, WaitIndex, WaitApplied, Release };
  Phase phase = Phase::SendReadIndex;
  std::vector<std::uint64_t> waiting;  // handlers for the next round
  std::vector<std::uint64_t> round;    // handlers of this round
  std::vector<std::uint64_t> ids;      // request ids sent in this round
  Index index;                         // the read index of this round
  Nanos retry_at;
  Nanos give_up_at;
  std::optional<Error> error;   // why this round has failed
  bool leader_changed = false;  // the leader has changed while the round was in WaitIndex

  // -- The simulator's bookkeeping: what digests cover
  template <class F>
  void fields(F&& f) const {
    f("phase", phase), f("waiting", waiting), f("round", round), f("ids", ids), f("index", index);
    f("retry_at", retry_at), f("give_up_at", give_up_at), f("error", error);
    if (leader_changed) f("leader_changed", leader_changed);
  }
  friend bool operator==(const ReadLane&, const ReadLane&) = default;
};
std::string_view to_text(ReadLane::Phase phase);

// Runs one phase, and returns the next.
ReadLane::Phase read_loop(Context& context, ReadLane& lane);
Readiness read_readiness(const ConstContext& context);
// Tells the lane that the server has seen a new leader, which ends a round that is still waiting for its index.
void notify_leader_changed(Context& context);

}  // namespace orrery::server
