// A call that only reads keys: a range, or a transaction that writes nothing.
//   in: serve_read.cc
#pragma once

#include <cstdint>
#include <optional>

#include "base/containers/copy_on_write.h"
#include "base/field_reflection.h"
#include "mvcc/txn.h"
#include "server/simulator/lane.h"

namespace orrery::server {

// A read that has opened its transaction, and has not read yet (held_read.h).
struct HeldRead {
  mvcc::ReadTxn txn;
  std::uint64_t auth_revision = 0;  // when it was authorized

  ORRERY_FIELDS(txn, auth_revision);
  friend bool operator==(const HeldRead&, const HeldRead&) = default;
};

struct ReadCall {
  enum class [[nodiscard]] Phase : std::uint8_t { Admit, WaitRead, Serve, Read, Answer };
  Phase phase = Phase::Admit;
  std::optional<CopyOnWrite<HeldRead>> held;  // between Serve and Read, which most reads skip

  ORRERY_FIELDS(phase, held);
  friend bool operator==(const ReadCall&, const ReadCall&) = default;
};
using ReadCallPhase = ReadCall::Phase;

// Runs one phase of the handler numbered `no`, and returns the next.
std::optional<ReadCallPhase> read_call(Context& context, std::uint64_t no, HandlerLane& handler);

// Queues the handler for the read loop's next round, which ends its WaitRead.
void join_next_read_round(Context& context, std::uint64_t no);
// Runs the call's request in this transaction, ends the transaction, and sets the call's outcome.
void read_and_close(Context& context, HandlerLane& handler, const mvcc::ReadTxn& txn);

}  // namespace orrery::server
