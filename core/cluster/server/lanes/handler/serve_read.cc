#include "server/lanes/handler/serve_read.h"

#include <utility>
#include <vector>

#include "base/safety_rules.h"
#include "mvcc/request.h"
#include "server/bugs.h"
#include "server/failpoints.h"
#include "server/lanes/apply/apply_parts.h"
#include "server/lanes/handler/handler_parts.h"

namespace orrery::server {

namespace {

bool is_serializable(const rpc::Request& request);
Result<void> may_serve(const Context& context, const HandlerLane& handler);
void read_and_close(Context& context, HandlerLane& handler, const mvcc::ReadTxn& txn);
HandlerPhase hold_read(Context& context, HandlerLane& handler, mvcc::ReadTxn txn);
void resume_held_read(Context& context, HandlerLane& handler);

}  // namespace

// Every read is served from this member's own store. A linearizable one first waits until that store has every write
// that was acknowledged before the call arrived. A serializable one does not, and may be stale.
// differs: Orrery identifies a read's user when the call arrives, and etcd after the read index. So if a user or role
//   changes in between, Orrery refuses the read for its old auth revision, and the client must retry it.
// from: etcd server/etcdserver/v3_server.go (Range, doSerialize)
NextPhase read_call(Context& context, std::uint64_t no, HandlerLane& handler) {
  VolatileState& memory = context.memory;
  switch (handler.phase) {
    case HandlerPhase::Admit:  // waits until the member serves clients
      if (!admit(context, no, handler)) return HandlerPhase::Answer;
      if (is_serializable(handler.request)) return HandlerPhase::Serve;
      join_next_read_round(context, no);
      return HandlerPhase::WaitRead;

    case HandlerPhase::WaitRead:  // waits until read_loop releases its round, perhaps with an error
      return handler.error ? HandlerPhase::Answer : HandlerPhase::Serve;

    case HandlerPhase::Serve: {  // waits while the backend commits
      const auto allowed = may_serve(context, handler);
      if (!allowed) return refuse(handler, allowed.error());
      mvcc::ReadTxn txn = memory.store.open_read(memory.backend);
      if (holds_reads(context.member)) return hold_read(context, handler, std::move(txn));
      read_and_close(context, handler, txn);
      return HandlerPhase::Answer;
    }

    case HandlerPhase::Answer: send_answer(context, handler); return kDone;

    // Rare: a failpoint has held the read with its transaction open.
    case HandlerPhase::Read: resume_held_read(context, handler); return HandlerPhase::Answer;

    default: return shared_phase(context, no, handler);
  }
}

void join_next_read_round(Context& context, std::uint64_t no) {
  context.memory.read.waiting.push_back(no);
}

namespace {

bool is_serializable(const rpc::Request& request) {
  if (const auto* range = get_if<rpc::RangeRequest>(&request)) return range->serializable;
  const auto* txn = get_if<rpc::TxnRequest>(&request);
  return txn != nullptr && mvcc::is_serializable(*txn);
}

// A member that lags behind a JWT would judge it by outdated permissions. An older token gets here only if auth is off.
bool knows_auth_revision(const Context& context, const auth::AuthInfo& user) {
  const auth::AuthStore& auth = context.memory.auth;
  if (user.revision == 0 || (auth.enabled() && user.revision <= auth.revision())) return true;
  if (!context.has_correction(Correction::ReadsNeedSameAuthRevision)) return true;
  /// True if the read's auth revision is the auth store's.
  return user.revision == auth.revision();
}

Result<void> may_serve(const Context& context, const HandlerLane& handler) {
  // Reads do not go through the log, so the check in the apply loop never sees them (etcd's doSerialize).
  if (!follows(SafetyRule::CheckReadPermission)) return {};
  const auto* range = get_if<rpc::RangeRequest>(&handler.request);
  const auto allowed =
      range != nullptr ? context.memory.auth.may_read(handler.user, range->key, range->range_end)
                       : may_run_txn(context, handler.user, get<rpc::TxnRequest>(handler.request));
  if (allowed && !knows_auth_revision(context, handler.user)) return fail(Errc::AuthOldRevision);
  return allowed;
}

// As in etcd, the member panics if the index knows a record that the backend lacks.
void refuse_read(Context& context, HandlerLane& handler, const Error& error) {
  if (error.code == Errc::Corrupt) context.panic(error.detail);
  handler.error = error;
}

void read_and_close(Context& context, HandlerLane& handler, const mvcc::ReadTxn& txn) {
  VolatileState& memory = context.memory;
  const auto found = memory.store.read(txn, handler.request);
  memory.backend.end_read(txn.tx);
  if (!found) return refuse_read(context, handler, found.error());
  const auto* range = get_if<rpc::RangeResponse>(&*found);
  if (context.has_bug(Bug::DefragFailureLeavesNilTx) && range != nullptr && !range->kvs.empty()) {
    bug_use_nil_backend_tx(context);
  }
  handler.response = *found;
  fill_header(context, handler.response);
}

// -- A read that is held between opening its transaction and reading

HandlerPhase hold_read(Context& context, HandlerLane& handler, mvcc::ReadTxn txn) {
  context.note("opens a read transaction at revision {}", txn.revision);
  handler.held_read = CopyOnWrite<HeldRead>({std::move(txn), context.memory.auth.revision()});
  return HandlerPhase::Read;
}

void resume_held_read(Context& context, HandlerLane& handler) {
  VolatileState& memory = context.memory;
  const HeldRead held = **std::exchange(handler.held_read, std::nullopt);
  read_and_close(context, handler, held.txn);
  // The user may have lost the permission meanwhile (etcd's doSerialize).
  if (handler.user.revision != 0 && !guards(held.auth_revision == memory.auth.revision(),
                                            "no user or role has changed during the read")) {
    handler.response = {};
    handler.error = fail(Errc::AuthOldRevision).value();
  }
  touch_defragmentations(context);
}

}  // namespace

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
