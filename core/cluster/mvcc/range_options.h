// Applies the options of a range request to the records that it found: filters, sort order, limit and keys_only.
//   from: etcd server/etcdserver/txn/txn.go (executeRange)
#pragma once

#include <cstdint>

#include "proto/rpc/rpc.h"

namespace orrery::mvcc {

// Returns how many records of the range must be fetched, or 0 for all.
std::int64_t fetch_limit(const rpc::RangeRequest& request);
// Filters, sorts and cuts the fetched records, which must be in key order.
void shape(const rpc::RangeRequest& request, rpc::RangeResponse& response);
// Newer releases answer a keys_only request from the index alone, which knows no leases.
void omit_leases_if_keys_only(const rpc::RangeRequest& request, rpc::RangeResponse& response);

}  // namespace orrery::mvcc
