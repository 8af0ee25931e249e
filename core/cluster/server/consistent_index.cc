#include "server/consistent_index.h"

#include "base/big_endian.h"
#include "base/safety_rules.h"
#include "server/bugs.h"
#include "server/context.h"
#include "server/lanes/apply/save_index.h"

namespace orrery::server {
namespace {

// Such as granting a role that the user has already.
bool leaves_auth_unchanged(const Context& context) {
  if (!holds_alternative<rpc::AuthRequest>(context.memory.apply.request.request)) return false;
  if (!context.has_correction(Correction::IdleAuthEntriesSaveNoIndex)) return false;
  return !context.memory.backend.has_puts_in_tx();
}

}  // namespace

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

// Without this, the consistent index could fall behind a snapshot. It reaches the disk with the next commit.
void count_entry_without_tx(Context& context, const raftpb::Entry& entry) {
  /// Bug: TODO. Shows `entry.index`.
  if (context.has_bug(Bug::CiNotMovedOnFailedApply) && bug_forgets_failed_entry(context, entry)) {
    return;
  }
  /// Bug: TODO. Shows `entry.index`.
  if (context.has_bug(Bug::CiNotMovedOnTxlessApply) && bug_forgets_txless_entry(context, entry)) {
    return;
  }
  context.memory.advance_consistent_index();
}

void save_index_in_transaction(Context& context, bool in_store) {
  const ApplyLane& lane = context.memory.apply;
  const EndingEntry entry{
      .index = context.memory.applying,
      .request = lane.work == ApplyLane::Work::Operations ? nullptr : &lane.request.request,
      .changed_keys = in_store ? lane.txn.txn.changes.size() : 0,
      .is_refused = lane.error.has_value() || leaves_auth_unchanged(context)};
  if (must_save_index(entry, context.behavior().bugs)) save_consistent_index(context);
}

}  // namespace orrery::server
