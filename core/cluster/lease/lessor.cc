// The replicated half of the lessor: which leases exist, and which keys they have. Every member makes these calls as it
// applies entries, so all of them agree. A grant takes the time only so that the primary can start a countdown.
#include "lease/lessor.h"

#include <algorithm>

#include "base/assert.h"
#include "base/big_endian.h"
#include "base/text.h"
#include "proto/codec.h"
#include "proto/rpc/rpc.h"

namespace orrery::lease {
namespace {

// A lease's record in the backend is keyed by its ID.
Bytes row_key(LeaseId id) {
  return big_endian(static_cast<std::uint64_t>(id.value()));
}

}  // namespace

// ---- A lease from its grant to its revocation

Result<void> Lessor::may_grant(LeaseId id, std::int64_t ttl) const {
  /// Go on only if the lease ID is not zero.
  if (id == LeaseId(0)) return fail(Errc::LeaseNotFound);
  /// Go on only if the TTL is not too large.
  if (ttl > kMaxTtl) return fail(Errc::LeaseTtlTooLarge);
  /// Go on only if no existing lease has this ID.
  if (leases_.contains(id)) return fail(Errc::LeaseExist);
  return {};
}

std::int64_t Lessor::grant(Backend& backend, LeaseId id, std::int64_t ttl, Nanos now) {
  check(!leases_.contains(id), "a lease is granted once");
  Lease lease;
  // A very short lease would run out before the cluster has even noticed that its leader is gone.
  lease.ttl = std::max(ttl, rules_.min_ttl);
  if (primary_) {
    refresh(id, lease, now, Nanos(0));  // starts the countdown
    schedule_checkpoint(id, lease, now);
  }
  write_row(backend, id, lease);
  leases_.put(id, lease);
  return lease.ttl;
}

// The link is kept in both directions: a put must find the key's former lease, and a revocation the lease's keys.
void Lessor::attach(const Blob& key, LeaseId id) {
  const LeaseId old = lease_of(key);
  if (old == id) return;
  if (old != LeaseId(0)) {
    leases_.edit(old)->keys.erase(key);
    items_.erase(key);
  }
  if (id != LeaseId(0)) {
    Lease* lease = leases_.edit(id);
    check(lease != nullptr, "a key is attached to a lease that is there");
    lease->keys.put(key, true);
    items_.put(key, id);
  }
}

LeaseId Lessor::lease_of(const Blob& key) const {
  const LeaseId* id = items_.find(key);
  return id == nullptr ? LeaseId(0) : *id;
}

// The order matters. The store keeps a numbered record of each deletion, so members that deleted the keys in different
// orders would end up with different databases (etcd #6558).
std::vector<Blob> Lessor::keys_of(LeaseId id) const {
  const Lease* lease = leases_.find(id);
  if (lease == nullptr) return {};
  std::vector<Blob> keys;
  for (const auto& [key, unused] : lease->keys) keys.push_back(key);
  return keys;
}

void Lessor::erase(Backend& backend, LeaseId id) {
  Lease* lease = leases_.edit(id);
  check(lease != nullptr, "only a lease that is there is erased");
  for (const auto& [key, unused] : lease->keys) items_.erase(key);
  unqueue(id, *lease);
  if (lease->checkpoint) checkpoints_.erase(std::pair{*lease->checkpoint, id});
  leases_.erase(id);
  backend.erase(backend::Bucket::Lease, row_key(id));
}

// ---- What survives a restart
//
// A lease's record has no expiry, since a restarted member is a follower, and restarts all countdowns if it ever leads.
// It has no keys either. Each key's own record names its lease, so the server attaches the keys again while it reads
// those (server/startup/recover.cc).

void Lessor::write_row(Backend& backend, LeaseId id, const Lease& lease) const {
  const rpc::LeaseRow row{.id = id, .ttl = lease.ttl, .remaining_ttl = lease.remaining};
  backend.put(backend::Bucket::Lease, row_key(id), Blob(rpc::encode(row)));
}

Result<void> Lessor::restore(const Backend& backend) {
  *this = Lessor(rules_);
  // A member that stores checkpoints reads them back, and it may be set to honor those that another release stored.
  const bool keeps_checkpoints = rules_.persist_checkpoints || rules_.reads_checkpoints;
  Result<void> outcome;
  const auto load = [&](BytesView key, BytesView value) {
    const auto row = rpc::decode<rpc::LeaseRow>(value);
    if (!row) {
      outcome = fail(Errc::Corrupt, text("cannot read the record {} of the lease bucket: {}",
                                         hex(key), row.error().detail));
      return false;  // ends the scan
    }
    Lease lease;
    lease.ttl = std::max(row->ttl, rules_.min_ttl);
    if (keeps_checkpoints) lease.remaining = row->remaining_ttl;
    leases_.put(row->id, lease);
    return true;
  };
  backend.range(backend::View::Batch, backend::Bucket::Lease, "", "", 0, load);  // the whole bucket
  return outcome;
}

}  // namespace orrery::lease
