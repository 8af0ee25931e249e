#include "sim/invariants/run_invariants.h"

#include "base/text.h"
#include "sim/invariants/member_invariants.h"
#include "sim/world_lookups.h"

namespace orrery::checks {
namespace {

using server::Member;
using sim::World;

constexpr std::int64_t kTimeLimit = 20;  // units: election timeouts

bool any_member_leads(const World& world) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const Member& member = world.member(no);
    if (member.up() && member.running().raft.is_leader()) return true;
  }
  return false;
}

// Uses the configuration of the member that has applied the most.
bool is_majority_up(const World& world) {
  const server::VolatileState* furthest = sim::find_furthest(world);
  if (furthest == nullptr) return false;
  std::size_t up = 0;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const Member& member = world.member(no);
    const rpc::Member* known = furthest->membership.find(member.id());
    up += member.up() && known != nullptr && !known->is_learner ? 1U : 0U;
  }
  return up > furthest->membership.voters() / 2;
}

}  // namespace

Violations panic_violations(const World& world) {
  Violations out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const Member& member = world.member(no);
    if (member.status() != server::Status::Panicked || was_removed(member)) continue;
    out.push_back({"NobodyPanics", text("n{}: {}", no, member.panic_text())});
  }
  return out;
}

Violations progress_violations(const World& world) {
  // An external node's future behavior cannot be predicted without running it.
  if (!world.config().program.empty()) return {};
  const bool is_left_alone =
      world.network().cuts().empty() && world.held().empty() && world.clocks().empty();
  if (!is_left_alone || any_member_leads(world) || !is_majority_up(world)) return {};
  World later = world;
  const Nanos time_limit = world.config().settings.raft.election_timeout();
  const Nanos end = world.now() + kTimeLimit * time_limit.value();
  while (later.now() < end) {
    const auto next = later.next();
    if (!next || !later.perform(*next)) break;
    if (any_member_leads(later)) return {};
  }
  return {{"Progress", text("no leader is elected within {} s, although a quorum is up",
                            (end - world.now()) / 1'000'000'000)}};
}

}  // namespace orrery::checks
