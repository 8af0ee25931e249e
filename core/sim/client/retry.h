// Says which requests etcd's client sends again after the gRPC status Unavailable.
//   from: etcd clientv3/retry.go (isSafeRetry)
#pragma once

#include "base/strong_types.h"
#include "proto/rpc/rpc.h"

namespace orrery::client {

// The delay before a client connects again after no endpoint has accepted it.
inline constexpr Nanos kRedial = millis(500);

// Whether the request is safe to send twice. etcd's retry policy calls such requests "repeatable".
bool is_repeatable(const rpc::Request& request);

}  // namespace orrery::client
