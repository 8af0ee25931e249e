#include "sim/invariants/previous_state.h"

#include <algorithm>

#include "base/text.h"
#include "sim/invariants/member_invariants.h"
#include "sim/world_lookups.h"

namespace orrery::invariants {
namespace {

using server::CompactLane;
using server::Member;
using server::VolatileState;

}  // namespace

// Runs after every step, so it avoids the cost of text().
Gauges gauges_of(const Member& member) {
  const VolatileState& memory = member.running();
  const std::uint32_t no = member.no();
  return {.member = no < 10 ? std::string{'n', static_cast<char>('0' + no)} : text("n{}", no),
          .term = memory.raft.term().value(),
          .commit = memory.raft.log().committed().value(),
          .applied = memory.applied.value(),
          .consistent_index = memory.consistent.value(),
          .revision = memory.store.current_revision(),
          .compact_revision = memory.store.compact_revision(),
          .starts = member.restarts()};
}

bool is_at_rest(const VolatileState& memory) {
  return memory.apply.phase == server::ApplyLane::Phase::Begin && memory.batch_tx.free();
}

PreviousMemberState::PreviousMemberState(const Member& member, bool compacts)
    : no(member.no()),
      up(member.up()),
      panicked(has_panicked(member)),
      restarts(member.restarts()) {
  if (!up) return;
  const VolatileState& memory = member.running();
  raft = memory.raft;
  gauges = gauges_of(member);
  at_rest = is_at_rest(memory);
  store_is_free = memory.batch_tx.free();
  commits = memory.backend.is_committing();
  applies = memory.apply.phase;
  auth_revision = memory.auth.revision();
  counts_leases = memory.lessor.is_primary();
  leases = memory.lessor.leases();
  if (applies == server::ApplyLane::Phase::TakeTx && memory.auth.enabled()) {
    permissions = {.users = memory.auth.users(), .roles = memory.auth.roles()};
  }
  if (compacts && store_is_free && memory.compact.phase == CompactLane::Phase::Batch &&
      !memory.compact.jobs.empty()) {
    compacted = {.revision = memory.compact.jobs.front().revision,
                 .backend = memory.backend,
                 .store = memory.store};
  }
}

// A member's step changes no other member, apart from connections that break when it crashes, which no invariant
// checks. A client changes members only when its program restarts them.
PreviousState::PreviousState(const sim::World& before, const sim::Action& action)
    : member_count_(before.member_count()), is_alarmed_(invariants::is_alarmed(before)) {
  const auto* lane = get_if<sim::RunLane>(&action);
  const auto* deliver = get_if<sim::Deliver>(&action);
  if (lane != nullptr) {
    const bool compacts = lane->lane.kind == server::LaneKind::Compact;
    if (lane->member - 1 < member_count_) {
      members_.emplace_back(before.member(lane->member), compacts);
    }
    return;
  }
  if (const auto* reply = get_if<sim::Reply>(&action)) {
    if (reply->member - 1 < member_count_)
      members_.emplace_back(before.member(reply->member), false);
    return;
  }
  const std::uint32_t client = sim::client_reached_by(action);  // 0 = any may take part
  if (client == 0 && deliver != nullptr) {
    const std::uint32_t no = deliver->message.to.no;
    if (no - 1 < member_count_) members_.emplace_back(before.member(no), false);
    return;
  }
  bool has_programs = client == 0;
  if (client == 0) {
    for (const auto& [no, one] : before.clients()) calls_.emplace_back(no, one->open_calls());
  } else if (const auto* one = before.clients().find(client)) {
    calls_.emplace_back(client, (*one)->open_calls());
    has_programs = !(*one)->programs().empty();
  }
  if (!has_programs) return;
  members_.reserve(member_count_);
  for (std::uint32_t no = 1; no <= member_count_; ++no) members_.emplace_back(before.member(no));
}

PreviousState::PreviousState(const sim::World& before, const sim::World& after)
    : member_count_(before.member_count()), is_alarmed_(invariants::is_alarmed(before)) {
  for (std::uint32_t no = 1; no <= member_count_; ++no) {
    if (!after.shares_member(before, no)) members_.emplace_back(before.member(no));
  }
  for (const auto& [no, client] : before.clients()) {
    const auto* now = after.clients().find(no);
    if (now != nullptr && !now->same_box(client)) calls_.emplace_back(no, client->open_calls());
  }
}

const PreviousMemberState* PreviousState::find(std::uint32_t no) const {
  const auto found = std::ranges::find(members_, no, &PreviousMemberState::no);
  return found == members_.end() ? nullptr : &*found;
}

bool is_alarmed(const sim::World& world) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const Member& member = world.member(no);
    if (member.up() && member.running().alarms.any(rpc::AlarmType::Corrupt)) return true;
  }
  return false;
}

bool has_compared_no_keys(const sim::World& world) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    if (!world.member(no).up()) continue;
    const server::VolatileState& memory = world.member(no).running();
    const std::int64_t compared = memory.corruption.own.revision;
    if (compared != 0 && memory.store.index().keep(compared).empty()) return true;
  }
  return false;
}

}  // namespace orrery::invariants
