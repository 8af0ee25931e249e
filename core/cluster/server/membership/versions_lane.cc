#include "server/membership/versions_lane.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "compat/legacy/old_behavior.h"
#include "server/context.h"

namespace orrery::server {
namespace {

using VersionsPhase = VersionsLane::Phase;

constexpr Nanos kInterval = seconds(4);  // etcd's peer write timeout minus one second
constexpr Nanos kTimeLimit = seconds(2);
constexpr const char* kOldest = "3.0.0";  // etcd: MinClusterVersion

// Reports whether a round could change anything. Other rounds are not simulated.
bool may_change(const ConstContext& context) {
  const Membership& members = context.memory.membership;
  return members.downgrade().enabled ||
         version_numbers(members.version()) != context.member.behavior().version_numbers;
}

void ask_versions(Context& context) {
  VersionsLane& lane = context.memory.versions;
  lane.next = next_tick_after(context.now(), kInterval);
  lane.heard = {};
  ++lane.round;
  lane.heard.put(context.member.id(), release_of(context.member.plan().release()));
  ask_peers(context, kVersionsCall | lane.round, rpc::MaintenanceRequest(rpc::StatusRequest{}));
  lane.give_up = context.now() + kTimeLimit.value();
  lane.phase = VersionsPhase::Decide;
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
  memory.versions.phase = VersionsPhase::Ask;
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

std::pair<int, int> version_numbers(std::string_view version) {
  const char* end = version.data() + version.size();
  int major = 0;
  int minor = 0;
  const auto first = std::from_chars(version.data(), end, major);
  if (first.ec != std::errc() || first.ptr == end || *first.ptr != '.') return {0, 0};
  const auto second = std::from_chars(first.ptr + 1, end, minor);
  if (second.ec != std::errc()) return {0, 0};
  return {major, minor};
}

namespace {

// Removes "-rc.1" or "+build.5" from a version. Returns false unless it has only words between its dots.
bool remove_suffix(std::string_view& version, char sign) {
  const std::size_t at = version.find(sign);
  if (at == std::string_view::npos) return true;
  const std::string_view suffix = version.substr(at + 1);
  version = version.substr(0, at);
  const auto is_allowed = [](char c) {
    return c == '-' || c == '.' || (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') ||
           (c >= 'A' && c <= 'Z');
  };
  return std::ranges::all_of(suffix, is_allowed) && !suffix.starts_with('.') &&
         !suffix.ends_with('.') && suffix.find("..") == std::string_view::npos;
}

// from: github.com/coreos/go-semver (Version.Set)
std::optional<std::string> cluster_version_in(std::string_view semantic) {
  if (!remove_suffix(semantic, '+') || !remove_suffix(semantic, '-')) return std::nullopt;
  const std::vector<std::string_view> parts = split_fields(semantic, ".");
  if (std::ranges::count(semantic, '.') != 2 || parts.size() != 3) return std::nullopt;
  const auto major = whole_number<std::int64_t>(parts[0]);
  const auto minor = whole_number<std::int64_t>(parts[1]);
  if (!major || !minor || !whole_number<std::int64_t>(parts[2])) return std::nullopt;
  return text("{}.{}.0", *major, *minor);
}

}  // namespace

// from: etcd server/etcdserver/cluster_util.go (convertToClusterVersion)
std::optional<std::string> as_cluster_version(const Context& context, const std::string& version) {
  if (!context.has_correction(Correction::DowngradeTargetsAreParsed))
    return old_cluster_version(version, version_numbers(version));
  const auto whole = cluster_version_in(version);
  return whole ? whole : cluster_version_in(version + ".0");
}

bool is_older(std::string_view a, std::string_view b) {
  return version_numbers(a) < version_numbers(b);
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

void run_versions(Context& context) {
  if (context.memory.versions.phase == VersionsPhase::Ask) return ask_versions(context);
  decide_version(context);
}

}  // namespace orrery::server
