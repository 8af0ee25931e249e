// Checkpoints let a long lease end although the leader keeps changing (etcd #9888).
//
// Every five minutes, the primary proposes an entry that says how many seconds the lease has left. Every member stores
// that number in `remaining`, and a new leader starts the countdown from there. Take a lease of 1,000 s that is never
// renewed. At 300 s, a checkpoint records 700 s. A leader that is elected at 400 s adds its election timeout to those
// 700 s, and not to 1,000 s.
//
// A checkpoint is true only until the next renewal. So a renewal must first clear it, through the log, or the next
// leader would end the lease early. As in etcd, this goes wrong if only some members have checkpoints on. A leader that
// has them off never clears one, so its renewals restart the countdown from `remaining`, though they promise the TTL.
//
//   from: etcd server/lease/lessor.go (scheduleCheckpointIfNeeded, findDueScheduledCheckpoints, Checkpoint)
#include "base/switches/bugs.h"
#include "lease/lessor.h"

namespace orrery::lease {

// A lease that would end before its first checkpoint needs none.
void Lessor::schedule_checkpoint(LeaseId id, Lease& lease, Nanos now) {
  if (!rules_.checkpoints || ttl_time(lease.start_ttl()) <= rules_.checkpoint_interval) return;
  if (lease.checkpoint) checkpoints_.erase(std::pair{*lease.checkpoint, id});
  lease.checkpoint = now + rules_.checkpoint_interval.value();
  checkpoints_.put(std::pair{*lease.checkpoint, id}, true);
}

std::vector<rpc::LeaseCheckpoint> Lessor::take_due_checkpoints(Nanos now) {
  std::vector<rpc::LeaseCheckpoint> batch;
  while (primary_ && batch.size() < kCheckpointBatch && !checkpoints_.empty()) {
    const auto [due, id] = checkpoints_.first()->first;
    if (due > now) break;
    checkpoints_.erase(std::pair{due, id});
    Lease* lease = leases_.edit(id);
    lease->checkpoint.reset();
    if (*lease->expiry <= now) continue;  // it is about to be revoked
    // Rounded up, because a lease may end late but never early.
    const std::int64_t left = (*lease->expiry - now + kSecond - 1) / kSecond;
    if (left >= lease->ttl) continue;  // it has just been renewed
    batch.push_back({.id = id, .remaining_ttl = left});
  }
  return batch;
}

std::optional<Nanos> Lessor::next_checkpoint() const {
  if (!primary_ || checkpoints_.empty()) return std::nullopt;
  const auto [due, id] = checkpoints_.first()->first;
  return due;
}

// Every member does this when it applies the entry. Only then does the primary plan the next checkpoint.
bool Lessor::set_checkpoint(Backend& backend, LeaseId id, std::int64_t remaining, Nanos now,
                            bool keeps) {
  Lease* lease = leases_.edit(id);
  if (lease == nullptr) return false;
  lease->remaining = remaining;
  if (rules_.persist_checkpoints || keeps) write_row(backend, id, *lease);
  if (primary_) schedule_checkpoint(id, *lease, now);
  return true;
}

bool Lessor::must_clear_checkpoint(LeaseId id) const {
  const Lease* lease = leases_.find(id);
  return rules_.checkpoints && lease != nullptr && lease->remaining > 0;
}

// Only the simulator's digests ask this (lessor_rules.h).
bool LessorRules::has_any_lease_bug() const {
  return bugs.has(Bug::LeaseCheckpointFirstLeaderOnly);
}

}  // namespace orrery::lease
