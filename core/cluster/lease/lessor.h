// Leases: how keys disappear when their owner dies.
//
// A client that has crashed cannot release its locks. So it asks beforehand for a lease, which has a time to live
// (TTL), attaches its keys to it, and keeps renewing it. When the renewals stop, the lease expires and is revoked, and
// that deletes the keys. The client relies on one promise: a lease may end late, but never early.
//
// Time does not fit into a replicated state machine. If each member revoked leases by its own clock, they would delete
// the keys at different places in the log, and diverge. So the work is split. Every member has a lessor, which holds
// the leases and their keys, and changes them only by applying entries. Only the leader's lessor, the primary, keeps
// time. Renewals are too frequent to pay for an fsync each, so they bypass the log, and only the primary sees them.
//
//   the client           the primary, in its memory        every member, when it applies the entry
//
//   asks for a lease ------------------------------------> stores the lease
//                        starts a countdown <------------------'
//   puts a key with it ----------------------------------> attaches the key
//   renews it ---------> restarts the countdown
//   dies                 sees the countdown end, and
//                        proposes a revocation ----------> deletes the keys, and then the lease
//
// Three rules keep the promise:
// 1. Only the leader expires leases. Any other member, even one that led a moment ago, has missed renewals.
// 2. A new leader restarts every countdown, since its predecessor may have renewed any lease just before it fell. It
//    adds an election timeout, because nobody could renew while there was no leader.
// 3. An expired lease is never renewed, because its revocation may be in the log already.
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
// The lease ended 6 s late, which is the price of rule 2. If elections come more often than its TTL, a lease never ends
// at all. The remedy is a checkpoint: an entry in which the leader tells its successors how much time is left.
//
// Read on in lessor.cc, for what every member does, and in countdown.h and countdown.cc, for the primary. The lessor
// itself neither proposes entries nor deletes keys. The server's lanes do, each of which models one of etcd's threads
// (goroutines). In server/, leases/apply_leases.cc grants and revokes, leases/lease_renewal.cc renews, and
// leases/lease_lane.h and .cc look for expired leases. Checkpoints are off by default, so leave checkpoints.cc for
// last. You can skip invariants.cc, and lessor_rules.h, which has the settings in `rules_` (not the three rules above).
//
// The backend is the member's database on disk. ORRERY_FIELDS lists a type's state for the simulator that runs us.
//
// Some marks in the code are for the debugger. It shows a comment with three slashes to explain the condition below it.
// It can switch a safety rule off, to show what the rule prevents: read follows(rule) as true, and by_rule(rule, c) as
// c. And it can bring back one of etcd's old bugs: read has_bug(bug) as false.
//
//   invariant: each attached key belongs to exactly one lease, which items() names.
//   invariant: on the primary every lease has an expiry and is queued; elsewhere none has.
//   differs: etcd queues lease expiries in heaps, Orrery in ordered maps, which break ties by lease ID.
//   units:   time is simulated nanoseconds, a TTL is seconds.
//   from: etcd server/lease/lessor.go, lease_queue.go
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "backend/backend.h"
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
inline constexpr std::size_t kCheckpointBatch = 1000;   // leases in one checkpoint entry

struct Lease {
  std::int64_t ttl = 0;        // as granted
  std::int64_t remaining = 0;  // the seconds left at its last checkpoint, or 0 if it has none

  // These three are set only on the primary.
  std::optional<Nanos> expiry;      // when its countdown ends
  std::optional<Nanos> queued;      // its next check (countdown.h), which is its place in `queue_`
  std::optional<Nanos> checkpoint;  // when its next checkpoint is due, if it needs one

  // The attached keys, as a set: the values mean nothing.
  OrderedMap<Blob, bool> keys;

  // The seconds with which a countdown starts.
  std::int64_t start_ttl() const { return remaining > 0 ? remaining : ttl; }

  ORRERY_FIELDS(ttl, remaining, expiry, queued, checkpoint, keys);
  friend bool operator==(const Lease&, const Lease&) = default;
};

// Each call is atomic, which stands in for the mutex of etcd's lessor. Where etcd releases that mutex halfway, in a
// renewal and in a revocation, the work takes several calls, and other goroutines can run between them.
class Lessor {
 public:
  Lessor() = default;

