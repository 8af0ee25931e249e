#include "real_etcd/diagnose/differing_key_scan.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "mvcc/compaction_meta.h"
#include "mvcc/revision.h"
#include "proto/codec.h"
#include "proto/mvccpb.h"

namespace orrery::diagnose {
namespace {

backend::TreeCursor first_row(const DirectoryScan& member) {
  return backend::TreeCursor::seek(member.store.file, backend::Bucket::Key);
}

Bytes key_in(BytesView row) {
  const auto kv = mvccpb::decode<mvccpb::KeyValue>(row);
  return kv ? Bytes(kv->key.view()) : Bytes();
}

// Returns the lowest key among the cursors.
std::optional<BytesView> next_row(const std::vector<backend::TreeCursor>& at) {
  std::optional<BytesView> out;
  for (const auto& one : at) {
    if (one.valid() && (!out || one.key() < *out)) out = one.key();
  }
  return out;
}

// Moves the cursors past the record `here`, and returns whether all members have it with the same value. If not,
// adds its keys to `out`.
bool compare_and_advance(std::vector<backend::TreeCursor>& at, const Bytes& here,
                         DifferingRecords& out) {
  const auto has = [&](const backend::TreeCursor& one) { return one.valid() && one.key() == here; };
  const BytesView value = std::ranges::find_if(at, has)->value();
  const bool is_alike = std::ranges::all_of(
      at, [&](const backend::TreeCursor& one) { return has(one) && one.value() == value; });
  for (auto& one : at) {
    if (!has(one)) continue;
    if (!is_alike) out.keys.insert(key_in(one.value()));
    one.next();
  }
  return is_alike;
}

}  // namespace

std::int64_t scheduled_compaction(const StoreScan& store) {
  const auto row = backend::find_row(store.file, backend::Bucket::Meta, mvcc::kScheduledCompactRev);
  if (!row) return store.compacted;
  return std::max(store.compacted,
                  mvcc::decode_bucket_key(*row).value_or(mvcc::BucketKey{}).revision.main);
}

DifferingRecords unlike_rows(std::span<const DirectoryScan* const> members, std::int64_t up_to) {
  DifferingRecords out;
  std::vector<backend::TreeCursor> at;
  std::int64_t compacted = 0;
  bool is_one_compaction = true;
  for (const DirectoryScan* const one : members) {
    at.push_back(first_row(*one));
    // An interrupted compaction has deleted some of its records.
    const std::int64_t scheduled = scheduled_compaction(one->store);
    is_one_compaction = is_one_compaction && scheduled == one->store.compacted &&
                        scheduled == members.front()->store.compacted;
    compacted = std::max(compacted, scheduled);
  }
  while (const auto name = next_row(at)) {
    const Bytes here(*name);
    const auto row = mvcc::decode_bucket_key(here);
    const std::int64_t revision = row ? row->revision.main : 0;
    if (revision > up_to) break;
    const bool is_alike = compare_and_advance(at, here, out);
    const bool is_due = is_one_compaction || revision > compacted;
    if (!is_alike && is_due && out.first == 0) out.first = revision;
  }
  return out;
}

KeyStates states_of(const DirectoryScan& member, const std::set<Bytes, std::less<>>& keys,
                    std::int64_t up_to) {
  KeyStates out;
  if (keys.empty()) return out;
  for (auto at = first_row(member); at.valid(); at.next()) {
    const auto row = mvcc::decode_bucket_key(at.key());
    if (!row) continue;
    if (row->revision.main > up_to) break;
    const Bytes key = key_in(at.value());
    if (!keys.contains(key)) continue;
    out[key] = {.revision = row->revision.main, .is_deleted = row->tombstone, .row = at.value()};
  }
  return out;
}

}  // namespace orrery::diagnose
