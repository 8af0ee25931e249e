// ReadOnly queues ReadIndex requests until the leader has confirmed its leadership. A read records the commit index
// at its arrival. Once a majority acknowledges a later heartbeat, no newer leader can have committed anything before
// the read arrived. Confirming one read also confirms all earlier ones.
//   from: raft paper section 8, thesis 6.4; etcd raft read_only.go
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "base/field_reflection.h"
#include "proto/raftpb.h"
#include "raft/quorum/joint.h"

namespace orrery::raft {

// A read that may go ahead once `index` is applied.
struct ReadState {
  Index index;
  Blob context;  // the caller's ID for the read

  ORRERY_FIELDS(index, context);
  friend bool operator==(const ReadState&, const ReadState&) = default;
};

struct PendingRead {
  raftpb::Message request;  // MsgReadIndex; local if `from` is 0 or the leader
  Index index;              // the commit index when the request arrived
  Votes acks;               // members that acknowledged a heartbeat with its context

  const Blob& context() const { return request.entries.front().data; }

  ORRERY_FIELDS(request, index, acks);
  friend bool operator==(const PendingRead&, const PendingRead&) = default;
};

class ReadOnly {
 public:
  // Queues a read at this commit index, unless one with the same context is queued already.
  void add(const raftpb::Message& request, Index committed);

  // Counts a heartbeat reply. Returns the replies so far, which are none if no such read is waiting.
  Votes acknowledge(NodeId from, const Blob& context);

  // Removes and returns the read with this context and all earlier ones.
  std::vector<PendingRead> release(const Blob& context);

  // The context that heartbeats carry; empty = no read is waiting.
  Blob newest_context() const { return queue_.empty() ? Blob() : queue_.back().context(); }

  const std::vector<PendingRead>& queue() const { return queue_; }

  ORRERY_FIELDS(queue_);
  friend bool operator==(const ReadOnly&, const ReadOnly&) = default;

 private:
  std::vector<PendingRead> queue_;  // in order of arrival
};

}  // namespace orrery::raft
