#include "mvcc/request.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>

#include "base/overloaded.h"

namespace orrery::mvcc {
namespace {

// ---- Each operation by itself

Result<void> validate_range(const rpc::RangeRequest& range) {
  /// Go on only if the range names a key.
  if (range.key.empty()) return fail(Errc::EmptyKey);
  if (range.sort_order > rpc::SortOrder::Descend) return fail(Errc::InvalidSortOption);
  if (range.sort_target > rpc::SortTarget::Value) return fail(Errc::InvalidSortOption);
  return {};
}

Result<void> validate_put(const rpc::PutRequest& put) {
  /// Go on only if the put names a key.
  if (put.key.empty()) return fail(Errc::EmptyKey);
  if (put.ignore_value) {
    /// Go on only if a put with ignore_value has no value.
    if (!put.value.empty()) return fail(Errc::ValueProvided);
  }
  if (put.ignore_lease) {
    /// Go on only if a put with ignore_lease has no lease.
    if (put.lease != LeaseId()) return fail(Errc::LeaseProvided);
  }
  return {};
}

Result<void> validate_delete(const rpc::DeleteRangeRequest& erase) {
  /// Go on only if the delete names a key.
  if (erase.key.empty()) return fail(Errc::EmptyKey);
  return {};
}

Result<void> validate_ops(const rpc::TxnRequest& txn, std::size_t limit);

Result<void> validate_op(const rpc::RequestOp& op, std::size_t limit) {
  return visit(
      Overloaded{
          [](std::monostate) -> Result<void> { return fail(Errc::KeyNotFound); },  // as etcd says
          [&](const rpc::RangeRequest& range) { return validate_range(range); },
          [&](const rpc::PutRequest& put) { return validate_put(put); },
          [&](const rpc::DeleteRangeRequest& erase) { return validate_delete(erase); },
          [&](const rpc::TxnRequest& txn) { return validate_ops(txn, limit); },
      },
      op.request);
}

// The longest operation list counts against the limit, and a nested transaction may use the remainder.
Result<void> validate_ops(const rpc::TxnRequest& txn, std::size_t limit) {
  const std::size_t operations =
      std::max({txn.compare.size(), txn.success.size(), txn.failure.size()});
  /// Go on only if the transaction's compare, success and failure lists are each within the operation limit.
  if (operations > limit) return fail(Errc::TooManyOps);
  for (const rpc::Compare& compare : txn.compare) {
    /// Go on only if the compare names a key.
    if (compare.key.empty()) return fail(Errc::EmptyKey);
  }
  for (const auto* branch : {&txn.success, &txn.failure}) {
    for (const rpc::RequestOp& op : *branch) {
      const Result<void> valid = validate_op(op, limit - operations);
      if (!valid) return valid;
    }
  }
  return {};
}

// ---- No key is written twice
//
// All changes of a transaction share a revision, so a client could not tell two changes of one key apart. We do not
// know yet which branches will run, so we collect what each may write, and look for a key that comes up twice.

// The keys that the deletes of a branch cover, as disjoint intervals.
// note: "\0" as range_end is an ordinary bound here, as in etcd, so a from-key delete covers nothing.
class DeletedKeys {
 public:
  void add(const rpc::DeleteRangeRequest& erase) {
    std::string end(erase.range_end.view());
    if (end.empty()) end = std::string(erase.key.view()) + '\0';
    add(std::string(erase.key.view()), std::move(end));
  }

  void add(const DeletedKeys& other) {
    for (const auto& [begin, end] : other.ends_) add(begin, end);
  }

  bool contains(BytesView key) const {
    const auto after = ends_.upper_bound(key);
    return after != ends_.begin() && key < std::prev(after)->second;
  }

 private:
  void add(std::string begin, std::string end) {
    if (begin >= end) return;
    auto it = ends_.upper_bound(begin);
    if (it != ends_.begin() && std::prev(it)->second >= begin) --it;
    while (it != ends_.end() && it->first <= end) {  // merge the overlapping intervals
      begin = std::min(begin, it->first);
      end = std::max(end, it->second);
      it = ends_.erase(it);
    }
    ends_.emplace(std::move(begin), std::move(end));
  }

