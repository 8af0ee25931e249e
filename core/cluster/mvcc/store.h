// The multi-version (MVCC) key-value store: the state machine that Raft replicates.
//
// A map from keys to values would be enough for Raft. But etcd's clients also ask what a key was a moment ago, and what
// has changed since they last looked. So the store overwrites nothing. It counts its write transactions, calls that
// count the revision, and keeps every change as a record of its own. Even a delete adds a record, called a tombstone.
//
// We use etcd's words. A member is one server of the cluster. A range is a read of one key or of an interval of keys. A
// watch sends a client every change from some revision on. A lease is a timer whose keys are deleted when it expires.
//
// RECORDS AND THE INDEX
//
// The records are on disk, sorted by revision. That order answers "what has changed since revision 4?" with one scan,
// which is what a watch needs. It cannot find a key, so an index in memory lists each key's revisions.
// An empty store is at revision 1. Here it is after four transactions, where 4.1 means change 1 of revision 4:
//
//   transaction          records, by revision        index, by key (t marks a tombstone)
//   put a=red            2.0  a=red                  a: 2.0  4.0
//   put b=one            3.0  b=one                  b: 3.0  5.0t
//   put a=blue, c=new    4.0  a=blue                 c: 4.1
//                        4.1  c=new
//   delete b             5.0  b is deleted
//
// A read at revision r takes each key's newest change at or before r from the index, and fetches that record. If the
// change is a tombstone, or if there is none, the key did not exist. Every revision is thus a snapshot of the store:
//
//   a read at    2     3     4      5
//   sees a       red   red   blue   blue
//        b       -     one   one    -
//        c       -     -     new    new
//
// A record is an mvccpb::KeyValue, and some names in the code call it a row. Record 4.0 has the key a, the value blue,
// no lease, and three numbers: create_revision 2, mod_revision 4, and version 2, because it is the key's second put.
//
// WRITES
//
// A transaction gives all its changes the next revision, and advances the store's revision only at its end. Until then
// readers pass over the new records, so they see all of the transaction or none of it, and never wait for it. Writers
// cannot conflict either: Raft has put them in order, and a member applies one at a time. Each member does so on its
// own, so the outcome, errors included, must depend on nothing but the request and the state before it.
//
// COMPACTION
//
// The history cannot grow forever. A compaction at revision r gives up the snapshots before r, and deletes the records
// that only they needed. Above, a compaction at 4 deletes 2.0, but keeps 3.0, which is still b's value at 4. A read at
// 3 must fail from then on, or it would report that a did not exist. So the store answers only within a window, whose
// two ends move forward and never back:
//
//       "compacted"      |     every snapshot can be read     |    "future revision"
//   ---------------------+------------------------------------+----------------------->
//                 compact_revision                     current_revision
//
// A crash loses the index and both ends of the window. A restart rebuilds them from the disk.
//
// WHAT IS ELSEWHERE
//
// The disk is behind the backend, a file of sorted maps that are called buckets. The records are in the bucket `key`.
// The writer sees what it puts there at once (View::Batch), and readers see it after end_tx (View::Read). It survives a
// crash only after the backend's next commit, which has nothing to do with committing a Raft entry.
//
// The store takes no locks and never commits the backend. Its callers in server/ do both. They also check
// permissions, and report each change to the watchers and to the lessor, which manages the leases. Those callers run in
// Orrery's simulator, which can pause or crash a member between two calls. So long jobs are cut into several calls.
//
// READING ORDER
//
//   the index      revision.h, key_index.h and .cc, tree_index.h and .cc
//   a read         store_range.cc
//   a write        store_txn.cc, txn.h, store_txn_plan.cc, store_txn_steps.cc
//   a compaction   compaction.h, store_compact.cc
//   a restart      store_restore.cc, restore_index.h and .cc
//
// You can skip the rest: the details of requests (request.h, interval.h, range_options.h), the checksum that members
// compare (kv_hash.h), etcd's old bugs and releases (bugs.cc, compat_switches.h), compaction_meta.h, and support/.
//
// Some marks in the code are for Orrery's visual debugger. It quotes the comments with three slashes, which say what a
// condition means. by_rule(X, condition) is just the condition, and follows(X) is true, unless you switch off the
// safety rule X to see what it prevents. has_bug(X) is false, unless you switch on that bug of etcd's. release_does(X)
// tests a difference between etcd's releases. ORRERY_FIELDS lists a type's fields, so that they can be shown.
//
//   invariant: compact_revision <= current_revision.
//   invariant: every revision in the index has a record in the `key` bucket.
//   differs: etcd's store calls the lessor to attach keys to leases. Orrery's store returns each change (on restore,
//            the keys that have leases), and its caller updates the lessor.
//   in: the files named below, in the headings of the class
//   from: etcd server/storage/mvcc/kvstore.go, kvstore_txn.go, kvstore_compaction.go
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backend/backend.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "base/violation.h"
#include "mvcc/compaction.h"
#include "mvcc/compat_switches.h"
#include "mvcc/request.h"
#include "mvcc/tree_index.h"
#include "mvcc/txn.h"
#include "proto/rpc/rpc.h"

