// The state of a transaction that is under way. store_txn.cc has the algorithm.
//
// In etcd a request is applied by one call, whose progress is in its local variables. Orrery can stop a member between
// any two changes, so it keeps those variables in a struct, the TxnCursor, and makes at most one change per step.
//
// Example: the store is at revision 5, where a, b1 and b2 exist. A client sends
//
//   if version(a) > 0 then { put a; delete all keys that begin with b; get a } else { put z }
//
// The compare holds, so the plan is: EnterTxn, put, delete, range, LeaveTxn.
//
//             what it does                changes so far   responses so far     other readers see
//   step 1    puts a                      6.0              put                  revision 5
//   step 2    finds b1, b2; deletes b1    6.0 6.1          put                  revision 5
//   step 3    deletes b2                  6.0 6.1 6.2      put, delete          revision 5
//   step 4    reads the new value of a    6.0 6.1 6.2      put, delete, range   revision 5
//   finish    publishes the revision                                            revision 6
//
//   invariant: a plan is always applied in full, unless the member panics.
//   in: store_txn.cc, store_txn_steps.cc
//   from: etcd server/etcdserver/txn/txn.go; server/storage/mvcc/kvstore_txn.go (storeTxnWrite)
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "backend/backend.h"
#include "base/containers/copy_on_write.h"
#include "base/containers/sequence.h"
#include "base/containers/tagged_union.h"
#include "base/field_reflection.h"
#include "mvcc/revision.h"
#include "proto/rpc/rpc.h"

namespace orrery::mvcc {

// ---- Reading and writing

// A reader's snapshot. It sees the store as of `revision`, whatever is written later.
struct ReadTxn {
  std::int64_t revision = 0;
  backend::ReadTx tx;

  ORRERY_FIELDS(revision, tx);
  friend bool operator==(const ReadTxn&, const ReadTxn&) = default;
};

// The changes that a writer has made so far.
struct WriteTxn {
  std::int64_t begin_revision = 0;     // the store's, when the transaction began
  Sequence<mvccpb::KeyValue> changes;  // in order; a tombstone has only a key and a mod_revision

  // The revision at which the transaction itself reads, so that it sees its own changes.
  std::int64_t revision() const { return changes.empty() ? begin_revision : begin_revision + 1; }

  Revision next_change() const {
    return {.main = begin_revision + 1, .sub = static_cast<std::int64_t>(changes.size())};
  }

  ORRERY_FIELDS(begin_revision, changes);
  friend bool operator==(const WriteTxn&, const WriteTxn&) = default;
};

// A put always has a create revision, since revisions start above 0.
inline bool is_tombstone(const mvccpb::KeyValue& change) {
  return change.create_revision == 0;
}

// Returns the changes in the form in which watchers get them.
std::vector<mvccpb::Event> events_of(const WriteTxn& txn);

// ---- The plan

// A plan is a flat list, so that one number says how far we are. These two markers are the brackets around each
// transaction in it. They change nothing, but the response must be nested as the request was.
struct EnterTxn {
  bool succeeded = false;  // whether the compares held

  ORRERY_FIELDS(succeeded);
  friend bool operator==(const EnterTxn&, const EnterTxn&) = default;
};

struct LeaveTxn {
  template <class F>
  void fields(F&&) const {}  // ORRERY_FIELDS for a type that has none
  friend bool operator==(const LeaveTxn&, const LeaveTxn&) = default;
};

struct PlannedOp {
  OneOf<rpc::RangeRequest, rpc::PutRequest, rpc::DeleteRangeRequest, EnterTxn, LeaveTxn> op;

  ORRERY_FIELDS(op);
  friend bool operator==(const PlannedOp&, const PlannedOp&) = default;
};

// The operations that a request will run. The compares and the branches that they rejected are gone.
struct Plan {
  std::vector<PlannedOp> ops;

  ORRERY_FIELDS(ops);
  friend bool operator==(const Plan&, const Plan&) = default;
};

// ---- How far the plan has been carried out

// A delete takes one step for each key of its range.
struct DeleteCursor {
  Sequence<Blob> keys;                  // those that existed when the delete began
  std::size_t next = 0;                 // how many of them are deleted
  Sequence<mvccpb::KeyValue> prev_kvs;  // their last records, if the client asked for them

  ORRERY_FIELDS(keys, next, prev_kvs);
  friend bool operator==(const DeleteCursor&, const DeleteCursor&) = default;
};

struct TxnCursor {
  CopyOnWrite<Plan> plan;                // read it like a pointer
  std::size_t next_op = 0;               // a position in plan->ops
  std::optional<DeleteCursor> deleting;  // set while that operation is a half-done delete
  WriteTxn txn;
  Sequence<rpc::ResponseOp> pieces;  // the response of each finished operation

  ORRERY_FIELDS(plan, next_op, deleting, txn, pieces);
  friend bool operator==(const TxnCursor&, const TxnCursor&) = default;
};

// Puts the pieces together into the response for the client.
// requires: every operation is done
rpc::Response assemble(const TxnCursor& cursor);

}  // namespace orrery::mvcc
