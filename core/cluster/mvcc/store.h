// Store is etcd's multi-version (MVCC) key-value store, the state machine that Raft replicates.
//
// Nothing is overwritten. Each change adds a record to the backend under a new revision, and a delete adds a tombstone.
// An in-memory index maps each key to its revisions (key_index.h), so a read at revision r finds the newest version at
// or before r. Because the records are in revision order, a watch reads history with one range scan.
//
// Compaction bounds that history, and the store answers only for revisions from compact_revision to current_revision.
// Below that window it must return an error: with the old versions gone, it would otherwise report that keys did not
// exist. For the same reason, the compaction revision never moves back.
//
// Every member applies each request on its own, so the outcome, errors included, must depend only on the request and
// the state before it. A transaction cannot be rolled back, so plan decides all comparisons and checks for errors
// before the first change. A write runs plan, begin, one step per change, watcher notification (events_of(cursor.txn))
// and finish. Its changes share one main revision and become visible together. The caller must call backend.end_tx() in
// the same phase as finish, so that no reader sees the new revision without its records.
//
// The caller passes in the Backend, and Store holds only what can be rebuilt from it after a restart.
//
// Reading order: revision.h, key_index.h and tree_index.h for the data; store_range.cc for a read; txn.h,
// store_txn_plan.cc and store_txn.cc for a write; compaction.h and store_compact.cc; and store_restore.cc and
// restore_index.cc for a restart.
//
//   invariant: compact_revision <= current_revision.
//   invariant: every revision in the index has a record in the `key` bucket.
//   differs: etcd's store calls the lessor to attach keys to leases. Orrery's store returns each change (on restore,
//            the keys that have leases), and its caller updates the lessor.
//   in: the store_*.cc files named below
//   from: etcd server/storage/mvcc/kvstore.go, kvstore_txn.go, kvstore_compaction.go
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backend/backend.h"
#include "base/condition_trace.h"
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
using backend::Records;
using backend::View;

inline constexpr std::size_t kStoredHashes = 10;  // how many compaction hashes are kept

// Reports whether the lessor knows a lease. It is only passed as a parameter, because state must stay copyable.
using LeaseKnown = std::function<bool(LeaseId)>;

class Store {
 public:
  Store() = default;

  explicit Store(Rules rules) : rules_(rules) {}

  // The main revision of the last change; 1 in an empty store.
  std::int64_t current_revision() const { return current_revision_; }

  // Reads below it are refused; -1 = never compacted.
  std::int64_t compact_revision() const { return compact_revision_; }

  const TreeIndex& index() const { return index_; }

  const Rules& rules() const { return rules_; }
  void switch_bugs(const switches::BugSet& bugs) { rules_.bugs = bugs; }

  // -- reads (store_range.cc; read_txn in store_txn.cc)
  // Opens a transaction at the current revision. The caller ends it with Backend::end_read.
  ReadTxn open_read(Backend& backend) const;
  // Serves a range or a read-only transaction. Fails with FutureRev, Compacted, or Corrupt if an index entry has no
  // record, where etcd panics.
  // requires: the compaction revision has not moved since the transaction was opened
  Result<rpc::Response> read(const ReadTxn& txn, const rpc::Request& request) const;
  // `now` is the revision that the reader takes for the current one: that of its transaction.
  Result<rpc::RangeResponse> range(Records records, const rpc::RangeRequest& request,
                                   std::int64_t now) const;
  // requires: is_read_only(request)
  Result<rpc::TxnResponse> read_txn(Records records, const rpc::TxnRequest& request,
                                    std::int64_t now) const;

  // Reads at once, for a caller that only looks.
  Result<rpc::RangeResponse> range(const Backend& backend, const rpc::RangeRequest& request) const {
    return range(backend.records(View::Read), request, current_revision_);
  }

  // Returns one key as of revision `at`, or nothing if it did not exist then.
  Result<std::optional<mvccpb::KeyValue>> find(const Backend& backend, View view, BytesView key,
                                               std::int64_t at) const;

  // -- for watch (store_events.cc)
  // Returns the stored changes of revisions [from, to), in order and without prev_kv.
  Result<std::vector<mvccpb::Event>> events_in(const Backend& backend, std::int64_t from,
                                               std::int64_t to) const;

  // -- writes, operation by operation (store_txn_plan.cc, store_txn.cc; apply in store_apply.cc)
  // Evaluates every comparison, including nested ones, against the current state, and checks everything that can fail:
  // the revisions of ranges, leases, ignore_value and ignore_lease. After an error, nothing is applied.
  Result<Plan> plan(const Backend& backend, const rpc::Request& request,
                    const LeaseKnown& lease_known) const;
  TxnCursor begin(Plan plan) const;

