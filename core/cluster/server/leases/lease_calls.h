// A call that asks for a lease's time to live, or for the list of leases.
//
//   Admit    check who is calling. For a time to live, the leader first catches up, and a follower forwards the call
//   Serve    read the lessor
//   Answer   send the result to the client
#pragma once

#include <cstdint>
#include <optional>

#include "base/field_reflection.h"
#include "proto/rpc/rpc.h"
#include "server/calls/leader_wait.h"
#include "server/simulator/lane.h"

namespace orrery::server {

struct LeaseQueryCall {
  enum class [[nodiscard]] Phase : std::uint8_t {
    Admit,
    CatchUp,
    Forward,
    WaitPeer,
    Serve,
    Answer
  };
  Phase phase = Phase::Admit;
  LeaderWait wait;

  ORRERY_FIELDS(phase, wait);
  friend bool operator==(const LeaseQueryCall&, const LeaseQueryCall&) = default;
};
using LeaseQueryPhase = LeaseQueryCall::Phase;

// Runs one phase of the handler numbered `no`, and returns the next.
std::optional<LeaseQueryPhase> lease_query_call(Context& context, std::uint64_t no,
                                                HandlerLane& handler);

// Returns the request as it goes into the log, where a grant always has a lease ID.
rpc::Request lease_proposal(Context& context, const rpc::LeaseRequest& request);

}  // namespace orrery::server
