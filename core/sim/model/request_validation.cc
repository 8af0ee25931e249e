#include "sim/model/request_validation.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/overloaded.h"

namespace orrery::model {
namespace {

using Refusal = std::optional<Errc>;  // nothing = the request is valid
using Ops = std::vector<rpc::RequestOp>;

Refusal refuse_range(const rpc::RangeRequest& range) {
  if (range.key.empty()) return Errc::EmptyKey;
  const bool known =
      range.sort_order <= rpc::SortOrder::Descend && range.sort_target <= rpc::SortTarget::Value;
  return known ? Refusal() : Errc::InvalidSortOption;
}

Refusal refuse_put(const rpc::PutRequest& put) {
  if (put.key.empty()) return Errc::EmptyKey;
  if (put.ignore_value && !put.value.empty()) return Errc::ValueProvided;
  if (put.ignore_lease && put.lease != LeaseId()) return Errc::LeaseProvided;
  return {};
}

Refusal refuse_delete(const rpc::DeleteRangeRequest& erase) {
  return erase.key.empty() ? Errc::EmptyKey : Refusal();
}

// Checks the number of operations and each operation on its own. As in etcd, only the longest of the compare, success
// and failure lists counts toward `max_ops`, and a nested transaction may use the remainder.
Refusal refuse_txn_operations(const rpc::TxnRequest& txn, std::size_t max_ops) {
  const auto longest = std::max({txn.compare.size(), txn.success.size(), txn.failure.size()});
  if (longest > max_ops) return Errc::TooManyOps;
  for (const auto& compare : txn.compare) {
    if (compare.key.empty()) return Errc::EmptyKey;
  }
  const auto refuse_op = Overloaded{
      // etcd reports an operation that has no request as a missing key.
      [](std::monostate) -> Refusal { return Errc::KeyNotFound; },
      [](const rpc::RangeRequest& range) { return refuse_range(range); },
      [](const rpc::PutRequest& put) { return refuse_put(put); },
      [](const rpc::DeleteRangeRequest& erase) { return refuse_delete(erase); },
      [&](const rpc::TxnRequest& inner) { return refuse_txn_operations(inner, max_ops - longest); },
  };
  for (const Ops* branch : {&txn.success, &txn.failure}) {
    for (const auto& op : *branch) {
      if (const Refusal refusal = visit(refuse_op, op.request)) return refusal;
    }
  }
  return {};
}

// What a branch writes: the keys it puts, the intervals it deletes.
struct Writes {
  std::vector<Bytes> puts;
  std::vector<std::pair<Bytes, Bytes>> deletes;  // [begin, end)
};

bool puts_key(const Writes& writes, const Bytes& key) {
  return std::ranges::find(writes.puts, key) != writes.puts.end();
}

// A range end of "\0" normally means "all keys from here on". etcd's duplicate check treats it as an ordinary bound, so
// it misses a put that overlaps such a delete, and the model must accept the same requests.
bool deletes_key(const Writes& writes, const Bytes& key) {
  return std::ranges::any_of(
      writes.deletes, [&](const auto& span) { return span.first <= key && key < span.second; });
}

std::optional<Writes> writes_of(const Ops& branch);

// Adds a nested transaction's writes to `all`. Returns false if it puts a key that `all` already puts or deletes. Its
// two branches may write the same key, because only one of them runs.
bool merge_nested_txn(Writes& all, const rpc::TxnRequest& inner) {
  const std::optional<Writes> on_success = writes_of(inner.success);
  const std::optional<Writes> on_failure = writes_of(inner.failure);
  if (!on_success || !on_failure) return false;
  for (const Bytes& key : on_success->puts) {
    if (puts_key(all, key) || deletes_key(all, key)) return false;
  }
  for (const Bytes& key : on_failure->puts) {
    if (puts_key(all, key) || deletes_key(all, key)) return false;
  }
  for (const Writes* side : {&*on_success, &*on_failure}) {
    all.puts.insert(all.puts.end(), side->puts.begin(), side->puts.end());
    all.deletes.insert(all.deletes.end(), side->deletes.begin(), side->deletes.end());
  }
  return true;
}

// Returns the branch's writes, or nothing if it puts a key twice, or both puts and deletes it. The order is that of
// etcd's checkIntervals: deletes, then nested transactions, then puts. So, like etcd, it misses a put in one nested
// transaction whose key a later one deletes.
std::optional<Writes> writes_of(const Ops& branch) {
  Writes all;
  for (const auto& op : branch) {
    const auto* erase = get_if<rpc::DeleteRangeRequest>(&op.request);
    if (erase == nullptr) continue;
    const Bytes key(erase->key.view());
    all.deletes.emplace_back(
        key, erase->range_end.empty() ? key + '\0' : Bytes(erase->range_end.view()));
  }
  for (const auto& op : branch) {
    const auto* inner = get_if<rpc::TxnRequest>(&op.request);
    if (inner != nullptr && !merge_nested_txn(all, *inner)) return std::nullopt;
  }
  for (const auto& op : branch) {
    const auto* put = get_if<rpc::PutRequest>(&op.request);
    if (put == nullptr) continue;
    const Bytes key(put->key.view());
    if (puts_key(all, key) || deletes_key(all, key)) return std::nullopt;
    all.puts.push_back(key);
  }
  return all;
}

Refusal refuse_txn(const rpc::TxnRequest& txn, std::size_t max_ops) {
  if (const Refusal refusal = refuse_txn_operations(txn, max_ops)) return refusal;
  const bool has_no_duplicates = writes_of(txn.success) && writes_of(txn.failure);
  return has_no_duplicates ? Refusal() : Errc::DuplicateKey;
}

}  // namespace

std::optional<Errc> refuse(const rpc::Request& request, std::size_t max_txn_ops) {
  return visit(Overloaded{
                   [](const rpc::RangeRequest& range) { return refuse_range(range); },
                   [](const rpc::PutRequest& put) { return refuse_put(put); },
                   [](const rpc::DeleteRangeRequest& erase) { return refuse_delete(erase); },
                   [&](const rpc::TxnRequest& txn) { return refuse_txn(txn, max_txn_ops); },
                   [](const rpc::CompactionRequest&) { return Refusal(); },
                   [](const auto& /*other_service*/) { return Refusal(); },
               },
               request);
}

}  // namespace orrery::model
