// Looks at a handler without knowing its kind. Phases with the same name wait for the same thing in every kind of call,
// so the scheduler, the debugger and scripts need only the name.
#pragma once

#include <cstdint>
#include <string_view>

#include "server/calls/handler_lane.h"

namespace orrery::server {

enum class CallPhase : std::uint8_t {
  Admit,           // authenticate and validate the call
  Propose,         // give the request an ID, and propose it to Raft
  WaitApply,       // wait until the apply lane hands over the response
  WaitRead,        // wait until the read lane has confirmed that the store is current
  Serve,           // answer from this member's own state
  Read,            // the second half of Serve, only for a read that is held
  CheckPassword,   // compare a login's password with the stored hash
  Confirm,         // check that no user or role has changed since CheckPassword
  Renew,           // find the lease on the primary lessor
  WaitRevoked,     // wait until an expired lease is revoked
  Refresh,         // restart the lease's time
  CatchUp,         // wait until the entries that were committed on arrival are applied
  Forward,         // send the call to the leader
  WaitPeer,        // wait for the leader's answer
  WaitLeader,      // wait until a leadership transfer is complete
  Defrag,          // copy the backend into a new file
  SnapshotCommit,  // commit the backend before a backup
  SnapshotSend,    // send one message of the backend's file
  Answer           // send the response or the error, and end
};
std::string_view to_text(CallPhase phase);

CallPhase phase_of(const HandlerLane& handler);

// Each returns null if the handler has no such part.
const LeaderWait* leader_wait_of(const HandlerLane& handler);
LeaderWait* leader_wait_of(HandlerLane& handler);
const HeldRead* held_read_of(const HandlerLane& handler);
const DefragFrame* defrag_of(const HandlerLane& handler);
// The backend commit with which a defragmentation or a backup begins.
const CommitFrame* commit_of(const HandlerLane& handler);

}  // namespace orrery::server