  std::map<std::string, std::string, std::less<>> ends_;  // begin -> end, disjoint
};

// The keys that a branch puts and deletes, including those of its nested transactions.
struct Writes {
  std::set<BytesView> puts;
  DeletedKeys deletes;
};

Result<Writes> writes_of(const std::vector<rpc::RequestOp>& branch);

Result<void> add_put(Writes& writes, BytesView key, bool may_repeat) {
  const bool is_new = writes.puts.insert(key).second;
  /// Go on only if the transaction's branch puts the key only once.
  if (!is_new && !may_repeat) return fail(Errc::DuplicateKey);
  /// Go on only if the transaction's branch does not both put and delete the key.
  if (writes.deletes.contains(key)) return fail(Errc::DuplicateKey);
  return {};
}

// note: as in etcd, a nested transaction's deletes are not checked against the puts of an earlier sibling, so a put
// followed by a sibling's delete passes.
Result<void> add_inner(Writes& writes, const rpc::TxnRequest& inner) {
  const Result<Writes> then_writes = writes_of(inner.success);
  if (!then_writes) return fail(then_writes.error());
  const Result<Writes> else_writes = writes_of(inner.failure);
  if (!else_writes) return fail(else_writes.error());
  for (const BytesView key : then_writes->puts) {
    const Result<void> added = add_put(writes, key, /*may_repeat=*/false);
    if (!added) return added;
  }
  // Only one of the two branches runs, so both may put the same key.
  for (const BytesView key : else_writes->puts) {
    const Result<void> added = add_put(writes, key, then_writes->puts.contains(key));
    if (!added) return added;
  }
  writes.deletes.add(then_writes->deletes);
  writes.deletes.add(else_writes->deletes);
  return {};
}

// Collects a branch's writes in etcd's order: its own deletes, its nested transactions, and then its own puts.
Result<Writes> writes_of(const std::vector<rpc::RequestOp>& branch) {
  Writes writes;
  for (const rpc::RequestOp& op : branch) {
    const auto* erase = get_if<rpc::DeleteRangeRequest>(&op.request);
    if (erase != nullptr) writes.deletes.add(*erase);
  }
  for (const rpc::RequestOp& op : branch) {
    const auto* inner = get_if<rpc::TxnRequest>(&op.request);
    if (inner == nullptr) continue;
    const Result<void> added = add_inner(writes, *inner);
    if (!added) return fail(added.error());
  }
  for (const rpc::RequestOp& op : branch) {
    const auto* put = get_if<rpc::PutRequest>(&op.request);
    if (put == nullptr) continue;
    const Result<void> added = add_put(writes, put->key, /*may_repeat=*/false);
    if (!added) return fail(added.error());
  }
  return writes;
}

Result<void> validate_txn(const rpc::TxnRequest& txn, std::size_t max_ops) {
  const Result<void> valid = validate_ops(txn, max_ops);
  if (!valid) return valid;
  for (const auto* branch : {&txn.success, &txn.failure}) {
    const Result<Writes> writes = writes_of(*branch);
    if (!writes) return fail(writes.error());
  }
  return {};
}

template <class Predicate>
bool all_ops(const rpc::TxnRequest& txn, Predicate&& predicate) {
  return std::ranges::all_of(txn.success, predicate) && std::ranges::all_of(txn.failure, predicate);
}

}  // namespace

Result<void> validate(const rpc::Request& request, std::size_t max_txn_ops) {
  return visit(Overloaded{
                   [&](const rpc::RangeRequest& range) { return validate_range(range); },
                   [&](const rpc::PutRequest& put) { return validate_put(put); },
                   [&](const rpc::DeleteRangeRequest& erase) { return validate_delete(erase); },
                   [&](const rpc::TxnRequest& txn) { return validate_txn(txn, max_txn_ops); },
                   [](const auto& /*other*/) { return Result<void>(); },
               },
               request);
}

bool is_read_only(const rpc::TxnRequest& txn) {
  return all_ops(txn, [](const rpc::RequestOp& op) {
    return holds_alternative<rpc::RangeRequest>(op.request);
  });
}

bool is_serializable(const rpc::TxnRequest& txn) {
  return all_ops(txn, [](const rpc::RequestOp& op) {
    const auto* range = get_if<rpc::RangeRequest>(&op.request);
    return range != nullptr && range->serializable;
  });
}

bool has_put(const rpc::TxnRequest& txn) {
  return !all_ops(txn, [](const rpc::RequestOp& op) {
    const auto* inner = get_if<rpc::TxnRequest>(&op.request);
    if (inner != nullptr) return !has_put(*inner);
    return !holds_alternative<rpc::PutRequest>(op.request);
  });
}

}  // namespace orrery::mvcc