namespace orrery::mvcc {

using backend::Backend;
using backend::Records;  // the records as one reader sees them
using backend::View;

// Tells whether a lease exists, which the store cannot know by itself. It is only passed as a parameter.
using LeaseKnown = std::function<bool(LeaseId)>;

class Store {
 public:
  Store() = default;
  explicit Store(Rules rules) : rules_(rules) {}

  std::int64_t current_revision() const { return current_revision_; }
  std::int64_t compact_revision() const { return compact_revision_; }
  const TreeIndex& index() const { return index_; }

  // ---- Reads (store_range.cc)
  // `read` and `range` fail with FutureRev or Compacted outside the window. A damaged record is an error too.

  // Takes a snapshot for a reader. The caller ends it with Backend::end_read.
  ReadTxn open_read(Backend& backend) const;
  // Serves a range or a read-only transaction from that snapshot. The snapshot has no copy of the index, so the caller
  // must make a new compaction wait for it.
  // requires: the compaction revision has not moved since open_read
  Result<rpc::Response> read(const ReadTxn& txn, const rpc::Request& request) const;
  // Reads keys at the revision in the request, or at `now` if it names none. `now` is the newest revision that this
  // reader may see: its snapshot's, or a writer's own.
  Result<rpc::RangeResponse> range(Records records, const rpc::RangeRequest& request,
                                   std::int64_t now) const;
  // The same on the store as it is, without a snapshot.
  Result<rpc::RangeResponse> range(const Backend& backend, const rpc::RangeRequest& request) const {
    return range(backend.records(View::Read), request, current_revision_);
  }
  // Returns one key as of revision `at`, or nothing if it did not exist then. It does not check the window.
  Result<std::optional<mvccpb::KeyValue>> find(const Backend& backend, View view, BytesView key,
                                               std::int64_t at) const;
  // Returns the changes of the revisions [from, to), in order. It does not check the window either.
  Result<std::vector<mvccpb::Event>> events_in(const Backend& backend, std::int64_t from,
                                               std::int64_t to) const;

  // ---- Writes (store_txn.cc)
  // There are three layers. These first four functions change keys. `apply` serves a whole request, and does so by
  // calling plan, begin, step and finish, which in turn call these four.

  WriteTxn begin_write() const { return {.begin_revision = current_revision_, .changes = {}}; }
  // Returns the new record.
  mvccpb::KeyValue put(Backend& backend, WriteTxn& txn, const Blob& key, const Blob& value,
                       LeaseId lease);
  // Returns false, and changes nothing, if the key does not exist.
  bool delete_key(Backend& backend, WriteTxn& txn, const Blob& key);
  // Publishes the changes. The caller must call backend.end_tx() before any reader runs, or that reader would see the
  // new revision without its records.
  void end_write(const WriteTxn& txn);

  struct Applied {
    rpc::Response response;
    std::vector<mvccpb::Event> events;
    std::int64_t revision = 0;  // the store's, afterward
  };
  // Applies a client's request from start to end.
  Result<Applied> apply(Backend& backend, const rpc::Request& request,
                        const LeaseKnown& lease_known);

  // ---- The parts of apply, for a caller that pauses between them (store_txn_plan.cc, store_txn_steps.cc)

  // Decides which operations the request runs, or refuses the request. It changes nothing.
  Result<Plan> plan(const Backend& backend, const rpc::Request& request,
                    const LeaseKnown& lease_known) const;
  TxnCursor begin(Plan plan) const;

