// Implements the reference model's request validation: refuse() rejects the requests that are invalid in any state.
//   from: etcd server/etcdserver/api/v3rpc/key.go (checkRangeRequest, checkPutRequest, checkTxnRequest)
#pragma once

#include <cstddef>
#include <optional>

#include "base/result.h"
#include "proto/rpc/rpc.h"

namespace orrery::model {

// Returns the error for an invalid request, or nothing if it may be applied.
std::optional<Errc> refuse(const rpc::Request& request, std::size_t max_txn_ops);

}  // namespace orrery::model