  // The result of one step of the plan.
  struct Step {
    bool done = false;  // no operation is left; finish() next
    // The record that was written, if any. The caller must update the key's lease from it.
    std::optional<mvccpb::KeyValue> change;

    ORRERY_FIELDS(done, change);
  };

  // Performs one put, one tombstone or one range. An error is the text of a member panic, and the transaction must
  // then not be finished.
  Result<Step> step(Backend& backend, TxnCursor& cursor);

  struct Finished {
    rpc::Response response;     // its header has only the revision
    std::int64_t revision = 0;  // the store's revision afterward
    bool changed = false;

    ORRERY_FIELDS(response, revision, changed);
  };

  // Publishes the transaction's revision if it changed anything.
  // requires: the last step said done
  Finished finish(const TxnCursor& cursor);

  struct Applied {
    rpc::Response response;
    std::vector<mvccpb::Event> events;
    std::int64_t revision = 0;
  };

  // Applies a whole request at once: plan, begin, every step, finish and end_tx. A compaction is run to its end.
  Result<Applied> apply(Backend& backend, const rpc::Request& request,
                        const LeaseKnown& lease_known);

  // -- writes, change by change (store_txn.cc): for transactions that no request describes, a lease's revocation
  WriteTxn begin_write() const { return {.begin_revision = current_revision_, .changes = {}}; }

  // Writes the key's next revision. The value and lease are already resolved.
  mvccpb::KeyValue put(Backend& backend, WriteTxn& txn, const Blob& key, const Blob& value,
                       LeaseId lease);
  // Writes a tombstone. Returns false if the key does not exist.
  bool delete_key(Backend& backend, WriteTxn& txn, const Blob& key);
  void end_write(const WriteTxn& txn);

  // -- compaction (store_compact.cc); phases in compaction.h
  // Sets the compaction revision, and returns the job that deletes the records. Fails with Compacted or FutureRev.
  Result<CompactionJob> schedule_compaction(Backend& backend, std::int64_t revision);
  void compact_index(CompactionJob& job);
  // requires: compact_index was called
  CompactionBatch compact_batch(Backend& backend, CompactionJob& job,
                                std::size_t limit = kCompactionBatchLimit);
  bool is_compaction_finished(const Backend& backend) const;

  // -- restart (store_restore.cc)
  struct Restored {
    std::vector<std::pair<Blob, LeaseId>> leases;  // every key that has one, in key order
    std::optional<CompactionJob> resume;           // an interrupted compaction to run again
    std::string warning;                           // etcd's log line when resuming is not possible

    ORRERY_FIELDS(leases, resume, warning);
  };

  // Rebuilds all state from the backend, keeping the compaction hashes. Fails with Corrupt, naming the record.
  Result<Restored> restore(Backend& backend);

  // -- the hash by which members compare their stores (store_hash.cc)
  // Hashes the records up to this revision, or up to the current one for 0. Fails with Compacted or FutureRev.
  Result<KeyValueHash> hash_kv(const Backend& backend, std::int64_t revision) const;

  // The hashes of finished compactions, oldest first, at most kStoredHashes.
  const Sequence<KeyValueHash>& compaction_hashes() const { return hashes_; }

  ORRERY_FIELDS(rules_, index_, current_revision_, compact_revision_, hashes_);

  friend bool operator==(const Store&, const Store&) = default;

 private:
  Result<Plan> plan_at(Records records, std::int64_t now, const rpc::Request& request,
                       const LeaseKnown& lease_known) const;
  Result<Step> step_range(Records records, TxnCursor& cursor, const rpc::RangeRequest& op) const;
  Result<Step> step_put(Backend& backend, TxnCursor& cursor, const rpc::PutRequest& op);
  Result<Step> step_delete(Backend& backend, TxnCursor& cursor, const rpc::DeleteRangeRequest& op);
  Result<DeleteCursor> begin_delete(const Backend& backend, const TxnCursor& cursor,
                                    const rpc::DeleteRangeRequest& op) const;
  Result<Applied> apply_compaction(Backend& backend, const rpc::CompactionRequest& request);
  void store_hash(const KeyValueHash& hash);

  Rules rules_;                         // from the member's version and bug switches
  TreeIndex index_;                     // all keys with revisions that are not compacted
  std::int64_t current_revision_ = 1;   // never falls while the member runs
  std::int64_t compact_revision_ = -1;  // never falls while the member runs
  Sequence<KeyValueHash> hashes_;       // ascending revisions
};

// Returns the record of a revision that the index lists (store_range.cc). Errors: Corrupt.
Result<mvccpb::KeyValue> read_row(Records records, Revision revision);

// Checks the store against its backend records (store_apply.cc).
Violations violations(const Store& store, const Backend& backend);

}  // namespace orrery::mvcc
