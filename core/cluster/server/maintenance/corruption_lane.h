// The corruption lane compares KV hashes between members to detect divergence: at startup, periodically and after
// compactions.
//
//   at startup         Initial -> CheckInitial
//   periodically       Hash -> Confirm -> WaitConfirm -> Check
//   after compactions  Hash -> CheckCompared
//
//   Initial        if enabled, hash the store and ask every peer for its hash, before any other lane runs
//   CheckInitial   panic if a comparable hash differs
//   Hash           on the leader, hash the store, or take the last compaction's hash, and ask every peer for its own
//   Confirm        once all have answered or the time is up, start a linearizable read
//   WaitConfirm    wait for that read, after which no correct peer's answer can be ahead of this member
//   Check          hash the store again, and raise a CORRUPT alarm for at most one member
//   CheckCompared  raise the alarm for the members outside the majority, or for member 0 if there is no majority
//
//   from: etcd server/etcdserver/corrupt.go (InitialCheck, PeriodicCheck, CompactHashCheck)
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "mvcc/kv_hash.h"
#include "proto/rpc/rpc.h"
#include "server/simulator/lane.h"
#include "server/simulator/packet.h"

namespace orrery::server {

// This bit in a call number marks the lane's requests to peers.
inline constexpr std::uint64_t kCorruptionCall = std::uint64_t{1} << 62U;

// A peer's answer to HashKV.
struct PeerHash {
  // Unset if the peer refused, because it has compacted or not yet reached the revision.
  std::optional<rpc::HashKVResponse> answer;

  ORRERY_FIELDS(answer);
  friend bool operator==(const PeerHash&, const PeerHash&) = default;
};

struct CorruptionLane {
  enum class [[nodiscard]] Phase : std::uint8_t {
    Hash,
    Initial,
    CheckInitial,
    Confirm,
    WaitConfirm,
    Check,
    CheckCompared
  };
  Phase phase = Phase::Hash;
  std::uint64_t round = 0;
  mvcc::KeyValueHash own;
  std::int64_t own_revision = 0;  // the store's revision when the round began
  OrderedMap<NodeId, PeerHash> heard;
  std::uint64_t reader = 0;   // the handler that makes the linearizable read
  std::int64_t compared = 0;  // the last compaction whose hashes have been compared
  Nanos next;                 // of the periodic check; 0 = it is off
  Nanos next_compare;         // of the check after compactions; 0 = it is off
  Nanos give_up;              // when the round goes on without the missing answers

  ORRERY_FIELDS(phase, round, own, own_revision, heard, reader, compared, next, next_compare,
                give_up);
  friend bool operator==(const CorruptionLane&, const CorruptionLane&) = default;
};
using CorruptionPhase = CorruptionLane::Phase;
std::string_view to_text(CorruptionLane::Phase phase);

// Runs one phase, and returns the next.
CorruptionPhase corruption_loop(Context& context, CorruptionLane& lane);
Readiness corruption_readiness(const ConstContext& context);

// Sets the timers of the checks that the member's flags ask for.
void start_monitors(Context& context);
// Nothing else runs before the check at a start is over.
bool awaits_initial_check(const VolatileState& memory);
void receive_hash(Context& context, const Address& from, const CallAnswer& answer);

}  // namespace orrery::server
