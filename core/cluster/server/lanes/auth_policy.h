// Declares the permission check that the RPC handlers share with the apply lane. Internal to the server.
//   from: etcd server/etcdserver/api/v3rpc (auth.go, maintenance.go), apply_auth.go
#pragma once

#include "server/context.h"

namespace orrery::server {

// May the caller write all keys of the lease? Errors: as auth::AuthStore::may_write.
Result<void> may_write_all(const VolatileState& run, const auth::AuthInfo& who, LeaseId id,
                           const Guards& guards);

}  // namespace orrery::server
