#include "sim/armed_crash.h"

#include <string_view>
#include <utility>

#include "server/simulator/crash_points.h"
#include "sim/fault_repairs.h"

namespace orrery::sim {
namespace {

constexpr std::string_view kArmedCrashText = "crash keep ";

std::optional<ArmedCrash> armed_crash_in(std::uint32_t member, const std::string& point,
                                         const server::FailpointTerm& term) {
  if (term.kind != server::FailpointTerm::Kind::Panic || !term.message.starts_with(kArmedCrashText))
    return std::nullopt;
  auto survivors =
      disk::parse_survivors(std::string_view(term.message).substr(kArmedCrashText.size()));
  if (!survivors) return std::nullopt;
  return ArmedCrash{.crash = {.member = member, .survivors = std::move(*survivors)},
                    .point = point};
}

}  // namespace

Action arming_of(const ArmedCrash& armed) {
  const server::FailpointTerm term{
      .kind = server::FailpointTerm::Kind::Panic,
      .message = std::string(kArmedCrashText) + disk::to_text(armed.crash.survivors)};
  return MemberFault{.member = armed.crash.member, .what = SetFailpoint{armed.point, term}};
}

std::optional<ArmedCrash> crash_armed_by(const Action& action) {
  const auto* fault = get_if<MemberFault>(&action);
  const auto* failpoint = fault == nullptr ? nullptr : get_if<SetFailpoint>(&fault->what);
  if (failpoint == nullptr) return std::nullopt;
  return armed_crash_in(fault->member, failpoint->name, failpoint->term);
}

std::vector<ArmedCrash> armed_crashes(const World& world) {
  std::vector<ArmedCrash> out;
  for (const Action& fault : lasting_faults(world)) {
    if (auto armed = crash_armed_by(fault)) out.push_back(std::move(*armed));
  }
  return out;
}

std::vector<Action> crash_instead_of(const World& world, const Action& next) {
  const auto* run = get_if<RunLane>(&next);
  if (run == nullptr || run->member < 1 || run->member > world.member_count()) return {};
  const server::Member& member = world.member(run->member);
  for (const auto& [name, term] : member.faults().failpoints) {
    const auto armed = armed_crash_in(run->member, name, term);
    if (!armed) continue;
    const auto point = server::find_crash_point(name);
    if (!point || !server::is_at(member, run->lane, *point, world.settings_of(run->member)))
      continue;
    if (!point->is_after_phase) return {armed->crash};
    return {repair_of(arming_of(*armed)), next, armed->crash};
  }
  return {};
}

}  // namespace orrery::sim
