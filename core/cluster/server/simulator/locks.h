// Declares a member's locks, each with the race that it prevents. A phase is atomic, so only work that spans several
// phases needs one. Nobody blocks on a lock: a lane that needs it is just not ready while another holds it. A put takes
// the first two.
//
// The batch tx lock lets one lane at a time change or commit the backend's batch. Its owners are the apply, commit and
// compact lanes, and a handler that defragments or copies the file. Without it, a commit could fall between an entry's
// records, or between them and the consistent index, and a crash would leave half of the entry on disk.
//
// The watch mutex guards the watcher groups. The apply lane holds it from finding a write's watchers until the write is
// visible, and the sync-watchers lane for a whole round. Without it, a write could end after a round has scanned the
// history and before it has moved a watcher to synced, and neither lane would send that write. Creating or canceling a
// watcher, and moving victims, take one phase each, so those only wait until the mutex is free.
//
// The read tx lock keeps new reads out while a commit or a defragmentation replaces the tree and empties the read
// buffer. A read in between would see the old tree without the buffer, and miss acknowledged writes.
//
// The store lock is shared by the open read transactions. A compaction request and the installation of a snapshot wait
// until it is free, or they would take revisions out of the key index that an open read still needs. So does the commit
// before a snapshot. While the apply lane waits for it, new reads wait too, as with Go's RWMutex.
//
// Atomic phases stand in for etcd's other locks: those of the store's revision (revMu), the key index, the lessor and
// the auth store.
//
//   differs: when a stall ends, Go's scheduler decides in which order etcd serves the requests that waited for it.
//            Orrery's order is fixed. An etcd follower that was saving a snapshot can also lose the waiting writes.
//   from: etcd server/storage/backend/batch_tx.go (Lock, Unlock), server/storage/mvcc/kvstore.go (store.mu),
//         watchable_store.go (watchableStore.mu)
#pragma once

#include <cstdint>
#include <optional>

#include "base/field_reflection.h"
#include "server/simulator/lane.h"

namespace orrery::server {

struct Lock {
  std::optional<LaneKind> owner;

  bool free() const { return !owner; }

  ORRERY_FIELDS(owner);
  friend bool operator==(const Lock&, const Lock&) = default;
};

void acquire(Lock& lock, LaneKind owner);

// -- The batch tx lock
bool batch_tx_is_free(const ConstContext& context);
// Also rechecks the handlers that wait for the lock.
void release_batch_tx(Context& context);

enum class BatchTx : std::uint8_t {
  Released,
  HeldForCommit,  // the caller still has the lock, and must run a CommitFrame
};

// Ends a write transaction, which makes its changes visible to readers. Releases the lock, unless the batch must be
// committed first.
BatchTx end_batch_tx(Context& context, bool forces_commit);

// -- The watch mutex. Taking and releasing it also rechecks the streams whose receive loop waits for it.
bool watch_mutex_is_free(const ConstContext& context);
void acquire_watch_mutex(Context& context, LaneKind owner);
void release_watch_mutex(Context& context);

// -- The read tx lock and the store lock. Both follow from other state, and have none of their own.
bool is_read_tx_locked(const VolatileState& memory);
bool store_lock_is_free(const ConstContext& context);
bool are_new_reads_blocked(const VolatileState& memory);
bool may_begin_read(const ConstContext& context);
// Rechecks the lanes that want to read, after are_new_reads_blocked has changed.
void touch_readers(Context& context);

}  // namespace orrery::server
