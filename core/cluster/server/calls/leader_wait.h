// Three calls can be served only by the leader, from its own memory: a lease's renewal, the question of its time to
// live, and a learner's promotion. Raft does not see them, so they have two waits of their own:
//
//   CatchUp            the member first applies the entries that were committed when the call arrived
//   Forward, WaitPeer  a follower sends the call to the leader, and passes the answer on
//
//   in: wait_applied.cc, forwarding.cc
#pragma once

#include <cstdint>
#include <optional>

#include "base/field_reflection.h"
#include "base/strong_types.h"
#include "server/simulator/lane.h"
#include "server/simulator/packet.h"

namespace orrery::server {

struct LeaderWait {
  Index awaited;         // the entry that CatchUp waits for, or 0 if the call has not been there
  Address forwarded_to;  // the member whose answer WaitPeer waits for
  Nanos retry_at;        // when the current wait ends at the latest
  std::optional<Nanos> dials_until;  // set while it tries to connect to `forwarded_to`
  bool was_hanging = false;          // at the last look, that member could not answer
  bool is_answered = false;          // it has, and its answer is now the call's

  ORRERY_FIELDS(awaited, forwarded_to, retry_at, dials_until, was_hanging, is_answered);
  friend bool operator==(const LeaderWait&, const LeaderWait&) = default;
};

// -- Catching up

// Reports whether the call must wait for the apply lane. It does so at most once, and then returns to Admit.
bool must_catch_up(const Context& context, const LeaderWait& wait, Index committed);
void begin_catch_up(Context& context, std::uint64_t no, LeaderWait& wait, Index committed);
// Returns false if the time ran out first.
bool end_catch_up(Context& context, std::uint64_t no, const LeaderWait& wait);
Readiness catch_up_readiness(const ConstContext& context, const LeaderWait& wait);

// -- Forwarding

enum class Forwarding : std::uint8_t {
  Waits,      // WaitPeer follows
  TimedOut,   // the call's error is set
  NotNeeded,  // this member has become the leader itself
};
Forwarding forward(Context& context, std::uint64_t no, HandlerLane& handler, LeaderWait& wait);
// Lets a WaitPeer phase pass the time until the next attempt, although no member was asked.
void try_again_later(const Context& context, LeaderWait& wait);
Readiness forward_readiness(const ConstContext& context, const HandlerLane& handler);
Readiness peer_answer_readiness(const HandlerLane& handler);
// Handles another member's answer to a call that this member made or forwarded.
void receive_peer_answer(Context& context, const Address& from, const CallAnswer& answer);

}  // namespace orrery::server
