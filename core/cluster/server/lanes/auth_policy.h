// Asking: what a member wants to know of a caller, and when. Internal to server.
//   used by: apply_checks.cc, call_checks.cc    uses: context.h, release/rules.h    in: apply_checks.cc
//   from: etcd server/etcdserver/api/v3rpc (auth.go, maintenance.go), apply_auth.go
#pragma once

#include "server/context.h"

namespace orrery::server {

// Whom a member asks who he is, and when: by its release.
struct Asking {
  Release release;
  bool asks_fewer = false;  // in worlds that name no patch: an early one of 3.5 or 3.6

  bool follows(Rule rule) const { return server::follows(release, rule); }
  // More calls need somebody to be known, or root.
  bool is_strict() const { return follows(Rule::CallsAreAsked) && !asks_fewer; }
  // All maintenance but alarms is root's.
  bool guards_maintenance() const { return is_strict() || release.line >= Version::V3_6; }
  // Worlds that name no patch ask when a lease is granted or the store compacted, too; etcd asks before that alone.
  bool asks_again() const { return !release.patch && is_strict(); }
};

inline Asking asking_of(const Context& context) {
  return {.release = context.member.plan().release(),
          .asks_fewer = context.settings().later.asks_fewer};
}

// May the caller write all keys of the lease? Errors: as auth::AuthStore::may_write.
Result<void> may_write_all(const VolatileState& run, const auth::AuthInfo& who, LeaseId id,
                           const Guards& guards);

}  // namespace orrery::server
