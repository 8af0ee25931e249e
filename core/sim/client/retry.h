// Says which requests etcd's client sends again after the gRPC status Unavailable.
//   from: etcd clientv3/retry.go (isSafeRetry)
#pragma once

#include "proto/rpc/rpc.h"

namespace orrery::client {

// Whether the request is safe to send twice. etcd's retry policy calls such requests "repeatable".
bool is_repeatable(const rpc::Request& request);

}  // namespace orrery::client
