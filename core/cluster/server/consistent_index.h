// The consistent index: how a member applies each entry exactly once, although it may crash at any moment.
//
// The WAL is synced for each batch of entries, but the backend only from time to time. A restart therefore replays the
// log over a backend that already has part of it. Replaying a put is not harmless, because it makes a new revision,
// which no other member has. So the backend stores, beside its data, the index of the last entry that it contains.
//
// That number is right only if it reaches the disk in the same backend commit as its entry's changes. Suppose that the
// log has puts at 7, 8 and 9, and the member crashes:
//
//   the file has the puts  and the index  so the restart applies
//   7, 8                   8              9        correct
//   7, 8                   7              8, 9     8 takes effect twice (etcd #11651)
//   7, 8                   9              nothing  9 is lost (etcd #13766)
//
// In the last two rows the member silently diverges from the others, and Raft cannot notice, because the logs still
// match. Two things prevent them. For an entry with changes, the apply lane advances the index under the batch tx lock,
// and keeps that lock until the changes are made, so no commit can fall between the two. And since etcd 3.5, every
// commit begins by putting the index into the batch (writes/backend_commit.cc), so no change can leave without it.
//
//   from: etcd server/etcdserver/cindex/cindex.go
#pragma once

#include <cstddef>

#include "base/field_reflection.h"
#include "base/strong_types.h"
#include "proto/raftpb.h"
#include "proto/rpc/rpc.h"
#include "server/simulator/lane.h"

namespace orrery::server {

// An entry's index passes through the four Index fields in turn, on its way to the disk. VolatileState inherits them,
// so the lanes write `memory.consistent`.
struct ConsistentIndex {
  Index applying;  // the entry that is being applied
  Term applying_term;
  Index consistent;  // the last entry whose changes the backend has, in its file or its batch
  Term consistent_term;
  Index consistent_in_tx;    // as last put into the batch
  Index consistent_on_disk;  // as of the last finished commit

  // Makes the entry that is being applied the consistent index.
  void advance_consistent_index();

  ORRERY_FIELDS(applying, applying_term, consistent, consistent_term, consistent_in_tx,
                consistent_on_disk);
  friend bool operator==(const ConsistentIndex&, const ConsistentIndex&) = default;
};

// Puts the consistent index into the open batch.
// requires: the batch tx lock
void save_consistent_index(Context& context);

// Advances the index for an entry that never took the lock, such as one that was refused. It has no changes that a
// commit could separate from the index.
void count_entry_without_tx(Context& context, const raftpb::Entry& entry);

// -- etcd 3.4, whose commits do not save the index. Each entry that needs it saves it with its own changes.

// An entry that has made its changes, and still holds the batch tx lock.
struct EndingEntry {
  Index index;
  const rpc::Request* request = nullptr;  // not state; null for a request to the KV service
  std::size_t changed_keys = 0;
  bool is_refused = false;  // it failed or had nothing to do, and changed nothing
};

// from: etcd 3.4 mvcc/kvstore_txn.go (End), auth/store.go (saveConsistentIndex)
bool must_save_index(const EndingEntry& entry);
// Saves the index if the apply lane's entry must. `in_store` says whether it was a transaction of the MVCC store.
void save_index_in_transaction(Context& context, bool in_store);

}  // namespace orrery::server
