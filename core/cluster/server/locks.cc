// Implements the backend's batch tx lock and read tx lock, and the watch store's mutex.
//   differs: when a stall ends, Go's scheduler decides in which order etcd serves the requests that waited for it.
//            Orrery's order is fixed. An etcd follower that was saving a snapshot can also lose the waiting writes.
//   from: etcd server/storage/backend/batch_tx.go (Lock, Unlock), server/storage/mvcc/watchable_store.go
#include "base/assert.h"
#include "server/context.h"

namespace orrery::server {
namespace {
bool is_free(const ConstContext& context, const Lock& lock, std::string_view description) {
  return context.guards(lock.free(), description,
                        {{"owner lane", lock.free() ? 0 : static_cast<int>(*lock.owner)}});
}

void release(Lock& lock) {
  check(!lock.free(), "a lock is released only by its owner");
  lock.owner.reset();
}

void touch_receivers(Context& context) {
  for (const auto& [stream, waiting] : context.memory.waiting_streams) {
    context.member.touch({.kind = LaneKind::StreamRecv, .no = stream, .choice = 0});
  }
}

}  // namespace

bool batch_tx_is_free(const ConstContext& context) {
  return is_free(context, context.memory.batch_tx, "the batch tx lock is free");
}

bool watch_mutex_is_free(const ConstContext& context) {
  return is_free(context, context.memory.watch_mutex, "the watch store's mutex is free");
}

// The owner of the batch tx lock is the only lane that can commit, so the read tx lock needs no state of its own.
bool is_read_tx_locked(const VolatileState& memory) {
  if (memory.batch_tx.owner == LaneKind::Apply) return memory.apply.commit.has_value();
  if (memory.batch_tx.owner == LaneKind::Compact) return memory.compact.commit.has_value();
  return !memory.batch_tx.free();
}

bool read_tx_is_free(const ConstContext& context) {
  if (!context.has_correction(Correction::ReadersWaitForCommit)) return true;
  return !is_read_tx_locked(context.memory) ||
         is_free(context, context.memory.batch_tx, "the read tx lock is free");
}

void touch_readers(Context& context) {
  if (!context.has_correction(Correction::ReadersWaitForCommit)) return;
  for (const auto& [no, handler] : context.memory.handlers) {
    if (reads_backend(handler)) context.touch_handler(no);
  }
  touch_receivers(context);
}

void acquire(Lock& lock, LaneKind owner) {
  check(lock.free(), "a lock is taken only when it is free");
  lock.owner = owner;
}

void acquire_watch_mutex(Context& context, LaneKind owner) {
  acquire(context.memory.watch_mutex, owner);
  touch_receivers(context);
}

void release_watch_mutex(Context& context) {
  release(context.memory.watch_mutex);
  touch_receivers(context);
}

void release_batch_tx(Context& context) {
  release(context.memory.batch_tx);
  for (const std::uint64_t no : context.memory.waiting_for_batch_tx) context.touch_handler(no);
}

void take_batch_tx_inside_apply(Context& context) {
  acquire(context.memory.batch_tx, LaneKind::Apply);
  // The consistent index advances under the lock, so that no commit stores it without the entry's changes.
  // from: etcd server/etcdserver/server.go (getTxPostLockInsideApplyHook)
  context.memory.consistent = context.memory.applying;
  context.memory.consistent_term = context.memory.applying_term;
}

bool end_batch_tx(Context& context) {
  backend::Backend& backend = context.memory.backend;
  backend.end_tx();
  if (context.memory.commit.next <= context.now()) {
    context.memory.commit.next =
        next_tick_after(context.now(), context.settings().store.commit_interval);
  }
  // The read buffer cannot record a deletion, so a batch that has one is committed at once.
  // from: etcd batch_tx.go (batchTxBuffered.Unlock)
  if (backend.commit_is_due() || backend.pending_erases() > 0) return true;
  release_batch_tx(context);
  return false;
}

}  // namespace orrery::server
