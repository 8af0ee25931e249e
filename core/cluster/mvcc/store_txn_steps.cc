// Carries out a plan, one step at a time, and builds its response. txn.h has an example.
//   from: etcd server/etcdserver/txn/txn.go (executeTxn, put, deleteRange)
#include <utility>

#include "base/assert.h"
#include "base/overloaded.h"
#include "mvcc/store.h"

namespace orrery::mvcc {

using mvccpb::KeyValue;

namespace {

bool is_marker(const PlannedOp& planned) {
  return holds_alternative<EnterTxn>(planned.op) || holds_alternative<LeaveTxn>(planned.op);
}

// Moves the cursor past any markers. Returns the operation that it then stands at, or null at the end of the plan.
const PlannedOp* seek_op(TxnCursor& cursor) {
  const std::vector<PlannedOp>& ops = cursor.plan->ops;
  while (cursor.next_op < ops.size() && is_marker(ops[cursor.next_op])) ++cursor.next_op;
  return cursor.next_op < ops.size() ? &ops[cursor.next_op] : nullptr;
}

void finish_op(TxnCursor& cursor, rpc::ResponseOp response) {
  cursor.pieces.push_back(std::move(response));
  ++cursor.next_op;
}

}  // namespace

// ---- Begin, step and finish

TxnCursor Store::begin(Plan plan) const {
  TxnCursor cursor;
  cursor.plan = CopyOnWrite<Plan>(std::move(plan));
  cursor.txn = begin_write();
  return cursor;
}

Result<Store::Step> Store::step(Backend& backend, TxnCursor& cursor) {
  const PlannedOp* next = seek_op(cursor);
  if (next == nullptr) return Step{.done = true, .change = {}};  // the chosen branch is empty

  Result<Step> stepped;
  if (const auto* put_op = get_if<rpc::PutRequest>(&next->op)) {
    stepped = step_put(backend, cursor, *put_op);
  } else if (const auto* delete_op = get_if<rpc::DeleteRangeRequest>(&next->op)) {
    stepped = step_delete(backend, cursor, *delete_op);
  } else {
    stepped = step_range(backend.records(View::Batch), cursor, get<rpc::RangeRequest>(next->op));
  }
  if (stepped) stepped->done = seek_op(cursor) == nullptr;
  return stepped;
}

Store::Finished Store::finish(const TxnCursor& cursor) {
  end_write(cursor.txn);
  return {.response = assemble(cursor),
          .revision = current_revision_,
          .changed = !cursor.txn.changes.empty()};
}

// ---- The three operations
//
// Each must see the changes before it. So it reads at the transaction's own revision, and in View::Batch.

// A client can ask for the key's previous record (prev_kv), and can leave its value or its lease as it is (ignore_value
// and ignore_lease). Only then do we have to read before we write.
Result<Store::Step> Store::step_put(Backend& backend, TxnCursor& cursor,
                                    const rpc::PutRequest& op) {
  rpc::PutResponse response;
  Blob value = op.value;
  LeaseId lease = op.lease;
  const bool must_exist = op.ignore_value || op.ignore_lease;
  if (op.prev_kv || must_exist) {
    const auto found = find(backend, View::Batch, op.key, cursor.txn.revision());
    if (!found) return fail(found.error());
    const std::optional<KeyValue>& before = *found;
    // This is the one mistake that the plan misses: it saw the key, but this very transaction has deleted it since.
    // Most such requests are refused before they reach the store (request.h). On the others, etcd panics.
    if (must_exist && !before) return fail(Errc::KeyNotFound);
    if (op.ignore_value) value = before->value;
    if (op.ignore_lease) lease = before->lease;
    if (op.prev_kv) response.prev_kv = before;
  }
  KeyValue change = put(backend, cursor.txn, op.key, value, lease);
  response.header.revision = cursor.txn.revision();
  finish_op(cursor, {std::move(response)});
  return Step{.done = false, .change = std::move(change)};
}

Result<Store::Step> Store::step_range(Records records, TxnCursor& cursor,
                                      const rpc::RangeRequest& op) const {
  Result<rpc::RangeResponse> response = range(records, op, cursor.txn.revision());
  if (!response) return fail(response.error());
  finish_op(cursor, {*std::move(response)});
  return Step{};
}

// This is one turn of the loop "for each key in the range, delete it". The first turn also finds the keys, and the last
// also makes the response.
Result<Store::Step> Store::step_delete(Backend& backend, TxnCursor& cursor,
                                       const rpc::DeleteRangeRequest& op) {
  if (!cursor.deleting) {
    Result<DeleteCursor> begun = begin_delete(backend, cursor, op);
    if (!begun) return fail(begun.error());
    cursor.deleting = *std::move(begun);
  }
  DeleteCursor& deleting = *cursor.deleting;

  Step out;
  if (!deleting.keys.empty()) {
    const bool deleted = delete_key(backend, cursor.txn, deleting.keys[deleting.next++]);
    check(deleted, "a key visible to the transaction can be deleted");
    out.change = cursor.txn.changes.back();
  }
  if (deleting.next < deleting.keys.size()) return out;

  rpc::DeleteRangeResponse response;
  response.header.revision = cursor.txn.revision();
  response.deleted = static_cast<std::int64_t>(deleting.keys.size());
  response.prev_kvs.assign(deleting.prev_kvs.begin(), deleting.prev_kvs.end());
  cursor.deleting.reset();
  finish_op(cursor, {std::move(response)});
  return out;
}

Result<DeleteCursor> Store::begin_delete(const Backend& backend, const TxnCursor& cursor,
                                         const rpc::DeleteRangeRequest& op) const {
  const KeyInterval interval = KeyInterval::of(op.key, op.range_end);
  const TreeIndex::Hits found = index_.range(interval, cursor.txn.revision(), /*limit=*/0);
  DeleteCursor deleting;
  for (const TreeIndex::Hit& hit : found.hits) {
    deleting.keys.push_back(hit.key);
    if (!op.prev_kv) continue;
    Result<KeyValue> before = read_row(backend.records(View::Batch), hit.modified);
    if (!before) return fail(before.error());
    deleting.prev_kvs.push_back(*std::move(before));
  }
  return deleting;
}

// ---- The response

namespace {

// Returns the response to the operation at position `op` of the plan, which may be a whole transaction. Advances `op`
// and `piece` past all that it has used.
rpc::ResponseOp next_response(const TxnCursor& cursor, std::size_t& op, std::size_t& piece) {
  const std::vector<PlannedOp>& ops = cursor.plan->ops;
  const auto* enter = get_if<EnterTxn>(&ops[op++].op);
  if (enter == nullptr) return cursor.pieces[piece++];
  rpc::TxnResponse txn;
  txn.succeeded = enter->succeeded;
  while (!holds_alternative<LeaveTxn>(ops[op].op)) {
    txn.responses.push_back(next_response(cursor, op, piece));
  }
  ++op;  // the LeaveTxn
  return {std::move(txn)};
}

}  // namespace

rpc::Response assemble(const TxnCursor& cursor) {
  check(cursor.next_op == cursor.plan->ops.size(), "every operation is done");
  std::size_t op = 0;
  std::size_t piece = 0;
  rpc::ResponseOp whole = next_response(cursor, op, piece);
  return visit(Overloaded{
                   [&](auto& response) -> rpc::Response {
                     response.header.revision = cursor.txn.revision();
                     return std::move(response);
                   },
                   [](std::monostate /*never*/) -> rpc::Response { return {}; },
               },
               whole.response);
}

// ---- A transaction that only reads

// It changes nothing that a crash could leave half done, so it runs without a pause, on its reader's snapshot.
Result<rpc::TxnResponse> Store::read_txn(Records records, const rpc::TxnRequest& request,
                                         std::int64_t now) const {
  const auto no_lease = [](LeaseId) { return false; };
  Result<Plan> planned = plan_at(records, now, request, no_lease);
  if (!planned) return fail(planned.error());
  TxnCursor cursor = begin(*std::move(planned));
  cursor.txn.begin_revision = now;  // the snapshot may be older than the store
  while (const PlannedOp* next = seek_op(cursor)) {
    const auto* op = get_if<rpc::RangeRequest>(&next->op);
    check(op != nullptr, "a read-only transaction has ranges only");
    const Result<Step> stepped = step_range(records, cursor, *op);
    if (!stepped) return fail(stepped.error());
  }
  return get<rpc::TxnResponse>(assemble(cursor));
}

}  // namespace orrery::mvcc
