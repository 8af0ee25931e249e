// Writes. At bottom there are only two, put and delete_key. Each adds a record to the backend and a revision to the
// index, and end_write makes all changes since begin_write visible at once. A client's request is built from those.
//
// A WriteTxn is the list of changes so far. If it began at revision 5, next_change() gives 6.0, then 6.1, and so on.
// Its revision() is 5 while the list is empty, and 6 after that.
//   from: etcd server/storage/mvcc/kvstore_txn.go (put, deleteRange, End)
#include <utility>

#include "base/assert.h"
#include "mvcc/store.h"
#include "proto/codec.h"
#include "proto/mvccpb.h"

namespace orrery::mvcc {

using mvccpb::Event;
using mvccpb::EventType;
using mvccpb::KeyValue;

namespace {

void write_row(Backend& backend, const KeyValue& row, Revision revision, bool tombstone) {
  backend.put(backend::Bucket::Key, BucketKeyBytes(revision, tombstone), Blob(mvccpb::encode(row)));
}

}  // namespace

// ---- Changes

// The record repeats the key's create revision and version, because it may one day be all that is left of the key.
KeyValue Store::put(Backend& backend, WriteTxn& txn, const Blob& key, const Blob& value,
                    LeaseId lease) {
  const Revision revision = txn.next_change();
  const std::optional<KeyIndex::Found> before = index_.latest(key);
  const KeyValue record{.key = key,
                        .create_revision = before ? before->created.main : revision.main,
                        .mod_revision = revision.main,
                        .version = before ? before->version + 1 : 1,
                        .value = value,
                        .lease = lease};
  write_row(backend, record, revision, /*tombstone=*/false);
  index_.put(key, revision);
  txn.changes.push_back(record);
  return record;
}

bool Store::delete_key(Backend& backend, WriteTxn& txn, const Blob& key) {
  const Revision revision = txn.next_change();
  if (!index_.tombstone(key, revision)) return false;
  KeyValue record;
  record.key = key;
  write_row(backend, record, revision, /*tombstone=*/true);
  record.mod_revision =
      revision.main;  // watchers need it, but etcd does not store it in a tombstone
  txn.changes.push_back(std::move(record));
  return true;
}

// The changes are already in the index, but under a revision that no reader may ask for. This one assignment publishes
// them all. A transaction that changed nothing leaves the revision as it was.
void Store::end_write(const WriteTxn& txn) {
  check(txn.begin_revision == current_revision_, "one write transaction is open at a time");
  current_revision_ = txn.revision();
}

std::vector<Event> events_of(const WriteTxn& txn) {
  std::vector<Event> events;
  events.reserve(txn.changes.size());
  for (const KeyValue& change : txn.changes) {
    const EventType type = is_tombstone(change) ? EventType::Delete : EventType::Put;
    events.push_back({.type = type, .kv = change, .prev_kv = {}});
  }
  return events;
}

// ---- A whole request
//
// A client's transaction says "if these compares hold, run these operations, and otherwise run those". An operation is
// a put, a delete, a range or another transaction. A single put or delete is treated as a list of one.
//
// The store cannot undo a change, so it must not find out halfway that the request is bad. It therefore decides
// everything first, and then only carries out its plan:
//
//   plan     evaluate the compares, and list the operations that they choose
//            check each against the store as it is now, and refuse the request if one would fail
//   begin    begin_write
//   step     for each operation of the plan:
//              a put      put
//              a delete   delete_key, for each key that exists in its range
//              a range    range, which also sees the changes so far
//   finish   end_write, and return the operations' responses
//
// A member's apply loop makes the same calls as this function, but it can be paused, or crash, between any two.
Result<Store::Applied> Store::apply(Backend& backend, const rpc::Request& request,
                                    const LeaseKnown& lease_known) {
  if (const auto* compaction = get_if<rpc::CompactionRequest>(&request)) {
    return apply_compaction(backend, *compaction);
  }
  Result<Plan> planned = plan(backend, request, lease_known);
  if (!planned) return fail(planned.error());

  TxnCursor cursor = begin(*std::move(planned));
  for (bool done = false; !done;) {
    const Result<Step> stepped = step(backend, cursor);
    if (!stepped) return fail(stepped.error());
    done = stepped->done;
  }
  Finished finished = finish(cursor);
  backend.end_tx();
  return Applied{.response = std::move(finished.response),
                 .events = events_of(cursor.txn),
                 .revision = finished.revision};
}

}  // namespace orrery::mvcc
