// Checks the invariants of leases, auth and locks: LeaseNeverEarly, LeaseKeysGone, AuthRevEq,
// NothingWithoutPermission, NoStaleCredentials and OneHolder. A TTL is measured from when the client sent its request,
// so a lease has expired early if it is gone before its TTL has passed on any member's clock. Permissions are
// checked by a plain search of the user's roles, independently of the member's interval trees. Auth revisions are
// recorded by the log index at which a member first reached them.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "base/violation.h"
#include "proto/rpc/rpc.h"
#include "sim/invariants/lease_expiry.h"
#include "sim/invariants/previous_state.h"
#include "sim/world.h"

namespace orrery::invariants {

// -- leases

// A grant or renewal that told a client how long a lease will live.
struct LeasePromise {
  std::string call;  // for messages: "`lease grant 60` of c1"
  LeaseId lease;
  Nanos requested_at;
  std::int64_t ttl = 0;  // units: seconds
  Nanos gained = {};     // how far the fastest member's clock has run ahead since `requested_at`
  Nanos returned = {};
};

// Collects all clients' acknowledged grants and renewals of a lease.
std::vector<LeasePromise> promises_of(const sim::World& world, LeaseId lease);
// Reports whether any client has sent a revocation of the lease, even one without a response.
bool was_revoked_by_a_client(const sim::World& world, LeaseId lease);
// Checks a lease that was gone at `now` although no client revoked it.
Violations early_end_violations(LeaseId lease, Nanos now, std::span<const LeasePromise> promises);

// One key that a lease holds, as the lessor and the store see it.
struct AttachedKey {
  Blob key;
  LeaseId lease;
  bool lease_exists = false;
  LeaseId lease_in_store = {};  // 0 = the key is gone, or has none
};

Violations attachment_violations(std::uint32_t member, std::span<const AttachedKey> keys);

// -- users

// Reports whether the current roles permit the request. Root may do everything, and only keys are checked.
bool is_permitted(const OrderedMap<std::string, rpc::UserRow>& users,
                  const OrderedMap<std::string, rpc::RoleRow>& roles, const std::string& user,
                  const rpc::Request& request);

// -- locks

struct LockHolder {
  std::string program;
  std::string lock;
  std::int64_t token = 0;     // the revision that created its key
  bool key_is_there = false;  // the newest store has its key with that create revision
};

// Among the clients that believe they hold a lock at one revision, at most one may still have its key.
Violations holder_violations(std::int64_t revision, std::span<const LockHolder> holders);

// -- along a run

class ServiceRecord {
 public:
  // Checks one step, which led from `before` to `after`.
  Violations observe(const PreviousState& before, const sim::World& after);

  // Reports the members whose auth revision still differs from the first one seen at the same applied index.
  Violations standing(const sim::World& world) const;

  ORRERY_FIELDS(auth_revisions_, auth_rests_, lease_ends_, credential_changes_);
  friend bool operator==(const ServiceRecord&, const ServiceRecord&) = default;

 private:
  void observe_auth(const PreviousMemberState& then, const server::Member& now, Violations& out);
  void observe_request(const PreviousMemberState& then, const server::Member& now, Violations& out);

  // A member's applied index and auth revision when it was last checked.
  struct AuthRest {
    std::uint64_t applied = 0;
    std::uint64_t revision = 0;

    ORRERY_FIELDS(applied, revision);
    friend bool operator==(const AuthRest&, const AuthRest&) = default;
  };

  OrderedMap<std::uint64_t, std::uint64_t> auth_revisions_;  // by applied index
  OrderedMap<std::uint32_t, AuthRest> auth_rests_;           // by member
  LeaseEnds lease_ends_;
  // Each user, with the auth revisions at which it was deleted or given a new password.
  OrderedMap<std::pair<std::string, std::uint64_t>, bool> credential_changes_;
};

// Checks one state: every lease's keys exist, and no key refers to a missing lease.
Violations lease_violations(const server::Member& member);

}  // namespace orrery::invariants
