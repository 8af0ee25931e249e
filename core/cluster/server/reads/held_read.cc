#include "server/reads/held_read.h"

#include <utility>
#include <vector>

#include "server/calls/handler_parts.h"

namespace orrery::server {

HandlerPhase hold_read(Context& context, HandlerLane& handler, mvcc::ReadTxn txn) {
  context.note("opens a read transaction at revision {}", txn.revision);
  handler.held_read = CopyOnWrite<HeldRead>({std::move(txn), context.memory.auth.revision()});
  return HandlerPhase::Read;
}

void resume_held_read(Context& context, HandlerLane& handler) {
  const HeldRead held = **std::exchange(handler.held_read, std::nullopt);
  read_and_close(context, handler, held.txn);
  touch_defragmentations(context);
  if (handler.user.revision == 0) return;
  // The user may have lost the permission meanwhile (etcd's doSerialize).
  /// True if no user or role has changed during the read.
  if (held.auth_revision == context.memory.auth.revision()) return;
  handler.response = {};
  handler.error = fail(Errc::AuthOldRevision).value();
}

void show_pages_to_held_reads(Context& context, const backend::CommitPlan& plan) {
  VolatileState& memory = context.memory;
  if (!memory.backend.has_open_reads()) return;
  std::vector<std::uint64_t> readers;
  for (const auto& [no, handler] : memory.handlers) {
    if (handler.held_read) readers.push_back(no);
  }
  for (const std::uint64_t no : readers) {
    backend::ReadTx& tx = memory.handlers.edit(no)->held_read->edit().txn.tx;
    for (const backend::PageWrite& page : plan.data) {
      if (tx.see_write(page))
        context.note("overwrites page {}, which a read uses", page.page.value());
    }
  }
}

}  // namespace orrery::server