  struct Step {
    bool done = false;                       // no operation is left, so call finish next
    std::optional<mvccpb::KeyValue> change;  // the record that the step wrote, if any

    ORRERY_FIELDS(done, change);
  };
  // Performs one put, one range, or the deletion of one key. After an error the member must panic.
  Result<Step> step(Backend& backend, TxnCursor& cursor);

  struct Finished {
    rpc::Response response;     // its header has only the revision
    std::int64_t revision = 0;  // the store's, afterward
    bool changed = false;

    ORRERY_FIELDS(response, revision, changed);
  };
  // Calls end_write, and builds the response.
  Finished finish(const TxnCursor& cursor);

  // All four parts in one call, for a transaction that has only ranges. `read` uses it.
  Result<rpc::TxnResponse> read_txn(Records records, const rpc::TxnRequest& request,
                                    std::int64_t now) const;

  // ---- Compaction, in the three stages of compaction.h (store_compact.cc)

  // Fails with Compacted or FutureRev.
  Result<CompactionJob> schedule_compaction(Backend& backend, std::int64_t revision);
  void compact_index(CompactionJob& job);
  CompactionBatch compact_batch(Backend& backend, CompactionJob& job,
                                std::size_t limit = kCompactionBatchLimit);
  bool is_compaction_finished(const Backend& backend) const;

  // ---- A restart (store_restore.cc, restore_index.cc)

  struct Restored {
    std::vector<std::pair<Blob, LeaseId>> leases;  // every key that has one, in key order
    std::optional<CompactionJob> resume;           // an interrupted compaction to run again
    std::string warning;                           // for the log, if it cannot be resumed

    ORRERY_FIELDS(leases, resume, warning);
  };
  // Rebuilds the index and both revisions from the backend. Fails with Corrupt, and then changes nothing.
  Result<Restored> restore(Backend& backend);

  // ---- The checksum that members compare (store_hash.cc)

  // Hashes the history up to this revision, or up to the current one for 0. Fails with Compacted or FutureRev.
  Result<KeyValueHash> hash_kv(const Backend& backend, std::int64_t revision) const;
  const Sequence<KeyValueHash>& compaction_hashes() const { return hashes_; }

  // ---- For the simulator and the debugger (support/inspection.cc)

  const Rules& rules() const { return rules_; }
  void switch_bugs(const switches::BugSet& bugs) { rules_.bugs = bugs; }
  // Returns what a compaction at `at` would keep of one key, with this store's bugs.
  KeepSet preview_compaction(const Blob& key, std::int64_t at) const;

  ORRERY_FIELDS(rules_, index_, current_revision_, compact_revision_, hashes_);
  friend bool operator==(const Store&, const Store&) = default;

 private:
  Result<Applied> apply_compaction(Backend& backend, const rpc::CompactionRequest& request);
  Result<Plan> plan_at(Records records, std::int64_t now, const rpc::Request& request,
                       const LeaseKnown& lease_known) const;
  Result<Step> step_put(Backend& backend, TxnCursor& cursor, const rpc::PutRequest& op);
  Result<Step> step_range(Records records, TxnCursor& cursor, const rpc::RangeRequest& op) const;
  Result<Step> step_delete(Backend& backend, TxnCursor& cursor, const rpc::DeleteRangeRequest& op);
  Result<DeleteCursor> begin_delete(const Backend& backend, const TxnCursor& cursor,
                                    const rpc::DeleteRangeRequest& op) const;
  Result<std::int64_t> rebuild_index(const Backend& backend, Restored& restored);
  void store_hash(const KeyValueHash& hash);

  Rules rules_;  // which release of etcd the store behaves like, and with which bugs
  TreeIndex index_;
  std::int64_t current_revision_ = 1;   // that of the last transaction that changed a key
  std::int64_t compact_revision_ = -1;  // that of the last compaction, or -1 before the first
  Sequence<KeyValueHash> hashes_;       // those of the last few compactions, oldest first
};

// Fetches the record of a put that the index lists. Fails with Corrupt.
Result<mvccpb::KeyValue> read_row(Records records, Revision revision);

// Checks the invariants above (support/invariants.cc).
Violations violations(const Store& store, const Backend& backend);

}  // namespace orrery::mvcc
