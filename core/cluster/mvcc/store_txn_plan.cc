// Turns a request into a plan: it evaluates the compares, lists the operations that they choose, and checks that none
// of those will fail. All of this looks at the store as it is before the request, so a compare in a nested transaction
// does not see a put that precedes it. The caller must change no key until it carries out the plan.
//   from: etcd server/etcdserver/txn/txn.go (compareToPath, checkTxn)
#include <algorithm>
#include <compare>
#include <utility>

#include "base/overloaded.h"
#include "base/switches/changes.h"
#include "mvcc/store.h"

namespace orrery::mvcc {
namespace {

using mvccpb::KeyValue;

// ---- One compare on one record
//
// A compare such as "version(k) > 2" has a target (the version), a result (greater) and an operand (2). A client can
// send numbers that are in neither enum. The last line of each function treats those as etcd does.

std::strong_ordering order_of(const KeyValue& kv, const rpc::Compare& compare) {
  switch (compare.target) {
    case rpc::CompareTarget::Version: return kv.version <=> compare.number;
    case rpc::CompareTarget::Create: return kv.create_revision <=> compare.number;
    case rpc::CompareTarget::Mod: return kv.mod_revision <=> compare.number;
    case rpc::CompareTarget::Value: return kv.value.view() <=> compare.value.view();
    case rpc::CompareTarget::Lease: return kv.lease.value() <=> compare.number;
  }
  return std::strong_ordering::equal;
}

bool holds(const rpc::Compare& compare, const KeyValue& kv) {
  const std::strong_ordering order = order_of(kv, compare);
  switch (compare.result) {
    case rpc::CompareResult::Equal: return order == 0;
    case rpc::CompareResult::Greater: return order > 0;
    case rpc::CompareResult::Less: return order < 0;
    case rpc::CompareResult::NotEqual: return order != 0;
  }
  return true;
}

// ---- The plan of one request

class Planner {
 public:
  Planner(const Store& store, Records records, std::int64_t now, const LeaseKnown& lease_known)
      : store_(store), records_(records), now_(now), lease_known_(lease_known) {}

  Result<Plan> make(const rpc::Request& request) {
    Result<void> valid;
    if (const auto* txn = get_if<rpc::TxnRequest>(&request)) {
      valid = add_txn(*txn);
      if (valid) valid = check_txn();
    } else if (const auto* put = get_if<rpc::PutRequest>(&request)) {
      plan_.ops.push_back({*put});
      valid = check_put(*put);
    } else if (const auto* range = get_if<rpc::RangeRequest>(&request)) {
      plan_.ops.push_back({*range});
      valid = check_range(range->revision, /*is_current=*/range->revision <= 0);
    } else if (const auto* erase = get_if<rpc::DeleteRangeRequest>(&request)) {
      plan_.ops.push_back({*erase});  // a delete cannot fail, even if it finds no key
    } else {
      return fail(Errc::InvalidArgument,
                  "the MVCC store can execute only range, put, delete and txn requests");
    }
    if (!valid) return fail(valid.error());
    return std::move(plan_);
  }

 private:
  // ---- Choosing the operations

  Result<void> add_txn(const rpc::TxnRequest& txn) {
    const bool succeeded =
        std::ranges::all_of(txn.compare, [&](const rpc::Compare& one) { return is_true(one); });
    plan_.ops.push_back({EnterTxn{.succeeded = succeeded}});
    for (const rpc::RequestOp& op : succeeded ? txn.success : txn.failure) {
      const Result<void> added = add_op(op);
      if (!added) return added;
    }
    plan_.ops.push_back({LeaveTxn{}});
    return {};
  }

  // An operation that the client left empty is a monostate. It is refused with KeyNotFound, as in etcd.
  Result<void> add_op(const rpc::RequestOp& op) {
    return visit(Overloaded{
                     [&](const rpc::TxnRequest& nested) { return add_txn(nested); },
                     [&](const auto& range_put_or_delete) {
                       plan_.ops.push_back({range_put_or_delete});
                       return Result<void>();
                     },
                     [](std::monostate /*unset*/) { return Result<void>(fail(Errc::KeyNotFound)); },
                 },
                 op.request);
  }

