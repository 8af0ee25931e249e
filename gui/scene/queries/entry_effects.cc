#include "gui/scene/queries/entry_effects.h"

#include <algorithm>

#include "datadir/entry_payload.h"
#include "gui/scene/queries/entry_message_lookup.h"
#include "proto/codec.h"

namespace orrery::scene {
namespace {

// Entries further back than this are not matched one by one, but searched for by their content.
constexpr std::uint64_t kWalkedEntries = 256;
constexpr std::uint64_t kSearchedEntries = 1'024;
constexpr std::size_t kComparedRevisions = 64;

// Calls visit(put, nullptr) or visit(nullptr, delete) for each write of a request or an operation.
template <class Choice, class Visit>
void visit_writes(const Choice& request, const Visit& visit) {
  if (const auto* put = get_if<rpc::PutRequest>(&request)) visit(put, nullptr);
  if (const auto* erase = get_if<rpc::DeleteRangeRequest>(&request)) visit(nullptr, erase);
  if (const auto* txn = get_if<rpc::TxnRequest>(&request)) {
    for (const rpc::RequestOp& op : txn->success) visit_writes(op.request, visit);
    for (const rpc::RequestOp& op : txn->failure) visit_writes(op.request, visit);
  }
}

bool could_create(const rpc::Request& request, const mvccpb::KeyValue& change) {
  const bool is_deletion = mvcc::is_tombstone(change);
  const auto* lease = get_if<rpc::LeaseRequest>(&request);
  bool out = is_deletion && lease != nullptr && holds_alternative<rpc::LeaseRevokeRequest>(*lease);
  visit_writes(request, [&](const rpc::PutRequest* put, const rpc::DeleteRangeRequest* erase) {
    if (put != nullptr) {
      out |= !is_deletion && put->key == change.key &&
             (put->ignore_value || put->value == change.value);
    } else {
      out |= is_deletion && interval_of(erase->key, erase->range_end).holds(change.key);
    }
  });
  return out;
}

std::optional<rpc::InternalRequest> request_at(const server::VolatileState& memory,
                                               std::uint64_t index) {
  const raftpb::Entry* entry = entry_at(&memory, index);
  return entry == nullptr ? std::nullopt : request_in(*entry);
}

bool entry_could_create(const server::VolatileState& memory, std::uint64_t index,
                        const mvccpb::KeyValue& change) {
  const auto request = request_at(memory, index);
  return request && could_create(request->request, change);
}

// The newest entry whose outcome is in the store. After a restart the store is ahead of `applied`.
std::uint64_t newest_effective_entry(const server::VolatileState& memory) {
  using Phase = server::ApplyLane::Phase;
  const Phase phase = memory.apply.phase;
  const bool has_written =
      !memory.apply.cursor.txn.changes.empty() || phase == Phase::Commit || phase == Phase::Applied;
  const bool is_in_entry = phase == Phase::TakeTx || phase == Phase::Change;
  if (has_written) return std::max({memory.applying, memory.applied, memory.consistent}).value();
  return (is_in_entry ? memory.applied : std::max(memory.applied, memory.consistent)).value();
}

// The newest entry in (floor, from] that could have made the change; 0 if there is none.
std::uint64_t find_creator(const server::VolatileState& memory, const mvccpb::KeyValue& change,
                           std::uint64_t from, std::uint64_t reach) {
  for (std::uint64_t index = from; index > 0 && from - index < reach; --index) {
    if (entry_could_create(memory, index, change)) return index;
  }
  return 0;
}

// Of two entries that ask for the same change, the first one made it if the second is a repeated
// delete or a failed transaction. A repeated put always writes, unless its credentials are stale.
bool may_have_had_no_effect(const server::VolatileState& memory, std::uint64_t index) {
  const auto request = request_at(memory, index);
  if (!request || !holds_alternative<rpc::PutRequest>(request->request)) return true;
  return memory.auth.enabled() && request->auth_revision < memory.auth.revision();
}

// Whether no other revision of the key has the same content, so that the content identifies it.
bool is_unique_change(const server::VolatileState& memory, const mvccpb::KeyValue& change) {
  const mvcc::KeyIndex* index = memory.store.index().find_key(change.key);
  if (index == nullptr || index->revision_count() > kComparedRevisions) return false;
  if (mvcc::is_tombstone(change)) return index->generations().size() <= 2;
  return std::ranges::none_of(index->since(0), [&](const mvcc::Revision& other) {
    if (other.main == change.mod_revision) return false;
    const auto found =
        memory.store.find(memory.backend, backend::View::Batch, change.key, other.main);
    return found && *found && (*found)->value == change.value;
  });
}

}  // namespace

std::optional<rpc::InternalRequest> request_in(const raftpb::Entry& entry) {
  if (entry.type != raftpb::EntryType::Normal || entry.data.empty()) return std::nullopt;
  auto request = datadir::decode_payload(entry.data);
  if (!request) return std::nullopt;
  return *std::move(request);
}

Interval interval_of(const Blob& key, const Blob& range_end) {
  if (range_end.empty()) return Interval::of_key(key);
  return {key, range_end.view() == BytesView("\0", 1) ? Blob() : range_end};
}

std::vector<Interval> written_ranges(const rpc::Request& request) {
  std::vector<Interval> out;
  visit_writes(request, [&](const rpc::PutRequest* put, const rpc::DeleteRangeRequest* erase) {
    out.push_back(put != nullptr ? Interval::of_key(put->key)
                                 : interval_of(erase->key, erase->range_end));
  });
  return out;
}

std::int64_t newest_revision(const server::VolatileState& memory) {
  const mvcc::WriteTxn& txn = memory.apply.cursor.txn;
  return std::max(memory.store.current_revision(), txn.changes.empty() ? 0 : txn.revision());
}

std::vector<mvccpb::KeyValue> changes_of(const backend::Backend& backend, std::int64_t revision,
                                         std::size_t max_changes) {
  std::vector<mvccpb::KeyValue> out;
  backend.range(backend::View::Batch, backend::Bucket::Key, mvcc::BucketKeyBytes({revision, 0}),
                mvcc::BucketKeyBytes({revision + 1, 0}), max_changes,
                [&](BytesView, BytesView value) {
                  auto change = mvccpb::decode<mvccpb::KeyValue>(value);
                  if (!change) return;
                  change->mod_revision = revision;  // a tombstone stores only its key
                  out.push_back(*std::move(change));
                });
  return out;
}

std::map<std::uint64_t, std::int64_t> recent_effects(const server::VolatileState& memory,
                                                     std::uint64_t first) {
  std::map<std::uint64_t, std::int64_t> out;
  const std::uint64_t newest = newest_effective_entry(memory);
  if (first > newest || newest - first >= kWalkedEntries) return out;
  std::optional<mvccpb::KeyValue> later_change;  // made by entry next + 1
  std::uint64_t next = newest;
  for (std::int64_t revision = newest_revision(memory); revision >= 1; --revision) {
    // Revision 1 is the empty store, so no entry before the creator of revision 2 wrote anything.
    const auto changes = changes_of(memory.backend, revision, 1);
    const std::uint64_t creator =
        changes.empty() ? 0 : find_creator(memory, changes[0], next, kWalkedEntries);
    if (creator == 0 && revision > 1) break;
    std::uint64_t later = next + 1;
    const bool is_doubtful = later_change && may_have_had_no_effect(memory, later);
    for (std::uint64_t index = next; index > creator && next - index < kWalkedEntries; --index) {
      out[index] = 0;
      if (!is_doubtful || !entry_could_create(memory, index, *later_change)) continue;
      std::swap(out[index], out[later]);
      later = index;
    }
    if (creator == 0) break;
    out[creator] = revision;
    if (creator < first) break;
    later_change = changes[0];
    next = creator - 1;
  }
  return out;
}

std::uint64_t entry_of_revision(const server::VolatileState& memory, std::int64_t revision) {
  const std::uint64_t newest = newest_effective_entry(memory);
  const std::int64_t later_revisions = newest_revision(memory) - revision;
  if (later_revisions < 0 || static_cast<std::uint64_t>(later_revisions) >= newest) return 0;
  const std::uint64_t latest_possible = newest - static_cast<std::uint64_t>(later_revisions);
  if (newest - latest_possible < kWalkedEntries) {
    const std::uint64_t first = newest < kWalkedEntries ? 1 : newest - kWalkedEntries + 1;
    for (const auto& [index, created] : recent_effects(memory, first)) {
      if (created == revision) return index;
    }
  }
  const auto changes = changes_of(memory.backend, revision, 1);
  if (changes.empty() || !is_unique_change(memory, changes[0])) return 0;
  return find_creator(memory, changes[0], latest_possible, kSearchedEntries);
}

std::int64_t revision_of_entry(const server::VolatileState& memory, std::uint64_t index) {
  const auto effects = recent_effects(memory, index);
  if (const auto found = effects.find(index); found != effects.end()) return found->second;
  const auto request = request_at(memory, index);
  if (!request || index > newest_effective_entry(memory)) return 0;
  for (const Interval& range : written_ranges(request->request)) {
    const auto key = memory.store.index().keys().lower_bound(mvcc::KeyQuery(range.begin));
    if (key == memory.store.index().keys().end() || !range.holds(key->first.view())) continue;
    if (key->second.revision_count() > kComparedRevisions) continue;
    for (const mvcc::Revision& revision : key->second.since(0)) {
      const auto changes = changes_of(memory.backend, revision.main, 1);
      if (changes.empty() || !could_create(request->request, changes[0])) continue;
      if (entry_of_revision(memory, revision.main) == index) return revision.main;
    }
  }
  return 0;
}

}  // namespace orrery::scene
