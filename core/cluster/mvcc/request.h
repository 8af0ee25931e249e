// Validates and classifies KV requests without consulting the store. validate() rejects everything that etcd rejects
// before Raft, with the same errors in the same order. Within one branch of a transaction, a key may be put at most
// once and may not also be deleted; the two branches of a nested transaction are mutually exclusive.
//   note: two gaps in etcd's duplicate-key check are reproduced on purpose; see request.cc.
//   from: etcd server/etcdserver/api/v3rpc/key.go (checkTxnRequest, checkIntervals, ...)
#pragma once

#include <cstddef>

#include "base/result.h"
#include "proto/rpc/rpc.h"

namespace orrery::mvcc {

inline constexpr std::size_t kMaxTxnOps = 128;

Result<void> validate(const rpc::Request& request, std::size_t max_txn_ops = kMaxTxnOps);

// True if both branches have only ranges, so that the transaction need not go through the log. A nested transaction
// counts as a write.
bool is_read_only(const rpc::TxnRequest& txn);
// True if all those ranges are serializable too, so that a member may answer without asking the leader.
bool is_serializable(const rpc::TxnRequest& txn);
// True if there is a put at any depth. A member that is out of space refuses such a transaction.
bool has_put(const rpc::TxnRequest& txn);

}  // namespace orrery::mvcc
