#include "sim/invariants/run_invariants.h"

#include <algorithm>

#include "base/text.h"
#include "compat/safety_rule_table.h"
#include "sim/fault_repairs.h"
#include "sim/invariants/member_invariants.h"
#include "sim/world_lookups.h"

namespace orrery::invariants {
namespace {

using server::Member;
using sim::World;

constexpr std::int64_t kMaxElectionTimeouts = 20;  // units: election timeouts

constexpr std::int64_t kStableFor = 5;  // units: election timeouts

// Without some safety rules, members answer each other forever. An idle member takes 100 steps in an election timeout.
constexpr std::uint64_t kMaxStepsAhead = 100'000;

Violations endless_messages() {
  return {{"Progress", text("the members have not stopped exchanging messages after {} more steps",
                            kMaxStepsAhead)}};
}

// An external node's future behavior cannot be predicted without running it. The voters are those known to the member
// that has applied the most.
bool must_make_progress(const World& world) {
  const server::VolatileState* furthest = sim::find_furthest(world);
  return world.config().program.empty() && world.network().cuts().empty() && world.held().empty() &&
         world.clocks().empty() && furthest != nullptr &&
         sim::is_majority_up(world, furthest->membership) && sim::lasting_faults(world).empty();
}

bool has_omitted_a_liveness_rule(const World& world) {
  return std::ranges::any_of(server::safety_rule_table(), [&](const server::SafetyRuleRow& row) {
    return world.ever_omitted_rules().has(row.rule) && row.invariant == "Progress";
  });
}

// Returns what an established leader has left undone, if anything. `committed` is its earlier commit index.
Violation work_left_by(const World& world, const Member& leader, Index committed) {
  const raft::Raft& own = leader.running().raft;
  if (own.log().term_or_zero(own.log().committed()) != own.term()) {
    return {"Progress",
            text("n{} is the leader of term {} but commits no entry of that term", leader.no(),
                 own.term().value()),
            {.members = {leader.no()}}};
  }
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const Member& member = world.member(no);
    if (!member.up() || !own.cluster().is_member(member.id())) continue;
    if (member.running().raft.log().committed() >= committed) continue;
    return {"Progress",
            text("n{} does not catch up with the leader n{}", no, leader.no()),
            {.members = {no, leader.no()}}};
  }
  return {};
}

}  // namespace

Violation panic_of(const Member& member) {
  return {"NobodyPanics",
          text("n{}: {}", member.no(), member.panic_text()),
          {.members = {member.no()}}};
}

Violations panic_violations(const World& world) {
  Violations out;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const Member& member = world.member(no);
    if (has_panicked(member)) out.push_back(panic_of(member));
  }
  return out;
}

Violations progress_violations(const World& world) {
  if (has_omitted_a_liveness_rule(world)) return stability_violations(world);
  if (sim::leader_number(world) != 0 || !must_make_progress(world)) return {};
  World later = world;
  const Nanos election_timeout = world.config().settings.raft.election_timeout();
  const Nanos end = world.now() + kMaxElectionTimeouts * election_timeout.value();
  while (later.now() < end) {
    const auto next = later.next();
    if (!next || !later.perform(*next)) break;
    if (sim::leader_number(later) != 0) return {};
    if (later.steps() > world.steps() + kMaxStepsAhead) return endless_messages();
  }
  return {{"Progress", text("no leader is elected within {} s, although a quorum is up",
                            (end - world.now()) / 1'000'000'000)}};
}

Violations stability_violations(const World& world) {
  if (!must_make_progress(world)) return {};
  const std::int64_t timeout = world.config().settings.raft.election_timeout().value();
  World later = world;
  Violation problem{"Progress", "no leader is elected"};
  Term term;
  Index committed;
  std::int64_t stable_for = 0;
  for (std::int64_t round = 1; round <= kMaxElectionTimeouts; ++round) {
    const Nanos until = world.now() + round * timeout;
    for (auto next = later.next(); next && later.now() < until; next = later.next()) {
      if (!later.perform(*next)) break;
      if (later.steps() > world.steps() + kMaxStepsAhead) return endless_messages();
    }
    const std::uint32_t no = sim::leader_number(later);
    if (no == 0) continue;
    const Member& leader = later.member(no);
    if (leader.running().raft.term() != term) {
      term = leader.running().raft.term();
      committed = leader.running().raft.log().committed();
      stable_for = 0;
      problem = {"Progress", "leaders keep changing"};
    } else if (++stable_for >= kStableFor) {
      problem = work_left_by(later, leader, committed);
      if (problem.sentence.empty()) return {};
    }
  }
  problem.sentence += text(" in the next {} s, although a quorum is up and connected",
                           kMaxElectionTimeouts * timeout / 1'000'000'000);
  return {problem};
}

}  // namespace orrery::invariants
