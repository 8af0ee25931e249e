// Turns a request into a plan. All compares are evaluated and all operations checked against the state before the
// transaction, so that the plan can then be applied in full. The caller must change no key in between.
#include <algorithm>
#include <compare>
#include <utility>

#include "base/assert.h"
#include "base/overloaded.h"
#include "base/switches/changes.h"
#include "mvcc/store.h"

namespace orrery::mvcc {
namespace {

using mvccpb::KeyValue;

bool satisfies(std::strong_ordering order, rpc::CompareResult expected) {
  switch (expected) {
    case rpc::CompareResult::Equal: return order == 0;
    case rpc::CompareResult::Greater: return order > 0;
    case rpc::CompareResult::Less: return order < 0;
    case rpc::CompareResult::NotEqual: return order != 0;
  }
  return true;  // as in etcd, an unknown compare result counts as true
}

bool holds(const rpc::Compare& compare, const KeyValue& kv) {
  switch (compare.target) {
    case rpc::CompareTarget::Version:
      return satisfies(kv.version <=> compare.number, compare.result);
    case rpc::CompareTarget::Create:
      return satisfies(kv.create_revision <=> compare.number, compare.result);
    case rpc::CompareTarget::Mod:
      return satisfies(kv.mod_revision <=> compare.number, compare.result);
    case rpc::CompareTarget::Value:
      return satisfies(kv.value.view() <=> compare.value.view(), compare.result);
    case rpc::CompareTarget::Lease:
      return satisfies(kv.lease.value() <=> compare.number, compare.result);
  }
  return satisfies(std::strong_ordering::equal, compare.result);
}

// Builds the plan of one request.
class Planner {
 public:
  Planner(const Store& store, Records records, std::int64_t now, const LeaseKnown& lease_known)
      : store_(store), records_(records), now_(now), lease_known_(lease_known) {}

  Result<Plan> make(const rpc::Request& request) {
    const Result<void> added = visit(
        Overloaded{
            [&](const rpc::RangeRequest& range) { return add_range(range, range.revision <= 0); },
            [&](const rpc::PutRequest& put) { return add_put(put); },
            [&](const rpc::DeleteRangeRequest& erase) { return add_delete(erase); },
            [&](const rpc::TxnRequest& txn) {
              const Result<void> whole = add_txn(txn);
              return whole ? check_txn() : whole;
            },
            [](const rpc::CompactionRequest&) {
              return Result<void>(fail(
                  Errc::InvalidArgument,
                  "a compaction cannot run as a transaction; it must be scheduled separately"));
            },
            [](const auto& /*other_service*/) {
              return Result<void>(
                  fail(Errc::InvalidArgument,
                       "the MVCC store can execute only range, put, delete and txn requests"));
            },
        },
        request);
    if (!added) return fail(added.error());
    return std::move(plan_);
  }

 private:
  Result<void> add_range(const rpc::RangeRequest& range, bool at_current) {
    Result<void> valid = check_range(range, at_current);
    if (valid) plan_.ops.push_back({range});
    return valid;
  }

  Result<void> add_put(const rpc::PutRequest& put) {
    Result<void> valid = check_put(put);
    if (valid) plan_.ops.push_back({put});
    return valid;
  }

  Result<void> add_delete(const rpc::DeleteRangeRequest& erase) {
    plan_.ops.push_back({erase});
    return {};
  }

  Result<void> add_txn(const rpc::TxnRequest& txn) {
    const bool succeeded = evaluate_compares(txn);
    plan_.ops.push_back({EnterTxn{.succeeded = succeeded}});
    for (const rpc::RequestOp& op : succeeded ? txn.success : txn.failure) {
      const Result<void> added =
          visit(Overloaded{
                    [](std::monostate) { return Result<void>(fail(Errc::KeyNotFound)); },
                    [&](const rpc::TxnRequest& inner) { return add_txn(inner); },
                    [&](const auto& one) {
                      plan_.ops.push_back({one});
                      return Result<void>();
                    },
                },
                op.request);
      if (!added) return added;
    }
    plan_.ops.push_back({LeaveTxn{}});
    return {};
  }

