#include "sim/invariants/lease_expiry.h"

#include <algorithm>

#include "base/text.h"
#include "sim/invariants/service_invariants.h"
#include "sim/world_lookups.h"

namespace orrery::invariants {
namespace {

using server::Member;
using sim::World;

constexpr std::int64_t kMillisecond = 1'000'000;

// A leader without a quorum, or with a slow disk, proposes checkpoints that its successor may never see.
bool has_applied_all_it_proposed(const server::VolatileState& memory) {
  return memory.raft.is_leader() && memory.applied == memory.raft.log().last_index();
}

// A leader that has applied an entry of its own term has applied everything ever committed. Until then, a crashed or
// lagging member may still have the lease.
bool is_surely_gone(const World& world, LeaseId lease) {
  bool one_knows_all = false;
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const server::VolatileState* memory = sim::find_running(world, no);
    if (memory == nullptr) continue;
    if (memory->lessor.find(lease) != nullptr) return false;
    if (memory->lessor.is_primary() && memory->applied_term == memory->raft.term())
      one_knows_all = true;
  }
  return one_knows_all;
}

// A primary that has been deposed without knowing it reports newer leases as not found. etcd does the same, for at
// most one election timeout. Its successor may have crashed meanwhile.
bool has_deposed_primary(const World& world) {
  const auto all = sim::all_running(world);
  return std::ranges::any_of(all, [&](const server::VolatileState* one) {
    return one->lessor.is_primary() &&
           std::ranges::any_of(all, [&](const server::VolatileState* other) {
             return other != one &&
                    (other->lessor.is_primary() || other->raft.term() > one->raft.term());
           });
  });
}

void check_renewal(const World& world, const client::Call& call, Violations& out) {
  const auto* renewal =
      get_if<rpc::LeaseKeepAliveRequest>(get_if<rpc::LeaseRequest>(&call.request));
  if (renewal == nullptr || !call.answer || call.answer->error) return;
  const auto& response = get<rpc::LeaseResponse>(call.answer->response);
  const std::int64_t ttl = get<rpc::LeaseKeepAliveResponse>(response).ttl;
  const bool may_live = ttl > 0 && !is_surely_gone(world, renewal->id);
  if (ttl <= 0 && has_deposed_primary(world)) return;
  if (may_live || was_revoked_by_a_client(world, renewal->id)) return;
  std::vector<LeasePromise> promises = promises_of(world, renewal->id);
  // A renewal that was sent before the grant returned may have come first.
  if (ttl <= 0)
    std::erase_if(promises, [&](const LeasePromise& one) { return one.returned > call.invoked; });
  Violations found = early_end_violations(renewal->id, world.now(), promises);
  out.insert(out.end(), found.begin(), found.end());
}

// Returns the member whose lessor is primary, or null.
const Member* primary_of(const World& world) {
  for (std::uint32_t no = 1; no <= world.member_count(); ++no) {
    const Member& member = world.member(no);
    if (member.up() && member.running().lessor.is_primary()) return &member;
  }
  return nullptr;
}

// A leader whose Raft loop was stalled has not looked at its leases meanwhile, and does so in its next round.
bool is_about_to_be_found(const World& world, std::uint32_t no, LeaseId id) {
  const auto is_unseen = [&](const World& at) {
    const server::VolatileState* memory = sim::find_running(at, no);
    const lease::Lease* lease = memory == nullptr ? nullptr : memory->lessor.find(id);
    return lease != nullptr && lease->queued == lease->expiry;
  };
  if (!is_unseen(world)) return false;
  World later = world;
  while (is_unseen(later) && later.now() < world.now() + seconds(1).value()) {
    const auto next = later.next();
    if (!next || !later.perform(*next)) break;
  }
  return !is_unseen(later);
}

}  // namespace

void check_renewals(const PreviousState& before, const World& after, Violations& out) {
  for (const auto& [no, calls] : before.calls()) {
    if (calls.empty()) continue;
    const client::Client& client = **after.clients().find(no);
    if (client.open_calls().same_root(calls)) continue;
    for (const auto& [number, open] : calls) {
      if (client.open_calls().contains(number)) continue;
      const client::Call* call = client.calls().find(number);
      if (call != nullptr) check_renewal(after, *call, out);
    }
  }
}

Violations overdue_violations(const World& world, const Member& member) {
  const lease::Lessor& lessor = member.running().lessor;
  if (!lessor.is_primary()) return {};
  Violations out;
  const Nanos now = world.clock_of(member.no());
  const std::int64_t time_limit = 3 * world.config().settings.leases.retry.value();
  for (const auto& [id, lease] : lessor.leases()) {
    if (!lease.expiry || *lease.expiry + time_limit >= now) continue;
    if (is_about_to_be_found(world, member.no(), id)) continue;
    out.push_back(
        {"LeaseEnds",
         text("n{}: lease {:x} expired at {} ms but still exists at {} ms", member.no(), id.value(),
              lease.expiry->value() / kMillisecond, now.value() / kMillisecond),
         {.members = {member.no()}, .leases = {id}}});
  }
  return out;
}

void LeaseEnds::observe(const PreviousState& before, const World& after, Violations& out) {
  const server::Settings& settings = after.config().settings;
  if (!settings.leases.checkpoints) return;
  // The bound below holds only if all members have the same flags.
  for (std::uint32_t no = 1; no <= after.member_count(); ++no) {
    if (&after.settings_of(no) != &settings) return;
  }
  const Member* primary = primary_of(after);
  if (primary == nullptr) return;
  const PreviousMemberState* then = before.find(primary->no());
  const bool is_new = then != nullptr && !then->counts_leases;
  // Each leader has its own clock, so the pause also converts the last leader's times to those of this one.
  const Nanos now = after.clock_of(primary->no());
  const std::int64_t pause = now - counted_;
  if (is_new || has_applied_all_it_proposed(primary->running())) counted_ = now;
  if (then == nullptr) return;  // unchanged
  // Twice the election timeout: the promotion adds one, and the log takes its time.
  const std::int64_t more = settings.leases.checkpoint_interval.value() + pause +
                            2 * settings.raft.election_timeout().value();
  for (const auto& [id, lease] : primary->running().lessor.leases()) {
    const Nanos* known = ends_.find(id);
    if (is_new && known != nullptr && *lease.expiry > *known + more) {
      out.push_back({"LeaseEnds",
                     text("the new leader n{} extends lease {:x} to {} s, but it was due to "
                          "expire at {} s: its remaining TTL was lost",
                          primary->no(), id.value(), lease.expiry->value() / 1000 / kMillisecond,
                          known->value() / 1000 / kMillisecond),
                     {.members = {primary->no()}, .leases = {id}}});
    }
    if (known == nullptr || *known != *lease.expiry) ends_.put(id, *lease.expiry);
  }
}

}  // namespace orrery::invariants
