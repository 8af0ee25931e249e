// A read, from the client's request to its response. It is a range, or a transaction that writes nothing.
//
// A read does not go through the log. It is always served from the store of the member that receives it, and the only
// question is how long that member waits first:
//
//   Admit     check who is calling, and whether the request is well formed
//   WaitRead  wait until the store has every write that was acknowledged before the call arrived (read_lane.h)
//   Serve     check the user's permission, and read the store at its current revision
//   Answer    send the result to the client
//
// A client that asks for a serializable read skips WaitRead. It then gets an answer even from a member that is cut off,
// but that answer may be stale.
//
//   from: etcd server/etcdserver/v3_server.go (Range, doSerialize)
#include <utility>

#include "base/safety_rules.h"
#include "mvcc/request.h"
#include "server/calls/handler_parts.h"
#include "server/reads/held_read.h"
#include "server/simulator/bugs.h"
#include "server/simulator/failpoints.h"
#include "server/writes/apply_parts.h"

namespace orrery::server {
namespace {

bool is_serializable(const rpc::Request& request) {
  if (const auto* range = get_if<rpc::RangeRequest>(&request)) return range->serializable;
  const auto* txn = get_if<rpc::TxnRequest>(&request);
  return txn != nullptr && mvcc::is_serializable(*txn);
}

// A token names the version of the users and roles under which it was issued, their auth revision. A member that lags
// behind a JWT would judge it by outdated permissions. An older token gets here only if auth is off.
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

}  // namespace

void join_next_read_round(Context& context, std::uint64_t no) {
  context.memory.read.waiting.push_back(no);
}

void read_and_close(Context& context, HandlerLane& handler, const mvcc::ReadTxn& txn) {
  VolatileState& memory = context.memory;
  const auto found = memory.store.read(txn, handler.request);
  memory.backend.end_read(txn.tx);
  if (!found) {
    // As in etcd, the member panics if the index knows a record that the backend lacks.
    if (found.error().code == Errc::Corrupt) context.panic(found.error().detail);
    handler.error = found.error();
    return;
  }
  /// Bug #18810: after a failed defragmentation, the backend has no transaction to read a record with.
  if (context.has_bug(Bug::DefragFailureLeavesNilTx)) bug_read_from_nil_tx(context, *found);
  handler.response = *found;
  fill_header(context, handler.response);
}

// differs: Orrery identifies a read's user when the call arrives, and etcd after the read index. So if a user or role
//   changes in between, Orrery refuses the read for its old auth revision, and the client must retry it.
std::optional<ReadCallPhase> read_call(Context& context, std::uint64_t no, HandlerLane& handler) {
  VolatileState& memory = context.memory;
  auto& call = get<ReadCall>(handler.kind);
  switch (call.phase) {
    case ReadCallPhase::Admit:  // waits until the member serves clients
      if (!admit(context, no, handler)) return ReadCallPhase::Answer;
      if (is_serializable(handler.request)) return ReadCallPhase::Serve;
      join_next_read_round(context, no);
      return ReadCallPhase::WaitRead;

    case ReadCallPhase::WaitRead:  // waits until read_loop releases or fails its round
      return handler.error ? ReadCallPhase::Answer : ReadCallPhase::Serve;

    // The transaction fixes the revision that the read sees, so an entry that is half applied stays invisible.
    case ReadCallPhase::Serve: {  // waits while the backend commits
      const auto allowed = may_serve(context, handler);
      if (!allowed) return refuse(handler, allowed.error());
      mvcc::ReadTxn txn = memory.store.open_read(memory.backend);
      if (holds_reads(context.member)) return hold_read(context, call, std::move(txn));
      read_and_close(context, handler, txn);
      return ReadCallPhase::Answer;
    }

    // Rare: a failpoint has held the read with its transaction open, to model a slow one (held_read.h).
    case ReadCallPhase::Read:
      resume_held_read(context, handler, call);
      return ReadCallPhase::Answer;

    case ReadCallPhase::Answer: send_answer(context, handler); break;
  }
  return kDone;
}

}  // namespace orrery::server
