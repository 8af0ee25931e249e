// Implements range reads: the index supplies the revisions, and one backend record is read for each.
//   from: etcd server/storage/mvcc/kvstore_txn.go (rangeKeys)
#include <algorithm>
#include <span>
#include <utility>

#include "base/go_compatible_sort.h"
#include "base/overloaded.h"
#include "base/safety_rules.h"
#include "base/switches/changes.h"
#include "base/text.h"
#include "mvcc/store.h"
#include "proto/codec.h"
#include "proto/mvccpb.h"

namespace orrery::mvcc {

namespace {

using mvccpb::KeyValue;

std::int64_t fetch_limit(const rpc::RangeRequest& request);
void shape(const rpc::RangeRequest& request, const Rules& rules, rpc::RangeResponse& response);

}  // namespace

// Taking the revision and the records is one step, which stands in for etcd's revMu. A write that ended in between
// would give the read a revision without its records.
ReadTxn Store::open_read(Backend& backend) const {
  return {.revision = current_revision_, .tx = backend.begin_read()};
}

Result<rpc::Response> Store::read(const ReadTxn& txn, const rpc::Request& request) const {
  if (const auto* one = get_if<rpc::RangeRequest>(&request))
    return range(txn.tx.records(), *one, txn.revision);
  return read_txn(txn.tx.records(), get<rpc::TxnRequest>(request), txn.revision);
}

Result<rpc::RangeResponse> Store::range(Records records, const rpc::RangeRequest& request,
                                        std::int64_t now) const {
  const std::int64_t at = request.revision <= 0 ? now : request.revision;
  // A member that lags has not seen that revision yet, and would pass off an older state as the one requested.
  /// Go on only if the store has reached the requested revision.
  if (at > now) {
    return fail(Errc::FutureRev);
  }
  // The index has forgotten older versions, so it would report that keys did not exist (etcd's ErrCompacted).
  /// Go on only if the revision is not compacted.
  if (!by_rule(SafetyRule::RejectCompactedRead, at >= compact_revision_)) {
    return fail(Errc::Compacted);
  }
  rpc::RangeResponse response;
  response.header.revision = now;
  // differs: before 3.5.37, 3.6.18 and 3.7.5, etcd can take a range_end that is encoded with length 0 for "all later
  //   keys", although it authorizes only the first. Protobuf encoders omit an empty field. Orrery does not tell the two
  //   encodings apart, and selects one key whichever release it runs as.
  const KeyInterval interval = KeyInterval::of(request.key, request.range_end);
  if (request.count_only) {
    response.count = index_.count(interval, at);
    return response;
  }
  const TreeIndex::Hits found = index_.range(interval, at, fetch_limit(request));
  response.count = found.total;
  response.kvs.reserve(found.hits.size());
  for (const TreeIndex::Hit& hit : found.hits) {
    Result<KeyValue> kv = read_row(records, hit.modified);
    if (!kv) return fail(kv.error());
    response.kvs.push_back(*std::move(kv));
  }
  shape(request, rules_, response);
  return response;
}

Result<KeyValue> read_row(Records records, Revision revision) {
  const BucketKeyBytes row(revision);
  const std::optional<BytesView> value = records.find(backend::Bucket::Key, row);
  if (!value) {
    return fail(Errc::Corrupt, text("range failed to find revision pair: {}", to_text(revision)));
  }
  Result<KeyValue> kv = mvccpb::decode<mvccpb::KeyValue>(*value);
  if (!kv) {
    return fail(Errc::Corrupt, text("cannot decode the key-value record at revision {}: {}",
                                    to_text(revision), kv.error().detail));
  }
  return kv;
}

Result<std::optional<KeyValue>> Store::find(const Backend& backend, View view, BytesView key,
                                            std::int64_t at) const {
  const std::optional<KeyIndex::Found> found = index_.find(key, at);
  if (!found) return std::optional<KeyValue>();
  Result<KeyValue> kv = read_row(backend.records(view), found->modified);
  if (!kv) return fail(kv.error());
  return std::optional<KeyValue>(*std::move(kv));
}

// -- A range's options

namespace {

bool has_filter(const rpc::RangeRequest& request) {
  return request.min_mod_revision != 0 || request.max_mod_revision != 0 ||
         request.min_create_revision != 0 || request.max_create_revision != 0;
}

// Returns how many records to fetch, or 0 for all. One more than the limit is fetched, to set `more`. With a filter
// or an explicit order the limit applies last, so everything is fetched.
std::int64_t fetch_limit(const rpc::RangeRequest& request) {
  if (request.sort_order != rpc::SortOrder::None || has_filter(request)) return 0;
  return request.limit > 0 ? request.limit + 1 : 0;
}

bool passes_filters(const rpc::RangeRequest& request, const KeyValue& kv) {
  const auto within_max = [](std::int64_t bound, std::int64_t rev) {
    return bound == 0 || rev <= bound;
  };
  const auto at_least = [](std::int64_t bound, std::int64_t rev) {
    return bound == 0 || rev >= bound;
  };
  return within_max(request.max_mod_revision, kv.mod_revision) &&
         at_least(request.min_mod_revision, kv.mod_revision) &&
         within_max(request.max_create_revision, kv.create_revision) &&
         at_least(request.min_create_revision, kv.create_revision);
}

template <class Field>
void sort_by(std::vector<KeyValue>& kvs, bool descending, Field&& field) {
  go_sort(std::span(kvs), [&](const KeyValue& a, const KeyValue& b) {
    return descending ? field(b) < field(a) : field(a) < field(b);
  });
}

// The input is in key order. As in etcd, a sort target other than the key with no sort order sorts ascending, but
// only after the limit has been applied. Ties end up where Go's sort leaves them.
void sort_kvs(const rpc::RangeRequest& request, std::vector<KeyValue>& kvs) {
  const bool descending = request.sort_order == rpc::SortOrder::Descend;
  switch (request.sort_target) {
    case rpc::SortTarget::Key:
      if (descending) std::ranges::reverse(kvs);
      return;
    case rpc::SortTarget::Version:
      return sort_by(kvs, descending, [](const KeyValue& kv) { return kv.version; });
    case rpc::SortTarget::Create:
      return sort_by(kvs, descending, [](const KeyValue& kv) { return kv.create_revision; });
    case rpc::SortTarget::Mod:
      return sort_by(kvs, descending, [](const KeyValue& kv) { return kv.mod_revision; });
    case rpc::SortTarget::Value:
      return sort_by(kvs, descending, [](const KeyValue& kv) { return kv.value.view(); });
  }
}

// Filters, sorts and truncates the fetched records.
void shape(const rpc::RangeRequest& request, const Rules& rules, rpc::RangeResponse& response) {
  std::vector<KeyValue>& kvs = response.kvs;
  if (has_filter(request)) {
    std::erase_if(kvs, [&](const KeyValue& kv) { return !passes_filters(request, kv); });
  }
  sort_kvs(request, kvs);
  const auto limit = static_cast<std::size_t>(std::max<std::int64_t>(request.limit, 0));
  if (limit > 0 && kvs.size() > limit) {
    kvs.resize(limit);
    response.more = true;
  }
  if (!request.keys_only) return;
  for (KeyValue& kv : kvs) kv.value = Blob();
  // The key index does not know leases.
  if (rules.release_does(Change::KeysOnlyFromIndex) &&
      request.sort_target != rpc::SortTarget::Value) {
    for (KeyValue& kv : kvs) kv.lease = LeaseId(0);
  }
}

}  // namespace

}  // namespace orrery::mvcc
