// A call that goes through the log: a put, a delete, a transaction that writes, a compaction, or a lease's grant or
// revocation. write_call.cc works an example through. The other kinds of call borrow its steps when they need the log.
#pragma once

#include <cstdint>
#include <optional>

#include "base/containers/tagged_union.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "proto/raftpb.h"
#include "proto/rpc/rpc.h"
#include "server/simulator/lane.h"

namespace orrery::server {

struct WriteCall {
  enum class [[nodiscard]] Phase : std::uint8_t { Admit, Propose, WaitApply, Answer };
  Phase phase = Phase::Admit;

  ORRERY_FIELDS(phase);
  friend bool operator==(const WriteCall&, const WriteCall&) = default;
};
using WritePhase = WriteCall::Phase;

// Runs one phase of the handler numbered `no`, and returns the next.
std::optional<WritePhase> write_call(Context& context, std::uint64_t no, HandlerLane& handler);

// Hands an entry's outcome to the handler that proposed it, if that is on this member and still waiting.
void wake_handler(Context& context, std::uint64_t request_id, const std::optional<Error>& error,
                  const rpc::Response& response);

// -- The steps that other kinds of call borrow

// A change of membership is the one kind of entry that Raft has to understand.
using ProposedEntry = OneOf<rpc::Request, raftpb::ConfChange>;

bool apply_keeps_up(const Context& context);
// Runs a Propose phase. Returns true if WaitApply follows. Otherwise it has set the call's outcome.
bool propose(Context& context, std::uint64_t no, HandlerLane& handler,
             const ProposedEntry& proposal);
// Tells a WaitApply phase what has ended its wait: the apply lane, with a response or an error, or else the deadline.
bool has_outcome(const Context& context, const HandlerLane& handler);
// Gives up at the deadline, and returns the error for the client.
Error stop_waiting(Context& context, const HandlerLane& handler);
Readiness propose_readiness(const ConstContext& context, const HandlerLane& handler);
Readiness outcome_readiness(const ConstContext& context, const HandlerLane& handler);

}  // namespace orrery::server