  explicit Lessor(LessorRules rules) : rules_(rules) {}

  // ---- On every member (lessor.cc)

  Result<void> may_grant(LeaseId id, std::int64_t ttl) const;
  // Adds the lease, and returns the TTL that it got.
  // requires: may_grant(id, ttl)
  std::int64_t grant(Backend& backend, LeaseId id, std::int64_t ttl, Nanos now);
  const Lease* find(LeaseId id) const { return leases_.find(id); }

  // Moves the key to this lease. Here and in lease_of, the ID 0 means no lease.
  // requires: id is 0, or find(id)
  void attach(const Blob& key, LeaseId id);
  LeaseId lease_of(const Blob& key) const;
  // Returns the keys in ascending order, and none for an unknown lease.
  std::vector<Blob> keys_of(LeaseId id) const;

  // Ends a revocation, once the caller has deleted the keys from the store.
  // requires: find(id)
  void erase(Backend& backend, LeaseId id);

  // Reloads the leases after a restart or a snapshot. The caller then attaches the keys.
  Result<void> restore(const Backend& backend);

  // ---- On the primary (countdown.cc)

  bool is_primary() const { return primary_; }
  // Starts every lease's countdown, with `extend` on top: the election timeout of rule 2.
  void promote(Nanos now, Nanos extend);
  void demote();

  // The two halves of a renewal, of which the second returns the TTL. Both fail with NotLeader or LeaseNotFound.
  Result<void> begin_renew(LeaseId id) const;
  Result<std::int64_t> finish_renew(LeaseId id, Nanos now);

  // Returns the leases whose revocation the caller is to propose now. It erases nothing.
  std::vector<LeaseId> take_expired(Nanos now);
  // Returns the earliest next check, which is when take_expired will return a lease.
  std::optional<Nanos> next_expiry() const;
  bool is_expired(LeaseId id, Nanos now) const;
  // Returns the whole seconds that are left.
  // requires: find(id)
  std::int64_t time_to_live(LeaseId id, Nanos now) const;

  // ---- Checkpoints (checkpoints.cc)

  // Returns the checkpoints that the caller is to propose now.
  std::vector<rpc::LeaseCheckpoint> take_due_checkpoints(Nanos now);
  std::optional<Nanos> next_checkpoint() const;
  // Applies a checkpoint, or returns false if the lease is gone. It is also written to the backend, and so survives a
  // restart, if the caller sets `keeps` or the settings ask for that.
  bool set_checkpoint(Backend& backend, LeaseId id, std::int64_t remaining, Nanos now,
                      bool keeps = false);
  // Reports whether a renewal must first clear the lease's checkpoint, through the log.
  bool must_clear_checkpoint(LeaseId id) const;

  // ---- Accessors, and what the simulator needs

  const OrderedMap<LeaseId, Lease>& leases() const { return leases_; }
  const OrderedMap<Blob, LeaseId>& items() const { return items_; }
  const LessorRules& rules() const { return rules_; }
  void switch_bugs(const switches::BugSet& bugs) { rules_.bugs = bugs; }

  ORRERY_FIELDS(rules_, primary_, leases_, items_, queue_, checkpoints_);
  friend bool operator==(const Lessor&, const Lessor&) = default;
  friend Violations violations(const Lessor& lessor);

 private:
  // A set of (time, lease), so its first element is the one that is due first.
  using Queue = OrderedMap<std::pair<Nanos, LeaseId>, bool>;

  void write_row(Backend& backend, LeaseId id, const Lease& lease) const;
  void refresh(LeaseId id, Lease& lease, Nanos now, Nanos extend);
  void set_countdown(LeaseId id, Lease& lease, const Countdown& countdown);
  void unqueue(LeaseId id, Lease& lease);
  std::vector<LeaseId> all_ids() const;
  void spread(Nanos now, Nanos extend);
  void schedule_checkpoint(LeaseId id, Lease& lease, Nanos now);

  LessorRules rules_;
  bool primary_ = false;
  OrderedMap<LeaseId, Lease> leases_;
  OrderedMap<Blob, LeaseId> items_;  // the lease of each attached key
  Queue queue_;                      // every lease, by the time of its next check
  Queue checkpoints_;                // the long leases, by the time of their next checkpoint
};

}  // namespace orrery::lease
