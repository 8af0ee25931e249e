// The corruption lane compares KV hashes between members to detect divergence: at startup, periodically and after
// compactions.
//   from: etcd server/etcdserver/corrupt.go (InitialCheck, PeriodicCheck, CompactHashCheck)
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "mvcc/kv_hash.h"
#include "proto/rpc/rpc.h"
#include "server/lane.h"
#include "server/packet.h"

namespace orrery::server {

// This bit in a call number marks the lane's requests to peers.
inline constexpr std::uint64_t kCorruptionCall = std::uint64_t{1} << 62U;

// What a peer said about its data.
struct PeerHash {
  // Unset if the peer refused, because it has compacted or not yet reached the revision.
  std::optional<rpc::HashKVResponse> answer;

  ORRERY_FIELDS(answer);
  friend bool operator==(const PeerHash&, const PeerHash&) = default;
};

// The phases, in their order.
//   Initial         (only when asked for) at a start, before anything else runs: own hash; every peer is asked for
//                   its own
//   JudgeInitial    any difference ends the member
//   Hash            (leader, each corrupt-check-time) own hash at the own revision; every peer is asked. Or
//                   (leader, each compact-hash-check-time) the newest hash that a compaction left and nobody has
//                   compared: JudgeCompared
//   Confirm         once all have answered or the time is over: a linearizable read
//   WaitConfirm     until that is answered
//   Judge           own hash again; at most one member is accused a round
//   JudgeCompared   of those that compacted alike the minority is accused; without a majority, member 0
struct CorruptionLane {
  enum class Phase : std::uint8_t {
    Hash,
    Initial,
    JudgeInitial,
    Confirm,
    WaitConfirm,
    Judge,
    JudgeCompared
  };
  Phase phase = Phase::Hash;
  std::uint64_t round = 0;
  mvcc::KeyValueHash own;
  std::int64_t own_revision = 0;  // the store's when `own` was made
  OrderedMap<NodeId, PeerHash> heard;
  std::uint64_t reader = 0;   // the handler that makes the linearizable read
  std::int64_t compared = 0;  // up to this compaction all was compared
  Nanos next;
  Nanos next_compare;
  Nanos give_up;

  ORRERY_FIELDS(phase, round, own, own_revision, heard, reader, compared, next, next_compare,
                give_up);
  friend bool operator==(const CorruptionLane&, const CorruptionLane&) = default;
};
std::string_view to_text(CorruptionLane::Phase phase);

Readiness corruption_readiness(const ConstContext& look);
void run_corruption(Context& context);

void start_monitors(Context& context);
// Nothing else runs before the check at a start is over.
bool awaits_initial_check(const VolatileState& run);
void hear_hash(Context& context, const Address& from, const CallAnswer& answer);

}  // namespace orrery::server