  bool evaluate_compares(const rpc::TxnRequest& txn) const {
    return std::ranges::all_of(txn.compare, [&](const rpc::Compare& one) { return is_true(one); });
  }

  // Among the operations that will run, all puts are checked before any range.
  // differs: if a transaction has an invalid put and an invalid range, Orrery and etcd up to 3.5 return the put's
  //   error; later releases return the first error. Nothing is applied.
  Result<void> check_txn() const {
    for (const PlannedOp& op : plan_.ops) {
      const auto* put = get_if<rpc::PutRequest>(&op.op);
      if (put == nullptr) continue;
      const Result<void> valid = check_put_in_txn(*put);
      if (!valid) return valid;
    }
    for (const PlannedOp& op : plan_.ops) {
      const auto* range = get_if<rpc::RangeRequest>(&op.op);
      if (range == nullptr) continue;
      // Only 0 means the current revision here. As in etcd, a negative revision is checked against the bounds.
      const Result<void> valid = check_range(*range, range->revision == 0);
      if (!valid) return valid;
    }
    return {};
  }

  Result<void> check_put_in_txn(const rpc::PutRequest& put) const {
    const Rules& rules = store_.rules();
    if (rules.release_does(Change::TxnChecksLeaseFirst)) return check_put(put);
    const Result<void> valid = check_ignored(put);
    return valid ? check_lease(put) : valid;
  }

  Result<void> check_put(const rpc::PutRequest& put) const {
    const Result<void> valid = check_lease(put);
    return valid ? check_ignored(put) : valid;
  }

  Result<void> check_range(const rpc::RangeRequest& range, bool at_current) const {
    /// Go on only if the store has reached the requested revision.
    if (!at_current && range.revision > now_) {
      return fail(Errc::FutureRev);
    }
    const std::int64_t oldest = store_.compact_revision();
    /// Go on only if the revision is not compacted.
    if (!at_current && range.revision < oldest) {
      return fail(Errc::Compacted);
    }
    return {};
  }

  Result<void> check_lease(const rpc::PutRequest& put) const {
    const bool known = put.lease == LeaseId() || lease_known_(put.lease);
    /// Go on only if the lease of the put exists. Shows `put.lease`.
    if (!known) {
      return fail(Errc::LeaseNotFound);
    }
    return {};
  }

  Result<void> check_ignored(const rpc::PutRequest& put) const {
    if (!put.ignore_value && !put.ignore_lease) return {};
    const bool exists = store_.index().find(put.key, now_).has_value();
    /// Go on only if the key exists, as ignore_value and ignore_lease require.
    if (!exists) return fail(Errc::KeyNotFound);
    return {};
  }

  // Every key in the interval must satisfy the compare. If there is no key, a value compare is always false, even for
  // "not equal", and the numeric fields count as zero.
  bool is_true(const rpc::Compare& compare) const {
    const KeyInterval interval = KeyInterval::of(compare.key, compare.range_end);
    const auto found = store_.index().range(interval, now_, 0);
    if (found.hits.empty()) {
      const bool comparable = compare.target != rpc::CompareTarget::Value;
      /// True if the compare is true when the key does not exist.
      return comparable && holds(compare, {});
    }
    for (const TreeIndex::Hit& hit : found.hits) {
      const auto kv = read_row(records_, hit.modified);
      if (!kv) return false;
      /// Go on only if the compare is true for the key's current record. Shows `hit.modified.main`, `compare.number`.
      if (!holds(compare, *kv)) {
        return false;
      }
    }
    return true;
  }

  const Store& store_;
  Records records_;
  std::int64_t now_;  // the revision that the request sees
  const LeaseKnown& lease_known_;
  Plan plan_;
};

}  // namespace

Result<Plan> Store::plan(const Backend& backend, const rpc::Request& request,
                         const LeaseKnown& lease_known) const {
  return plan_at(backend.records(View::Read), current_revision_, request, lease_known);
}

Result<Plan> Store::plan_at(Records records, std::int64_t now, const rpc::Request& request,
                            const LeaseKnown& lease_known) const {
  return Planner(*this, records, now, lease_known).make(request);
}

}  // namespace orrery::mvcc
