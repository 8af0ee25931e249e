// Reads events for watchers: the changes in a range of revisions, and a key's previous value.
#include <algorithm>

#include "base/assert.h"
#include "mvcc/store.h"
#include "proto/codec.h"
#include "proto/mvccpb.h"

namespace orrery::mvcc {

using mvccpb::Event;
using mvccpb::EventType;
using mvccpb::KeyValue;

std::vector<Event> events_of(const WriteTxn& txn) {
  std::vector<Event> events;
  events.reserve(txn.changes.size());
  for (const KeyValue& change : txn.changes) {
    const EventType type = is_tombstone(change) ? EventType::Delete : EventType::Put;
    events.push_back({.type = type, .kv = change, .prev_kv = {}});
  }
  return events;
}

Result<std::vector<Event>> Store::events_in(const Backend& backend, std::int64_t from,
                                            std::int64_t to) const {
  constexpr std::int64_t kMaxReserved = 10'000;
  std::vector<Event> events;
  if (0 < from && from < to) {  // most revisions have one event
    events.reserve(static_cast<std::size_t>(std::min(to - from, kMaxReserved)));
  }
  std::optional<Error> unreadable;
  const auto visit = [&](BytesView key, BytesView value) {
    const Result<BucketKey> row = decode_bucket_key(key);
    Result<KeyValue> kv = mvccpb::decode<mvccpb::KeyValue>(value);
    if (!row || !kv) {
      unreadable = row ? kv.error() : row.error();
      return false;
    }
    if (row->tombstone) kv->mod_revision = row->revision.main;  // a tombstone stores only its key
    Event& event = events.emplace_back();
    event.type = row->tombstone ? EventType::Delete : EventType::Put;
    event.kv = *std::move(kv);
    return true;
  };
  backend.range(View::Read, backend::Bucket::Key, BucketKeyBytes({from, 0}),
                BucketKeyBytes({to, 0}), 0, visit);
  if (unreadable) return fail(*unreadable);
  return events;
}

}  // namespace orrery::mvcc
