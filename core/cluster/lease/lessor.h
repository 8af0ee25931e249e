// Lessor tracks leases, their expiry times and their attached keys.
//
// A lease is a time to live (TTL) that a client keeps renewing. When it runs out, the keys attached to it are deleted,
// which releases a dead client's locks. The holder relies on one promise: a lease may end late, but never early.
//
// Clocks differ, so members that expired leases on their own would diverge. Grants and revocations therefore go through
// the log, and only the primary (the promoted leader) keeps time. On expiry it proposes a revocation, and every member
// deletes the same keys when it applies that entry. Renewals are too frequent for the log, and only the primary sees
// them. This has three consequences:
// - No other member, not even a recently deposed leader, may expire a lease, because it misses the renewals (etcd
//   #15247).
// - A new primary cannot know how much time was left, so it restarts every TTL. Frequent elections can then keep a
//   lease alive forever, unless checkpoints record the remaining TTL in the log (etcd #9888).
// - An expired lease must not be renewed, because its revocation may be in the log already.
//
// A key belongs to the lease of its latest put. That is stored in the key's record, not the lease's, so a restart
// rebuilds the attachments from the keys.
//
// Example: a lease of 10 s, with an election timeout of 1 s. Times are in seconds.
//
//   time                                                    expiry at n1  expiry at n2
//   0     n1 leads, and both apply the grant                10            none
//   4     the client renews it at n1                        14            none
//   9     n2 becomes the leader                             none          20
//   20    n2 finds it expired, and proposes its revocation  none          20
//   20    both apply that entry, which deletes its keys     no lease      no lease
//
// Each call is atomic, which stands in for the mutex of etcd's lessor. Renewal and revocation take several calls,
// because etcd releases it in between: begin_renew, a checkpoint through the log, finish_renew; and keys_of, each
// deletion, erase.
//
// Reading order: Lease and Lessor below; countdown.cc; grant, the renewal and take_expired in lessor.cc; then
// promotion.cc. The server's side is in server/lanes: apply/apply_leases.cc grants and revokes leases,
// handler/lease_renewal.cc renews them, and maintenance/lease_lane.cc finds those that have expired.
//
//   invariant: each attached key belongs to exactly one lease, which items() names.
//   invariant: on the primary every lease has an expiry and is queued; elsewhere none has.
//   differs: etcd queues lease expiries in heaps, Orrery in ordered maps, which break ties by lease ID.
//   units:   time is virtual nanoseconds, a TTL is seconds.
//   from: etcd server/lease/lessor.go, lease_queue.go
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backend/backend.h"
#include "base/condition_trace.h"
#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "base/strong_types.h"
#include "base/violation.h"
#include "lease/countdown.h"
#include "lease/lessor_rules.h"
#include "proto/rpc/lease_messages.h"

namespace orrery::lease {

using backend::Backend;

inline constexpr std::int64_t kSecond = 1'000'000'000;  // units: nanoseconds
inline constexpr std::int64_t kMaxTtl = 9'000'000'000;  // units: seconds
inline constexpr std::size_t kCheckpointBatch = 1000;

struct Lease {
  std::int64_t ttl = 0;             // as granted. units: seconds
  std::int64_t remaining = 0;       // as last checkpointed; 0 = the whole TTL
  std::optional<Nanos> expiry;      // unset unless this member is the primary
  std::optional<Nanos> queued;      // its time in the expiry queue
  std::optional<Nanos> checkpoint;  // its time in the checkpoint queue
  OrderedMap<Blob, bool> keys;

  // Returns the TTL with which a promotion or a renewal restarts the lease.
  std::int64_t start_ttl() const { return remaining > 0 ? remaining : ttl; }

  ORRERY_FIELDS(ttl, remaining, expiry, queued, checkpoint, keys);
  friend bool operator==(const Lease&, const Lease&) = default;
};

class Lessor {
 public:
  Lessor() = default;

  explicit Lessor(LessorRules rules) : rules_(rules) {}

