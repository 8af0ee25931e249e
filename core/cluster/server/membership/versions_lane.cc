#include "server/membership/versions_lane.h"

#include <algorithm>
#include <utility>

#include "server/context.h"

namespace orrery::server {
namespace {

constexpr Nanos kInterval = seconds(4);  // etcd's peer write timeout minus one second
constexpr Nanos kTimeLimit = seconds(2);
constexpr const char* kOldest = "3.0.0";  // etcd: MinClusterVersion

// Reports whether a round could change anything. Other rounds are not simulated.
bool may_change(const ConstContext& context) {
  const Membership& members = context.memory.membership;
  return members.downgrade().enabled ||
         version_numbers(members.version()) != context.member.behavior().version_numbers;
}

void ask_versions(Context& context, VersionsLane& lane) {
  lane.next = next_tick_after(context.now(), kInterval);
  lane.heard = {};
  ++lane.round;
  lane.heard.put(context.member.id(), release_of(context.member.plan().release()));
  ask_peers(context, kVersionsCall | lane.round, rpc::MaintenanceRequest(rpc::StatusRequest{}));
  lane.give_up = context.now() + kTimeLimit.value();
}

void propose(Context& context, rpc::ClusterRequest request) {
  context.memory.versions.proposing = true;
  begin_own_call(context, std::move(request));
}

// Returns the lowest minor version among the members, or nothing until all have replied.
std::optional<std::string> lowest(const VolatileState& memory) {
  std::optional<std::string> out;
  for (const auto& [id, member] : memory.membership.members()) {
    const std::string* reported = memory.versions.heard.find(id);
    if (reported == nullptr) return std::nullopt;
    const std::string version = reported->substr(0, reported->rfind('.')) + ".0";
    if (!out || is_older(version, *out)) out = version;
  }
  return out;
}

// A downgrade is over when every member runs the older version.
void downgrade(Context& context, const rpc::DowngradeInfo& info) {
  VolatileState& memory = context.memory;
  const bool followed = std::ranges::all_of(memory.versions.heard, [&](const auto& row) {
    return row.second.substr(0, row.second.rfind('.')) + ".0" == info.target_version;
  });
  /// True if every member runs the downgrade's target version.
  if (followed) {
    return propose(context, rpc::DowngradeInfoSetRequest{.enabled = false, .version = {}});
  }
  const bool lowers = is_older(info.target_version, memory.membership.version());
  /// Go on only if the cluster's version is above the downgrade's target version.
  if (!lowers) {
    return;
  }
  propose(context, rpc::ClusterVersionSetRequest{info.target_version});
}

void decide_version(Context& context) {
  VolatileState& memory = context.memory;
  auto version = lowest(memory);
  // While a member is missing, the cluster uses the minimum version that all releases support.
  const bool is_first =
      context.settings().members.others_outside && memory.membership.version().empty();
  if (!version && is_first) version = kOldest;
  /// Go on only if every member has reported its version.
  if (!version.has_value()) return;
  const rpc::DowngradeInfo& info = memory.membership.downgrade();
  if (info.enabled) return downgrade(context, info);
  const std::string& now = memory.membership.version();
  const bool raises = now.empty() || is_older(now, *version);
  /// Go on only if the lowest version among the members is above the cluster's version.
  if (!raises) {
    return;
  }
  context.note("raises the cluster's version to {}", *version);
  propose(context, rpc::ClusterVersionSetRequest{*version});
}

bool all_received(const VolatileState& memory) {
  return std::ranges::all_of(memory.membership.members(), [&](const auto& row) {
    return memory.versions.heard.contains(row.first);
  });
}

}  // namespace

std::string_view to_text(VersionsLane::Phase phase) {
  switch (phase) {
    case VersionsPhase::Ask: return "ask";
    case VersionsPhase::Decide: return "decide";
  }
  return "";
}

void ask_peers(Context& context, std::uint64_t call, const rpc::Request& request) {
  for (const auto& [id, member] : context.memory.membership.members()) {
    const std::uint32_t no = number_of(context.member, id);
    if (id == context.member.id() || no == 0) continue;
    context.send(member_address(no), Channel::Calls,
                 CallRequest{.call = call, .request = request, .token = {}});
  }
}

NodeId id_of_peer(const Context& context, const Address& from) {
  for (const auto& [id, member] : context.memory.membership.members()) {
    if (number_of(context.member, id) == from.no) return id;
  }
  return NodeId(0);
}

void receive_version(Context& context, const Address& from, const CallAnswer& answer) {
  VersionsLane& lane = context.memory.versions;
  const bool of_round =
      answer.call == (kVersionsCall | lane.round) && lane.phase == VersionsPhase::Decide;
  if (!of_round || answer.error) return;
  const auto& held = get<rpc::MaintenanceResponse>(answer.response);
  lane.heard.put(id_of_peer(context, from), get<rpc::StatusResponse>(held).version);
}

// -- The loop

VersionsPhase versions_loop(Context& context, VersionsLane& lane) {
  switch (lane.phase) {
    case VersionsPhase::Ask:  // waits for the timer, on the leader
      ask_versions(context, lane);
      return VersionsPhase::Decide;

    case VersionsPhase::Decide:  // waits for every member's answer, or for two seconds
      decide_version(context);
      return VersionsPhase::Ask;
  }
  return lane.phase;
}

// -- What each phase waits for

Readiness versions_readiness(const ConstContext& context) {
  const VersionsLane& lane = context.memory.versions;
  if (lane.phase == VersionsPhase::Decide) {
    /// True if every member has reported its version.
    const bool all = all_received(context.memory);
    return all ? kReady : ready_at(lane.give_up);
  }
  /// Go on only if this member leads.
  if (!is_leader(context.memory)) return kBlocked;
  /// Go on only if the cluster's version may change.
  if (!may_change(context)) return kBlocked;
  /// Go on only if nothing is proposed already.
  if (lane.proposing) return kBlocked;
  return ready_at(lane.next);
}

}  // namespace orrery::server
