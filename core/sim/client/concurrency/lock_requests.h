// Builds the KV requests of etcd's lock and election recipes, in which the earliest-created key under a name holds
// the lock.
//   from: etcd clientv3/concurrency/mutex.go, election.go, key.go (waitDeletes)
#pragma once

#include <cstdint>

#include "base/blob.h"
#include "base/strong_types.h"
#include "proto/rpc/rpc.h"

namespace orrery::client {

// The keys of the lock `name` are those in [below(name), end_below(name)), that is, with the prefix "name/".
Blob below(const Blob& name);
Blob end_below(const Blob& name);

rpc::RangeRequest range_of(const Blob& key);
rpc::RangeRequest oldest_below(const Blob& name);
// Finds the predecessor that the candidate with this create revision waits for.
rpc::RangeRequest newest_below_before(const Blob& name, std::int64_t revision);
// Creates the candidate's key or finds the existing one, and reads the current holder.
rpc::TxnRequest enter_queue(const Blob& name, const Blob& key, const Blob& value, LeaseId lease);
// Deletes the candidate's key, unless it has been created anew since `revision`.
rpc::TxnRequest resign_from(const Blob& key, std::int64_t revision);

}  // namespace orrery::client
