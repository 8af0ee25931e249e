#include "server/consistent_index.h"

#include "base/big_endian.h"
#include "base/safety_rules.h"
#include "base/switches/bug_scope.h"
#include "server/context.h"
#include "server/simulator/bugs.h"

namespace orrery::server {

void ConsistentIndex::advance_consistent_index() {
  consistent = applying;
  consistent_term = applying_term;
}

void save_consistent_index(Context& context) {
  // If the data reached the file without its index, a restart would apply those entries again (etcd #11651).
  if (!follows(SafetyRule::SaveConsistentIndex)) return;
  VolatileState& memory = context.memory;
  memory.backend.put(backend::Bucket::Meta, "consistent_index",
                     Blob(big_endian(memory.consistent.value())));
  memory.consistent_in_tx = memory.consistent;
}

// Such an entry has no changes to stay together with, so it needs no lock. But it has to be counted. Otherwise a
// snapshot could get ahead of the consistent index, and a restart would conclude that the backend's file is too old.
void count_entry_without_tx(Context& context, const raftpb::Entry& entry) {
  /// Bug #13937: a refused or empty entry is not counted. The consistent index stays below `entry.index`.
  if (context.has_bug(Bug::CiNotMovedOnFailedApply) && bug_forgets_failed_entry(context, entry))
    return;
  /// Bug #14382: an entry that succeeds without writing is not counted. The consistent index stays below `entry.index`.
  if (context.has_bug(Bug::CiNotMovedOnTxlessApply) && bug_forgets_txless_entry(context, entry))
    return;
  context.memory.advance_consistent_index();
}

// -- etcd 3.4

// A restart applies every entry after the saved index again. That must not increment the store's revision or the auth
// revision. etcd 3.4 saves it for nothing else, so a put that NOSPACE refused can succeed when it is applied again.
bool must_save_index(const EndingEntry& entry) {
  const bool changes_auth = get_if<rpc::AuthRequest>(entry.request) != nullptr && !entry.is_refused;
  /// Bug #11651: a change to users or roles reaches the disk without its `entry.index`.
  if (has_bug(Bug::AuthOpsSkipCiSave) && changes_auth) return false;
  return entry.changed_keys > 0 || changes_auth;
}

namespace {

// An auth request can succeed and change nothing, such as granting a role that the user has already.
bool leaves_auth_unchanged(const Context& context) {
  const auto* work = get_if<ServiceWork>(&context.memory.apply.work);
  if (work == nullptr || !holds_alternative<rpc::AuthRequest>(work->entry.request)) return false;
  if (!context.has_correction(Correction::IdleAuthEntriesSaveNoIndex)) return false;
  return !context.memory.backend.has_puts_in_tx();
}

const rpc::Request* request_outside_kv(const ApplyWork& work) {
  if (const auto* service = get_if<ServiceWork>(&work)) return &service->entry.request;
  const auto* revocation = get_if<RevocationWork>(&work);
  return revocation != nullptr ? &revocation->entry.request : nullptr;
}

}  // namespace

void save_index_in_transaction(Context& context, bool in_store) {
  const ApplyLane& lane = context.memory.apply;
  const EndingEntry entry{.index = context.memory.applying,
                          .request = request_outside_kv(lane.work),
                          .changed_keys = in_store ? lane.cursor.txn.changes.size() : 0,
                          .is_refused = lane.error.has_value() || leaves_auth_unchanged(context)};
  const switches::BugScope bugs(context.behavior().bugs);
  if (must_save_index(entry)) save_consistent_index(context);
}

}  // namespace orrery::server
