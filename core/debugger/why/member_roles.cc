#include "why/member_roles.h"

#include <set>

#include "sim/world_lookups.h"
#include "trace/run_past.h"

namespace orrery::explain {
namespace {

// Empty before the member has joined.
std::string_view lane_role(const sim::World& world, std::uint32_t no) {
  if (no > world.member_count()) return {};
  const server::VolatileState* memory = sim::find_running(world, no);
  if (memory == nullptr) return "down";
  const raft::Raft& raft = memory->raft;
  if (raft.is_leader()) return "leader";
  if (raft.role() == raft::RoleName::Candidate || raft.role() == raft::RoleName::PreCandidate)
    return "candidate";
  return raft.cluster().is_learner(raft.id()) ? "learner" : "follower";
}

}  // namespace

std::vector<MemberRole> roles_around(const sim::Timeline& timeline,
                                     const std::vector<WhyLink>& facts) {
  std::set<std::size_t> positions;
  std::set<std::uint32_t> members;
  for (const WhyLink& one : facts) {
    if (one.step != 0) positions.insert(one.step);
    members.insert(one.about.members.begin(), one.about.members.end());
  }
  if (positions.empty()) return {};
  trace::RunPast past(timeline);
  std::vector<MemberRole> out;
  for (const std::uint32_t no : members) {
    std::size_t known = *positions.begin() - 1;
    out.push_back({no, known, past.world_at(known).now(), lane_role(past.world_at(known), no)});
    for (const std::size_t position : positions) {
      const std::string_view role = lane_role(past.world_at(position), no);
      const std::uint64_t floor = past.world_at(std::exchange(known, position)).steps();
      if (role == out.back().role) continue;
      const std::size_t step = past.since(position, [&](const sim::World& world) {
        return world.steps() > floor && lane_role(world, no) == role;
      });
      out.push_back({no, step, past.world_at(step).now(), role});
    }
  }
  return out;
}

}  // namespace orrery::explain
