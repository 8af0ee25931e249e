// The read lane implements linearizable reads. It uses Raft's ReadIndex to learn how far the log must be applied
// before the waiting reads may be served.
//   from: etcd server/etcdserver/v3_server.go (linearizableReadLoop); raft thesis 6.4
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "base/field_reflection.h"
#include "base/result.h"
#include "server/lane.h"

namespace orrery::server {

// The phases, in their order.
//   SendReadIndex  take the waiting readers as one round; ask raft with a fresh id
//   WaitIndex      the answer to any id of this round, a retry each 500 ms, or no more time
//   WaitApplied    until the applied index has reached it
//   Release        all readers of the round
struct ReadLane {
  enum class Phase : std::uint8_t { SendReadIndex, WaitIndex, WaitApplied, Release };
  Phase phase = Phase::SendReadIndex;
  std::vector<std::uint64_t> waiting;  // handlers for the next round
  std::vector<std::uint64_t> round;    // handlers of this round
  std::vector<std::uint64_t> ids;      // request ids sent in this round
  Index index;                         // what WaitApplied waits for
  Nanos retry_at;
  Nanos give_up_at;
  std::optional<Error> error;

  ORRERY_FIELDS(phase, waiting, round, ids, index, retry_at, give_up_at, error);
  friend bool operator==(const ReadLane&, const ReadLane&) = default;
};
std::string_view to_text(ReadLane::Phase phase);

Readiness read_readiness(const ConstContext& look);
void run_read(Context& context);

}  // namespace orrery::server