  // A compare can name a range, and must then hold for every key in it.
  bool is_true(const rpc::Compare& compare) const {
    const KeyInterval interval = KeyInterval::of(compare.key, compare.range_end);
    const TreeIndex::Hits found = store_.index().range(interval, now_, /*limit=*/0);
    if (found.hits.empty()) {
      // The numbers of a missing key count as 0, which lets a client say "create it if it is absent". But it has no
      // value, not even an empty one, so any compare of its value is false.
      const bool is_of_value = compare.target == rpc::CompareTarget::Value;
      /// True if the compare is true when the key does not exist.
      return !is_of_value && holds(compare, KeyValue());
    }
    for (const TreeIndex::Hit& hit : found.hits) {
      const Result<KeyValue> kv = read_row(records_, hit.modified);
      if (!kv) return false;  // a record that cannot be read fails the compare
      /// Go on only if the compare is true for the key's current record. A compare of revisions holds a field such as
      /// `kv->mod_revision` against `compare.number`.
      if (!holds(compare, *kv)) return false;
    }
    return true;
  }

  // ---- Checking them
  //
  // A request can have several mistakes. The order of the checks decides which one the client is told, so it is etcd's.

  // differs: if a transaction has an invalid put and an invalid range, Orrery and etcd up to 3.5 return the put's
  //   error; later releases return the first error. Nothing is applied.
  Result<void> check_txn() const {
    for (const PlannedOp& planned : plan_.ops) {
      const auto* put = get_if<rpc::PutRequest>(&planned.op);
      if (put == nullptr) continue;
      const Result<void> valid = check_put_in_txn(*put);
      if (!valid) return valid;
    }
    for (const PlannedOp& planned : plan_.ops) {
      const auto* range = get_if<rpc::RangeRequest>(&planned.op);
      if (range == nullptr) continue;
      // In a transaction, etcd takes only 0 for the current revision, and not a negative number too.
      const Result<void> valid = check_range(range->revision, /*is_current=*/range->revision == 0);
      if (!valid) return valid;
    }
    return {};
  }

  Result<void> check_put(const rpc::PutRequest& put) const {
    const Result<void> valid = check_lease(put.lease);
    return valid ? check_ignored(put) : valid;
  }

  // The same two checks as in check_put, but some releases make them in the other order within a transaction.
  Result<void> check_put_in_txn(const rpc::PutRequest& put) const {
    const Rules& rules = store_.rules();
    if (rules.release_does(Change::TxnChecksLeaseFirst)) return check_put(put);
    const Result<void> valid = check_ignored(put);
    return valid ? check_lease(put.lease) : valid;
  }

  // A key whose lease has already expired would never be deleted.
  Result<void> check_lease(LeaseId lease) const {
    /// Go on only if the lease of the put exists.
    if (lease != LeaseId() && !lease_known_(lease)) return fail(Errc::LeaseNotFound);
    return {};
  }

  // A put can keep the key's old value or lease only if there is one.
  Result<void> check_ignored(const rpc::PutRequest& put) const {
    if (!put.ignore_value && !put.ignore_lease) return {};
    const bool exists = store_.index().find(put.key, now_).has_value();
    /// Go on only if the key exists, as ignore_value and ignore_lease require.
    if (!exists) return fail(Errc::KeyNotFound);
    return {};
  }

  // Store::range checks this too, but that is too late: the transaction may have made changes that it cannot undo.
  // `is_current` means that the request names no revision and reads the newest, which is always in the window.
  Result<void> check_range(std::int64_t revision, bool is_current) const {
    /// Go on only if the store has reached the requested revision.
    if (!is_current && revision > now_) return fail(Errc::FutureRev);
    /// Go on only if the revision is not compacted.
    if (!is_current && revision < store_.compact_revision()) return fail(Errc::Compacted);
    return {};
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
