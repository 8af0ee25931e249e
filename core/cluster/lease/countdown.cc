// The primary's half of the lessor: it starts countdowns, renews them, and finds those that have ended. None of this is
// replicated or stored, so it is all lost when the leader changes. The numbered rules are those of lessor.h.
//   from: etcd server/lease/lessor.go (Renew, findExpiredLeases, Promote, Demote)
#include "lease/countdown.h"

#include <algorithm>
#include <limits>

#include "base/assert.h"
#include "base/switches/bugs.h"
#include "lease/lessor.h"

namespace orrery::lease {

// ---- One lease's countdown

Countdown count_down(const LeaseTimes& lease, Nanos now, Nanos extend, Nanos retry) {
  if (!lease.expiry) {
    // It starts from the whole TTL, unless a checkpoint in the log proves that less was left.
    const std::int64_t left = lease.remaining > 0 ? lease.remaining : lease.ttl;
    const Nanos expiry = now + extend.value() + ttl_time(left).value();
    return {.expiry = expiry, .next_check = expiry};
  }
  if (now < lease.next_check) return {.expiry = *lease.expiry, .next_check = lease.next_check};
  // If the expiry moved along with the next check, the lease could be renewed while its revocation is under way.
  return {.expiry = *lease.expiry, .next_check = now + retry.value(), .revoke = true};
}

// Starts the countdown, or starts it again. We leave the old expiry out of `times`, so count_down begins afresh.
void Lessor::refresh(LeaseId id, Lease& lease, Nanos now, Nanos extend) {
  const LeaseTimes times{.ttl = lease.ttl, .remaining = lease.remaining};
  set_countdown(id, lease, count_down(times, now, extend, rules_.retry));
}

// Stores the countdown, and moves the lease to its new place in the queue.
void Lessor::set_countdown(LeaseId id, Lease& lease, const Countdown& countdown) {
  unqueue(id, lease);
  lease.expiry = countdown.expiry;
  lease.queued = countdown.next_check;
  queue_.put(std::pair{countdown.next_check, id}, true);
}

void Lessor::unqueue(LeaseId id, Lease& lease) {
  if (lease.queued) queue_.erase(std::pair{*lease.queued, id});
  lease.queued.reset();
}

// ---- Renewal
//
// Between the two halves, the server makes sure that the lease has not expired (rule 3), and may have to wait for a
// checkpoint to be cleared. server/leases/lease_renewal.cc has the whole procedure. With checkpoints on, the
// second half forgets the lease's checkpoint, so that the countdown restarts from the whole TTL.

Result<void> Lessor::begin_renew(LeaseId id) const {
  /// Go on only if this member is the primary lessor.
  if (!primary_) return fail(Errc::NotLeader);
  /// Go on only if the lease exists.
  if (!leases_.contains(id)) return fail(Errc::LeaseNotFound);
  return {};
}

Result<std::int64_t> Lessor::finish_renew(LeaseId id, Nanos now) {
  // Since the first half, the lease may have been revoked or this member deposed. Without a second look, the client
  // would be promised a TTL for a lease that is gone (etcd #20590).
  if (const auto renewable = begin_renew(id); !renewable) return fail(renewable.error());
  Lease* lease = leases_.edit(id);
  if (rules_.clears_checkpoints()) lease->remaining = 0;
  refresh(id, *lease, now, Nanos(0));
  return lease->ttl;
}

// ---- Expiry

// The server calls this twice a second. Each call returns at most half of the revoke rate, so that a mass expiry cannot
// crowd the clients' writes out of the log. The other leases wait at the front of the queue, and merely end late.
std::vector<LeaseId> Lessor::take_expired(Nanos now) {
  const auto limit = static_cast<std::size_t>(rules_.revoke_rate / 2);
  std::vector<LeaseId> expired;
  while (primary_ && expired.size() < limit && !queue_.empty()) {
    const auto [due, id] = queue_.first()->first;
    Lease* lease = leases_.edit(id);
    check(lease != nullptr, "what is queued is there");
    const LeaseTimes times{lease->ttl, lease->remaining, lease->expiry, due};
    const Countdown next = count_down(times, now, Nanos(0), rules_.retry);
    set_countdown(id, *lease, next);  // queues it for a retry, or changes nothing if it is not due
    /// Go on only if the lease has expired. The queue is sorted by `due`, so no lease behind `id` can have expired
    /// before it.
    if (!next.revoke) break;
    expired.push_back(id);
  }
  return expired;
}

std::optional<Nanos> Lessor::next_expiry() const {
  if (!primary_ || queue_.empty()) return std::nullopt;
  const auto [due, id] = queue_.first()->first;
  return due;
}

bool Lessor::is_expired(LeaseId id, Nanos now) const {
  const Lease* lease = leases_.find(id);
  return lease != nullptr && lease->expiry && *lease->expiry <= now;
}

std::int64_t Lessor::time_to_live(LeaseId id, Nanos now) const {
  const Lease* lease = leases_.find(id);
  check(lease != nullptr, "the lease exists");
  if (!lease->expiry) return lease->start_ttl();  // its countdown has yet to start
  return (*lease->expiry - now) / kSecond;
}

// ---- A change of leader

// Rule 2: we know of no renewal, so we must assume that every lease has just had one.
void Lessor::promote(Nanos now, Nanos extend) {
  primary_ = true;
  for (const LeaseId id : all_ids()) {
    Lease* lease = leases_.edit(id);
    refresh(id, *lease, now, extend);
    /// Bug #13491: an inherited lease gets no more checkpoints, however large `lease->ttl` is.
    if (rules_.has_bug(Bug::LeaseCheckpointFirstLeaderOnly)) continue;
    schedule_checkpoint(id, *lease, now);
  }
  if (leases_.size() >= static_cast<std::size_t>(rules_.revoke_rate)) spread(now, extend);
}

// Rule 1: the renewals go to another member from now on, so any countdown that we kept would end too early.
void Lessor::demote() {
  primary_ = false;
  queue_.clear();
  checkpoints_.clear();
  for (const LeaseId id : all_ids()) {
    Lease* lease = leases_.edit(id);
    lease->expiry.reset();
    lease->queued.reset();
    lease->checkpoint.reset();
  }
}

// A map cannot be edited while it is walked, so the two loops above walk this list.
std::vector<LeaseId> Lessor::all_ids() const {
  std::vector<LeaseId> ids;
  for (const auto& [id, lease] : leases_) ids.push_back(id);
  return ids;
}

// ---- Rare cases: very many leases, and very long ones

// A promotion gives all leases of one TTL the same expiry, and they may be more than can be revoked in a second. So we
// go through them by expiry, in windows. The first 750 of a window, three quarters of the revoke rate, keep their time.
// After those, the nth is moved to n/750 seconds after the window's start. Of 1,500 leases with 10 s left, the first
// 750 still end after 10 s, and the others between 11 s and 12 s.
void Lessor::spread(Nanos now, Nanos extend) {
  std::vector<std::pair<std::int64_t, LeaseId>> by_time_left;
  for (const auto& [id, lease] : leases_) by_time_left.emplace_back(*lease.expiry - now, id);
  std::ranges::sort(by_time_left);

  const std::int64_t per_second = std::max<std::int64_t>(1, 3 * rules_.revoke_rate / 4);
  std::int64_t window_start = by_time_left.front().first;
  std::int64_t window_end = window_start + kSecond;
  std::int64_t in_window = 0;
  for (const auto& [left, id] : by_time_left) {
    if (left > window_end) {
      window_start = left;
      window_end = left + kSecond;
      in_window = 0;
    }
    if (++in_window <= per_second) continue;
    const std::int64_t slot = window_start + in_window * kSecond / per_second;
    const std::int64_t delay = slot - left;
    // As in etcd, the window now lasts as long as this delay, so it takes in the leases that the moved ones run into.
    window_end = window_start + delay;
    refresh(id, *leases_.edit(id), now, extend + delay);
  }
}

// The longest TTL nearly fills 64 bits of nanoseconds. We cut it to a quarter of that range, about 73 years, so that
// adding the time and an extension cannot overflow.
Nanos ttl_time(std::int64_t ttl) {
  constexpr std::int64_t kLongest = std::numeric_limits<std::int64_t>::max() / (4 * kSecond);
  return seconds(std::min(ttl, kLongest));
}

}  // namespace orrery::lease
