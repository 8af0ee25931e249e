// Executes a write transaction one change at a time (etcd's storeTxnWrite.put, deleteRange, End and executeTxn).
//   from: etcd server/storage/mvcc/kvstore_txn.go (put, deleteRange, End)
#include <utility>

#include "base/assert.h"
#include "base/overloaded.h"
#include "mvcc/store.h"
#include "proto/codec.h"
#include "proto/mvccpb.h"

namespace orrery::mvcc {

namespace {

using mvccpb::KeyValue;

void write_row(Backend& backend, const KeyValue& row, Revision revision, bool tombstone) {
  backend.put(backend::Bucket::Key, BucketKeyBytes(revision, tombstone), Blob(mvccpb::encode(row)));
}

bool skip_markers(TxnCursor& cursor);
void finish_op(TxnCursor& cursor, rpc::ResponseOp piece);

}  // namespace

KeyValue Store::put(Backend& backend, WriteTxn& txn, const Blob& key, const Blob& value,
                    LeaseId lease) {
  const Revision revision = txn.next_change();
  const std::optional<KeyIndex::Found> before = index_.find(key, revision.main);
  const KeyValue row{.key = key,
                     .create_revision = before ? before->created.main : revision.main,
                     .mod_revision = revision.main,
                     .version = before ? before->version + 1 : 1,
                     .value = value,
                     .lease = lease};
  write_row(backend, row, revision, false);
  index_.put(key, revision);
  txn.changes.push_back(row);
  return row;
}

bool Store::delete_key(Backend& backend, WriteTxn& txn, const Blob& key) {
  const Revision revision = txn.next_change();
  if (!index_.tombstone(key, revision)) return false;
  KeyValue row;
  row.key = key;
  write_row(backend, row, revision, true);
  row.mod_revision = revision.main;  // for the event; on disk it is the record's key
  txn.changes.push_back(std::move(row));
  return true;
}

void Store::end_write(const WriteTxn& txn) {
  check(txn.begin_revision == current_revision_, "one write transaction is open at a time");
  current_revision_ = txn.revision();
}

// -- A request, one operation at a time

TxnCursor Store::begin(Plan plan) const {
  TxnCursor cursor;
  cursor.plan = CopyOnWrite<Plan>(std::move(plan));
  cursor.txn = begin_write();
  return cursor;
}

Result<Store::Step> Store::step(Backend& backend, TxnCursor& cursor) {
  if (skip_markers(cursor)) return Step{.done = true, .change = {}};
  const CopyOnWrite<Plan> plan = cursor.plan;  // a copy keeps it alive while the cursor changes
  Result<Step> stepped =
      visit(Overloaded{
                [&](const rpc::RangeRequest& op) {
                  return step_range(backend.records(View::Batch), cursor, op);
                },
                [&](const rpc::PutRequest& op) { return step_put(backend, cursor, op); },
                [&](const rpc::DeleteRangeRequest& op) { return step_delete(backend, cursor, op); },
                [](EnterTxn) { return Result<Step>(Step{}); },
                [](LeaveTxn) { return Result<Step>(Step{}); },
            },
            plan->ops[cursor.next_op].op);
  if (stepped) stepped->done = !cursor.deleting && skip_markers(cursor);
  return stepped;
}

// With ignore_value, a put fails if this same transaction has deleted the key. etcd panics there.
Result<Store::Step> Store::step_put(Backend& backend, TxnCursor& cursor,
                                    const rpc::PutRequest& op) {
  rpc::PutResponse response;
  response.header.revision = cursor.txn.begin_revision + 1;
  Blob value = op.value;
  LeaseId lease = op.lease;
  if (op.prev_kv || op.ignore_value || op.ignore_lease) {
    const auto before = find(backend, View::Batch, op.key, cursor.txn.revision());
    if (!before) return fail(before.error());
    const bool must_exist = op.ignore_value || op.ignore_lease;
    if (must_exist && !*before) return fail(Errc::KeyNotFound);
    if (op.ignore_value) value = (*before)->value;
    if (op.ignore_lease) lease = (*before)->lease;
    if (op.prev_kv) response.prev_kv = *before;
  }
  KeyValue change = put(backend, cursor.txn, op.key, value, lease);
  finish_op(cursor, {std::move(response)});
  return Step{.done = false, .change = std::move(change)};
}

Result<Store::Step> Store::step_range(Records records, TxnCursor& cursor,
                                      const rpc::RangeRequest& op) const {
  Result<rpc::RangeResponse> piece = range(records, op, cursor.txn.revision());
  if (!piece) return fail(piece.error());
  finish_op(cursor, {*std::move(piece)});
  return Step{};
}

Result<Store::Step> Store::step_delete(Backend& backend, TxnCursor& cursor,
                                       const rpc::DeleteRangeRequest& op) {
  if (!cursor.deleting) {
    Result<DeleteCursor> begun = begin_delete(backend, cursor, op);
    if (!begun) return fail(begun.error());
    cursor.deleting = *std::move(begun);
  }
  DeleteCursor& deleting = *cursor.deleting;
  Step out;
  if (deleting.next < deleting.keys.size()) {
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
  DeleteCursor deleting;
  const KeyInterval interval = KeyInterval::of(op.key, op.range_end);
  const std::int64_t at = cursor.txn.revision();
  for (const TreeIndex::Hit& hit : index_.range(interval, at, 0).hits) {
    deleting.keys.push_back(hit.key);
    if (!op.prev_kv) continue;
    Result<KeyValue> before = read_row(backend.records(View::Batch), hit.modified);
    if (!before) return fail(before.error());
    deleting.prev_kvs.push_back(*std::move(before));
  }
  return deleting;
}

Store::Finished Store::finish(const TxnCursor& cursor) {
  end_write(cursor.txn);
  return {.response = assemble(cursor),
          .revision = current_revision_,
          .changed = !cursor.txn.changes.empty()};
}

Result<rpc::TxnResponse> Store::read_txn(Records records, const rpc::TxnRequest& request,
                                         std::int64_t now) const {
  const auto no_lease = [](LeaseId) { return false; };
  Result<Plan> planned = plan_at(records, now, request, no_lease);
  if (!planned) return fail(planned.error());
  TxnCursor cursor = begin(*std::move(planned));
  cursor.txn.begin_revision = now;
  while (!skip_markers(cursor)) {
    const auto* op = get_if<rpc::RangeRequest>(&cursor.plan->ops[cursor.next_op].op);
    check(op != nullptr, "a read-only transaction has ranges only");
    const Result<Step> stepped = step_range(records, cursor, *op);
    if (!stepped) return fail(stepped.error());
  }
  return get<rpc::TxnResponse>(assemble(cursor));
}

// -- The place in the plan, and the response

namespace {

bool is_marker(const PlannedOp& op) {
  return holds_alternative<EnterTxn>(op.op) || holds_alternative<LeaveTxn>(op.op);
}

// Advances to the next range, put or delete. Returns true if there is none.
bool skip_markers(TxnCursor& cursor) {
  const std::vector<PlannedOp>& ops = cursor.plan->ops;
  while (cursor.next_op < ops.size() && is_marker(ops[cursor.next_op])) ++cursor.next_op;
  return cursor.next_op == ops.size();
}

// Records the current operation's response, and advances to the next one.
void finish_op(TxnCursor& cursor, rpc::ResponseOp piece) {
  cursor.pieces.push_back(std::move(piece));
  ++cursor.next_op;
}

// Walks the plan and its partial results together to build the nested response.
class Assembler {
 public:
  explicit Assembler(const TxnCursor& cursor) : cursor_(cursor), ops_(cursor.plan->ops) {}

  rpc::ResponseOp next() {
    const PlannedOp& op = ops_[op_++];
    const auto* enter = get_if<EnterTxn>(&op.op);
    if (enter == nullptr) return cursor_.pieces[piece_++];
    rpc::TxnResponse txn;
    txn.succeeded = enter->succeeded;
    while (!holds_alternative<LeaveTxn>(ops_[op_].op)) txn.responses.push_back(next());
    ++op_;
    return {std::move(txn)};
  }

 private:
  const TxnCursor& cursor_;
  const std::vector<PlannedOp>& ops_;
  std::size_t op_ = 0;
  std::size_t piece_ = 0;
};

}  // namespace

rpc::Response assemble(const TxnCursor& cursor) {
  check(cursor.next_op == cursor.plan->ops.size(), "every operation is done");
  rpc::ResponseOp root = Assembler(cursor).next();
  return visit(Overloaded{
                   [](std::monostate) -> rpc::Response { return rpc::RangeResponse(); },
                   [&](auto& response) -> rpc::Response {
                     response.header.revision = cursor.txn.revision();
                     return std::move(response);
                   },
               },
               root.response);
}

}  // namespace orrery::mvcc
