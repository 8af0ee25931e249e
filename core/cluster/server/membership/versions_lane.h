// The versions lane runs on the leader, which asks every member for its version every 4 seconds and decides the
// cluster version. etcd's HTTP requests are modeled as calls between members. Rounds are numbered, so a reply to an
// earlier round is ignored.
//
//   Ask -> Decide -> Ask
//
//   Ask     ask every other member for its version
//   Decide  once all have answered, propose the lowest as the cluster version if that raises it; in a downgrade,
//           propose the target version, and end the downgrade once every member runs it
//
//   from: etcd server/etcdserver/version/monitor.go (UpdateClusterVersionIfNeeded, CancelDowngradeIfNeeded),
//         server.go (monitorClusterVersions, monitorDowngrade)
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "proto/rpc/rpc.h"
#include "server/membership/version_numbers.h"
#include "server/simulator/lane.h"
#include "server/simulator/packet.h"

namespace orrery::server {

// This bit in a call number marks the lane's requests to peers.
inline constexpr std::uint64_t kVersionsCall = std::uint64_t{1} << 63U;

struct VersionsLane {
  enum class [[nodiscard]] Phase : std::uint8_t { Ask, Decide };
  Phase phase = Phase::Ask;
  std::uint64_t round = 0;
  OrderedMap<NodeId, std::string> heard;  // each member's release in this round, such as "3.6.4"
  bool proposing = false;                 // its proposal is in flight
  Nanos next;                             // when the next round may begin
  Nanos give_up;                          // when Decide runs without the missing answers

  ORRERY_FIELDS(phase, round, heard, proposing, next, give_up);
  friend bool operator==(const VersionsLane&, const VersionsLane&) = default;
};
using VersionsPhase = VersionsLane::Phase;
std::string_view to_text(VersionsLane::Phase phase);

// Runs one phase, and returns the next.
VersionsPhase versions_loop(Context& context, VersionsLane& lane);
Readiness versions_readiness(const ConstContext& context);

// Sends the request to every other member. Their answers carry the same call number.
void ask_peers(Context& context, std::uint64_t call, const rpc::Request& request);
NodeId id_of_peer(const Context& context, const Address& from);
void receive_version(Context& context, const Address& from, const CallAnswer& answer);

}  // namespace orrery::server
