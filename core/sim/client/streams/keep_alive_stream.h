// The variables of the three loops that keep a lease alive. keep_alive.h explains them.
//   from: etcd client/v3/lease.go (lessor, keepAlive)
#pragma once

#include <cstdint>
#include <optional>

#include "base/field_reflection.h"
#include "base/strong_types.h"
#include "sim/client/decision.h"
#include "sim/client/streams/stream_phase.h"

namespace orrery::client {

struct KeepAliveStream {
  LeaseId lease = {};

  // -- The receiving loop
  StreamPhase phase = StreamPhase::BackOff;
  std::uint32_t via = 0;                // the stream's member, or else the one to try next
  std::optional<Setback> setback = {};  // why it is not open
  // While its member has no leader: when that member will end the stream.
  std::optional<Nanos> ends_at = {};

  // -- The sending loop
  Nanos opened_at = {};                // its ticks count from here
  std::optional<Nanos> sends_at = {};  // the next renewal, or the next attempt to open the stream
  std::uint64_t call = 0;              // the pending renewal or login; 0 = none

  // -- The deadline loop
  Nanos began_at = {};  // its ticks count from here
  std::optional<Nanos> gives_up_at = {};

  ORRERY_FIELDS(lease, phase, via, setback, opened_at, sends_at, call, began_at, gives_up_at,
                ends_at);
  friend bool operator==(const KeepAliveStream&, const KeepAliveStream&) = default;
};

}  // namespace orrery::client
