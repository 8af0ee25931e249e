// Reads. To read keys, we ask the index for their revisions, and then fetch one record for each. To read changes, as a
// watcher does, we scan the records and need no index.
//   from: etcd server/storage/mvcc/kvstore_txn.go (rangeKeys)
#include <algorithm>
#include <utility>

#include "base/safety_rules.h"
#include "base/switches/changes.h"
#include "base/text.h"
#include "mvcc/range_options.h"
#include "mvcc/store.h"
#include "proto/codec.h"
#include "proto/mvccpb.h"

namespace orrery::mvcc {

using mvccpb::Event;
using mvccpb::EventType;
using mvccpb::KeyValue;

// ---- Reading keys

// A reader's snapshot is a revision and a frozen view of the records. We must take both at the same moment, or a write
// that ended in between could leave the reader with a revision whose records it cannot see. etcd has a mutex for this.
ReadTxn Store::open_read(Backend& backend) const {
  return {.revision = current_revision_, .tx = backend.begin_read()};
}

Result<rpc::Response> Store::read(const ReadTxn& txn, const rpc::Request& request) const {
  if (const auto* one = get_if<rpc::RangeRequest>(&request)) {
    return range(txn.tx.records(), *one, txn.revision);
  }
  return read_txn(txn.tx.records(), get<rpc::TxnRequest>(request), txn.revision);
}

Result<rpc::RangeResponse> Store::range(Records records, const rpc::RangeRequest& request,
                                        std::int64_t now) const {
  const std::int64_t at = request.revision <= 0 ? now : request.revision;
  // A member that lags has not seen that revision yet, and would pass off an older state as the one requested.
  /// Go on only if the store has reached the requested revision.
  if (at > now) return fail(Errc::FutureRev);
  // The index has forgotten older versions, so it would report that keys did not exist.
  /// Go on only if the revision is not compacted.
  if (!by_rule(SafetyRule::RejectCompactedRead, at >= compact_revision_)) {
    return fail(Errc::Compacted);
  }

  rpc::RangeResponse response;
  response.header.revision = now;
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
  // What remains are the request's options: filters, sort order, limit and keys_only.
  shape(request, response);
  if (rules_.release_does(Change::KeysOnlyFromIndex)) omit_leases_if_keys_only(request, response);
  return response;
}

Result<std::optional<KeyValue>> Store::find(const Backend& backend, View view, BytesView key,
                                            std::int64_t at) const {
  const std::optional<KeyIndex::Found> found = index_.find(key, at);
  if (!found) return std::optional<KeyValue>();
  Result<KeyValue> kv = read_row(backend.records(view), found->modified);
  if (!kv) return fail(kv.error());
  return std::optional<KeyValue>(*std::move(kv));
}

// The index has promised us this record, so either error means that the store is damaged. etcd panics here.
Result<KeyValue> read_row(Records records, Revision revision) {
  const auto value = records.find(backend::Bucket::Key, BucketKeyBytes(revision));
  if (!value) {
    return fail(Errc::Corrupt, text("range failed to find revision pair: {}", to_text(revision)));
  }
  Result<KeyValue> kv = mvccpb::decode<KeyValue>(*value);
  if (!kv) {
    return fail(Errc::Corrupt, text("cannot decode the key-value record at revision {}: {}",
                                    to_text(revision), kv.error().detail));
  }
  return kv;
}

// ---- Reading changes

namespace {

// A guess that saves a long scan from growing its vector again and again. Most revisions have one event.
std::size_t expected_events(std::int64_t from, std::int64_t to) {
  constexpr std::int64_t kMaxGuess = 10'000;
  return 0 < from && from < to ? static_cast<std::size_t>(std::min(to - from, kMaxGuess)) : 0;
}

}  // namespace

Result<std::vector<Event>> Store::events_in(const Backend& backend, std::int64_t from,
                                            std::int64_t to) const {
  std::vector<Event> events;
  events.reserve(expected_events(from, to));
  const BucketKeyBytes end({to, 0});
  auto record = backend.seek(View::Read, backend::Bucket::Key, BucketKeyBytes({from, 0}));
  for (; record.valid(); record.next()) {
    const BytesView key = record.key();
    if (key >= end.view()) break;
    const Result<BucketKey> bucket_key = decode_bucket_key(key);
    if (!bucket_key) return fail(bucket_key.error());
    Result<KeyValue> kv = mvccpb::decode<KeyValue>(record.value());
    if (!kv) return fail(kv.error());
    // A tombstone's record has only the key, but a watcher must learn when it was deleted.
    if (bucket_key->tombstone) kv->mod_revision = bucket_key->revision.main;
    const EventType type = bucket_key->tombstone ? EventType::Delete : EventType::Put;
    events.push_back({.type = type, .kv = *std::move(kv), .prev_kv = {}});
  }
  return events;
}

}  // namespace orrery::mvcc