  // -- leases
  // Errors: LeaseNotFound (id 0), LeaseTtlTooLarge, LeaseExist.
  Result<void> may_grant(LeaseId id, std::int64_t ttl) const;
  // Returns the granted TTL.
  // requires: may_grant(id, ttl)
  std::int64_t grant(Backend& backend, LeaseId id, std::int64_t ttl, Nanos now);
  const Lease* find(LeaseId id) const { return leases_.find(id); }
  // Returns the lease's keys, sorted. If members deleted them in different orders, their tombstones would get different
  // revisions (etcd #6558).
  std::vector<Blob> keys_of(LeaseId id) const;
  // Deletes the lease and its record. Its keys must already be deleted.
  // requires: find(id)
  void erase(Backend& backend, LeaseId id);
  // Seconds left, rounded down. requires: find(id)
  std::int64_t time_to_live(LeaseId id, Nanos now) const;

  // -- keys
  LeaseId lease_of(const Blob& key) const;
  // Attaches the key to a lease (0 for none), detaching it from any previous one.
  // requires: id is 0 or known
  void attach(const Blob& key, LeaseId id);

  // -- the primary
  bool is_primary() const { return primary_; }
  // Restarts every lease at its TTL, or its checkpointed remainder, plus `extend`, and spreads out the expiries.
  void promote(Nanos now, Nanos extend);
  void demote();
  // Checks that a renewal may proceed. Errors: NotLeader (not primary), LeaseNotFound.
  Result<void> begin_renew(LeaseId id) const;
  bool is_expired(LeaseId id, Nanos now) const;
  bool must_clear_checkpoint(LeaseId id) const;
  // Restarts the lease's time and returns its TTL. Errors: as begin_renew.
  Result<std::int64_t> finish_renew(LeaseId id, Nanos now);
  // Returns expired leases, at most half a second's worth at the revoke rate. A lease is returned again after `retry`
  // unless it has been revoked by then.
  std::vector<LeaseId> take_expired(Nanos now);
  // Returns the earliest time at which take_expired will return a lease.
  std::optional<Nanos> next_expiry() const;

  // -- checkpoints
  std::vector<rpc::LeaseCheckpoint> take_due_checkpoints(Nanos now);
  std::optional<Nanos> next_checkpoint() const;
  // Returns false if there is no such lease. With `keeps`, the checkpoint survives a restart regardless of the rules.
  bool set_checkpoint(Backend& backend, LeaseId id, std::int64_t remaining, Nanos now,
                      bool keeps = false);

  // -- restart: reads the lease records. The server passes no keys: recover.cc attaches them afterward
  Result<void> restore(const Backend& backend,
                       const std::vector<std::pair<Blob, LeaseId>>& attached);

  const OrderedMap<LeaseId, Lease>& leases() const { return leases_; }
  const OrderedMap<Blob, LeaseId>& items() const { return items_; }
  const LessorRules& rules() const { return rules_; }
  void switch_bugs(const switches::BugSet& bugs) { rules_.bugs = bugs; }

  ORRERY_FIELDS(rules_, primary_, leases_, items_, queue_, checkpoints_);
  friend bool operator==(const Lessor&, const Lessor&) = default;

  friend Violations violations(const Lessor& lessor);

 private:
  using Queue = OrderedMap<std::pair<Nanos, LeaseId>, bool>;

  void write_row(Backend& backend, LeaseId id, const Lease& lease) const;
  void refresh(LeaseId id, Lease& lease, Nanos now, Nanos extend);
  void set_countdown(LeaseId id, Lease& lease, const Countdown& countdown);
  void unqueue(LeaseId id, Lease& lease);
  void schedule_checkpoint(LeaseId id, Lease& lease, Nanos now);
  void spread(Nanos now, Nanos extend);

  LessorRules rules_;
  bool primary_ = false;
  OrderedMap<LeaseId, Lease> leases_;
  OrderedMap<Blob, LeaseId> items_;
  Queue queue_;        // (time of the next expiry check, lease)
  Queue checkpoints_;  // (checkpoint time, lease)
};

}  // namespace orrery::lease
