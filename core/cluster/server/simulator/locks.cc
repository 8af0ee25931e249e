// A lock that changes hands changes which lanes are ready. So the functions here also touch the handlers and streams
// that may be waiting, which makes the simulator look at them again (Member::touch).
#include "server/simulator/locks.h"

#include "base/assert.h"
#include "server/context.h"

namespace orrery::server {

void acquire(Lock& lock, LaneKind owner) {
  check(lock.free(), "a lock is taken only when it is free");
  lock.owner = owner;
}

namespace {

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

// -- The batch tx lock

bool batch_tx_is_free(const ConstContext& context) {
  const Lock& lock = context.memory.batch_tx;
  /// True if the batch tx lock is free. `lock.owner` names the lane that holds it.
  return lock.free();
}

void release_batch_tx(Context& context) {
  release(context.memory.batch_tx);
  for (const std::uint64_t no : context.memory.waiting_for_batch_tx) context.touch_handler(no);
}

BatchTx end_batch_tx(Context& context, bool forces_commit) {
  backend::Backend& backend = context.memory.backend;
  backend.end_tx();
  // The commit lane does not tick while the batch is empty, so its timer may have to catch up.
  Nanos& next_commit = context.memory.commit.next;
  if (next_commit <= context.now())
    next_commit = next_tick_after(context.now(), context.settings().store.commit_interval);

  // Readers see the batch through a buffer that cannot record a deletion, so a batch that has one is committed at once.
  // differs: before 3.4.30 and 3.5.12, etcd leaves a deleted record, such as a revoked lease, to the next periodic
  //          commit. Orrery commits at once as any release, so it has none of the stale reads of those releases.
  // from: etcd batch_tx.go (batchTxBuffered.Unlock)
  if (backend.commit_is_due() || backend.pending_erases() > 0) return BatchTx::HeldForCommit;
  if (forces_commit) return BatchTx::HeldForCommit;
  release_batch_tx(context);
  return BatchTx::Released;
}

// -- The watch mutex

bool watch_mutex_is_free(const ConstContext& context) {
  const Lock& lock = context.memory.watch_mutex;
  /// True if the watch store's mutex is free. `lock.owner` names the lane that holds it.
  return lock.free();
}

void acquire_watch_mutex(Context& context, LaneKind owner) {
  acquire(context.memory.watch_mutex, owner);
  touch_receivers(context);
}

void release_watch_mutex(Context& context) {
  release(context.memory.watch_mutex);
  touch_receivers(context);
}

// -- The read tx lock and the store lock

// It is held during a commit or a defragmentation, and only the owner of the batch tx lock can be doing either.
bool is_read_tx_locked(const VolatileState& memory) {
  if (memory.batch_tx.owner == LaneKind::Apply) return memory.apply.commit.has_value();
  if (memory.batch_tx.owner == LaneKind::Compact) return memory.compact.commit.has_value();
  return !memory.batch_tx.free();
}

bool store_lock_is_free(const ConstContext& context) {
  const std::uint64_t reads = context.memory.backend.open_reads();
  /// True if no read transaction is open.
  return reads == 0;
}

bool are_new_reads_blocked(const VolatileState& memory) {
  return is_read_tx_locked(memory) ||
         (memory.backend.has_open_reads() && needs_store_lock(memory.apply));
}

bool may_begin_read(const ConstContext& context) {
  if (!context.has_correction(Correction::ReadersWaitForCommit)) return true;
  const VolatileState& memory = context.memory;
  if (!are_new_reads_blocked(memory)) return true;
  /// Go on only if the read tx lock is free. A backend commit holds it, in the lane that `memory.batch_tx.owner` names.
  if (is_read_tx_locked(memory)) return false;
  /// True if the apply loop does not wait for the store lock.
  return !needs_store_lock(memory.apply);
}

void touch_readers(Context& context) {
  if (!context.has_correction(Correction::ReadersWaitForCommit)) return;
  for (const auto& [no, handler] : context.memory.handlers) {
    if (reads_backend(handler)) context.touch_handler(no);
  }
  touch_receivers(context);
}

}  // namespace orrery::server
