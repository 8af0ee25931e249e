#include "server/reads/held_read.h"

#include <utility>
#include <vector>

#include "server/calls/handler_parts.h"

namespace orrery::server {

ReadCallPhase hold_read(Context& context, ReadCall& call, mvcc::ReadTxn txn) {
  context.note("opens a read transaction at revision {}", txn.revision);
  call.held = CopyOnWrite<HeldRead>({std::move(txn), context.memory.auth.revision()});
  return ReadCallPhase::Read;
}

void resume_held_read(Context& context, HandlerLane& handler, ReadCall& call) {
  const HeldRead held = **std::exchange(call.held, std::nullopt);
  read_and_close(context, handler, held.txn);
  touch_defragmentations(context);
  if (handler.user.revision == 0) return;
  // The user may have lost the permission meanwhile (etcd's doSerialize).
  /// True if no user or role has changed during the read.
  if (held.auth_revision == context.memory.auth.revision()) return;
  handler.response = {};
  handler.error = fail(Errc::AuthOldRevision).error();
}

void show_pages_to_held_reads(Context& context, const backend::CommitPlan& plan) {
  VolatileState& memory = context.memory;
  if (!memory.backend.has_open_reads()) return;
  std::vector<std::uint64_t> readers;
  for (const auto& [no, handler] : memory.handlers) {
    if (held_read_of(handler) != nullptr) readers.push_back(no);
  }
  for (const std::uint64_t no : readers) {
    backend::ReadTx& tx = get<ReadCall>(memory.handlers.edit(no)->kind).held->edit().txn.tx;
    for (const backend::PageWrite& page : plan.data) {
      if (tx.see_write(page))
        context.note("overwrites page {}, which a read uses", page.page.value());
    }
  }
}

}  // namespace orrery::server
