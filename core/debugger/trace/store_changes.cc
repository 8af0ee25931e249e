#include "trace/store_changes.h"

#include <algorithm>

#include "mvcc/interval.h"
#include "sim/invariants/acknowledged_writes.h"
#include "sim/world_lookups.h"

namespace orrery::trace {
namespace {

// It takes a whole response, or that of a transaction's operation.
template <class Response>
bool has_written(const Response& response) {
  if (const auto* erased = get_if<rpc::DeleteRangeResponse>(&response)) return erased->deleted > 0;
  const auto* txn = get_if<rpc::TxnResponse>(&response);
  if (txn == nullptr) return !holds_alternative<rpc::RangeResponse>(response);
  return std::ranges::any_of(txn->responses,
                             [](const rpc::ResponseOp& op) { return has_written(op.response); });
}

// The revisions that clients had heard of, and that the member which served a read had not reached.
struct MissedRevisions {
  std::int64_t after = 0;
  std::int64_t last = 0;

  bool contains(std::int64_t revision) const { return revision > after && revision <= last; }
};

std::int64_t newest_in_index(const mvcc::KeyIndex& history, const MissedRevisions& missed) {
  std::int64_t out = 0;
  for (const mvcc::Revision& one : history.since(missed.after + 1)) {
    if (missed.contains(one.main)) out = one.main;
  }
  return out;
}

std::int64_t newest_in_store(const mvcc::Store& store, const mvcc::KeyInterval& keys,
                             const rpc::RangeResponse& found, const MissedRevisions& missed) {
  std::int64_t out = 0;
  if (keys.kind == mvcc::KeyInterval::Kind::Single) {
    if (const mvcc::KeyIndex* history = store.index().find_key(keys.key))
      out = newest_in_index(*history, missed);
  } else {
    for (const auto& [key, history] : store.index().keys()) {
      if (keys.contains(key.blob().view())) out = std::max(out, newest_in_index(history, missed));
    }
  }
  // A compaction removes a deleted key together with its tombstone.
  const std::int64_t compacted = store.compact_revision();
  const auto is_gone = [&](const mvccpb::KeyValue& kv) {
    return !store.index().find(kv.key.view(), compacted);
  };
  const bool hides_deletion = missed.contains(compacted) && std::ranges::any_of(found.kvs, is_gone);
  return out == 0 && hides_deletion ? compacted : out;
}

// The response to a write still shows its changes when they are compacted, or when their members are down.
bool shows_change(const client::Call& write, const mvcc::KeyInterval& keys) {
  return std::ranges::any_of(
      invariants::events_implied_by(write.request, write.answer->response),
      [&](const mvccpb::Event& event) { return keys.contains(event.kv.key.view()); });
}

// The revision that the call's client had been told of by this time, or 0.
std::int64_t revision_told(const client::Call& call, Nanos time) {
  if (!call.answer || call.answer->error || *call.returned > time) return 0;
  const rpc::ResponseHeader* header = rpc::header_of(call.answer->response);
  return header == nullptr ? 0 : header->revision;
}

}  // namespace

bool has_changed_state(const rpc::Response& response) {
  return has_written(response);
}

bool has_changed_state(const server::ApplyLane& lane) {
  using Phase = server::ApplyLane::Phase;
  return (lane.phase == Phase::Commit || lane.phase == Phase::Applied) && lane.request_id != 0 &&
         !lane.error && has_written(lane.response);
}

std::int64_t revision_missed_by(const sim::World& world, const client::Call& call) {
  const auto* read = get_if<rpc::RangeRequest>(&call.request);
  if (read == nullptr || read->revision > 0 || !call.answer || call.answer->error) return 0;
  const auto* found = get_if<rpc::RangeResponse>(&call.answer->response);
  if (found == nullptr) return 0;
  const auto keys = mvcc::KeyInterval::of(read->key.view(), read->range_end.view());
  MissedRevisions missed{.after = found->header.revision};
  std::int64_t out = 0;
  for (const auto& [no, client] : world.clients()) {
    for (const auto& [number, earlier] : client->calls()) {
      if (earlier.invoked > call.invoked) break;
      const std::int64_t reported = revision_told(earlier, call.invoked);
      missed.last = std::max(missed.last, reported);
      if (missed.contains(reported) && shows_change(earlier, keys)) out = std::max(out, reported);
    }
  }
  const server::VolatileState* memory = sim::find_furthest(world);
  if (missed.last <= missed.after || memory == nullptr) return out;
  return std::max(out, newest_in_store(memory->store, keys, *found, missed));
}

}  // namespace orrery::trace
