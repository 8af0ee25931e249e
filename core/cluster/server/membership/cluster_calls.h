// A call of the Cluster service, which lists the members or changes them.
//
//   Admit      check that the change leaves the cluster a majority. Only the leader can tell whether a learner is ready
//              for its promotion, so that call may first catch up or be forwarded (calls/leader_wait.h)
//   Propose    hand the change to Raft
//   WaitApply  sleep until this member has applied it
//   Serve      read the list of members. A list goes straight here, or through WaitRead if it is linearizable
//   Answer     send the result to the client
#pragma once

#include <cstdint>
#include <optional>

#include "base/field_reflection.h"
#include "proto/raftpb.h"
#include "server/calls/leader_wait.h"
#include "server/simulator/lane.h"

namespace orrery::server {

struct ClusterCall {
  enum class [[nodiscard]] Phase : std::uint8_t {
    Admit,
    CatchUp,
    Forward,
    WaitPeer,
    Propose,
    WaitApply,
    WaitRead,
    Serve,
    Answer
  };
  Phase phase = Phase::Admit;
  // A member's own calls, which publish its name or set the cluster's version, are plain entries and have no change.
  std::optional<raftpb::ConfChange> change;
  LeaderWait wait;

  ORRERY_FIELDS(phase, change, wait);
  friend bool operator==(const ClusterCall&, const ClusterCall&) = default;
};
using ClusterPhase = ClusterCall::Phase;

// Runs one phase of the handler numbered `no`, and returns the next.
std::optional<ClusterPhase> cluster_call(Context& context, std::uint64_t no, HandlerLane& handler);

}  // namespace orrery::server
