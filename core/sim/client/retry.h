// Says which requests etcd's client sends again after the gRPC status Unavailable.
//   from: etcd clientv3/retry.go (isSafeRetry)
#pragma once

#include "base/strong_types.h"
#include "proto/rpc/rpc.h"
#include "server/effects.h"
#include "sim/client/calls.h"

namespace orrery::client {

// The delay before a client connects again after no endpoint has accepted it.
inline constexpr Nanos kRedial = millis(500);

// Whether the client, which is of the cluster's release, has this change.
bool client_does(const server::Effects& effects, switches::Change change);

// Whether the request is safe to send twice. etcd's retry policy calls such requests "repeatable".
bool is_repeatable(const rpc::Request& request);

// Whether the error is an early release giving up on a lease grant that no leader has taken. That is a bare Go error,
// which clientv3 does not retry.
bool has_ended_unproposed(const server::Effects& effects, const Call& call, const Error& error);

}  // namespace orrery::client
