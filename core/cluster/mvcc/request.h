// Validates and classifies KV requests without consulting the store. validate() rejects everything that etcd rejects
// before Raft, with the same errors in the same order. Within one branch of a transaction, a key may be put at most
// once and may not also be deleted; the two branches of a nested transaction are mutually exclusive.
//   note: two gaps in etcd's duplicate-key check are reproduced on purpose; see request.cc.
//   from: etcd server/etcdserver/api/v3rpc/key.go (checkTxnRequest, checkIntervals, ...)
#pragma once

#include <cstddef>

#include "base/condition_trace.h"
#include "base/result.h"
#include "proto/rpc/rpc.h"

namespace orrery::mvcc {

inline constexpr std::size_t kMaxTxnOps = 128;

Result<void> validate(const rpc::Request& request, std::size_t max_txn_ops = kMaxTxnOps);

// Only ranges in both branches (an inner transaction counts as a write): answered without Raft.
bool is_read_only(const rpc::TxnRequest& txn);
// Every range of both branches is serializable: answered without asking the leader.
bool is_serializable(const rpc::TxnRequest& txn);
// Is there a put in it, at any depth? (Refused while the space alarm is on.)
bool has_put(const rpc::TxnRequest& txn);

}  // namespace orrery::mvcc
