// Checks etcd's documented watch guarantees, with one function per guarantee. A transcript is what one client sent
// and received on one stream, and watches_of() splits it into one record per watch. Each check compares a record with
// the full event history and knows nothing of the server's internals.
//   note: each Violation is named after the guarantee, and its message gives the counterexample. The namespace
//            differs from the folder's name because check() is a function in base.
//   from: etcd documentation, "KV API guarantees" (watch); the museum's I7 to I12    also in: watch_records.cc
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/containers/tagged_union.h"
#include "base/field_reflection.h"
#include "base/violation.h"
#include "proto/rpc/rpc.h"

namespace orrery::invariants {

// Everything that happened to the keys, as the cluster's log says.
struct WatchHistory {
  // By revision, within a revision in the order of the transaction
  std::vector<mvccpb::Event> events;
  std::int64_t compact_revision = -1;  // the highest one any member has been asked for

  ORRERY_FIELDS(events, compact_revision);

  friend bool operator==(const WatchHistory&, const WatchHistory&) = default;
};

// One stream as its client sees it.
using Exchange = OneOf<rpc::WatchRequest, rpc::WatchResponse>;
using Exchanges = std::vector<Exchange>;

// One watch of a stream, from its creation to its cancel.
struct WatchRecord {
  std::string name;                 // for messages: the stream's name and the watch ID
  rpc::WatchCreateRequest request;  // as sent
  rpc::WatchResponse created;
  // Events, progress (its own and the stream's, id -1) and a compaction notice, in the order received.
  std::vector<rpc::WatchResponse> responses;
  std::optional<std::size_t> cancel_sent;  // how many responses there were when its cancel was sent
  std::optional<rpc::WatchResponse> canceled;  // the answer to its cancel
  std::vector<rpc::WatchResponse> too_early;   // responses with its ID before `created`
  std::vector<rpc::WatchResponse> too_late;    // responses with its ID after `canceled`
};

// The watches that were created on the stream; refused ones have no record.
std::vector<WatchRecord> watches_of(const Exchanges& transcript, const std::string& stream_name);

// Reports whether the event is within the watched keys and passes the watch's filters.
bool wants(const rpc::WatchCreateRequest& request, const mvccpb::Event& event);

// The first revision that the watch must receive. A start revision of 0 means the one after its creation.
std::int64_t first_revision(const WatchRecord& watch);

// The events that the watch must receive, from its first revision through `up_to`.
std::vector<mvccpb::Event> expected_events(const WatchRecord& watch, const WatchHistory& history,
                                           std::int64_t up_to);

// -- the guarantees; each reports only its own violations

// Ordered: events come by ascending revision, those of one revision in the transaction's order.
Violations watch_ordered(const WatchRecord& watch, const WatchHistory& history);
// Unique: no event comes twice.
Violations watch_unique(const WatchRecord& watch, const WatchHistory& history);
// Atomic: the events of one revision come in one response (a fragmented one counts as one).
Violations watch_atomic(const WatchRecord& watch, const WatchHistory& history);
// Reliable: between two events received none is missing.
Violations watch_reliable(const WatchRecord& watch, const WatchHistory& history);
// Resumable: no event is missing between the start revision and the first one received, and a watcher that is told of
// a compaction has received no event at or after it. (etcd may report a compaction to an idle, up-to-date watch,
// because progress does not raise the revision that it rereads from after a snapshot.)
Violations watch_resumable(const WatchRecord& watch, const WatchHistory& history);
// Bookmarkable: progress at revision R means that all up to R was sent before, and nothing up to R comes after.
Violations watch_bookmarkable(const WatchRecord& watch, const WatchHistory& history);
// Filter: only events of the asked keys, from the asked revision on, of the kinds not filtered out.
Violations watch_filter(const WatchRecord& watch, const WatchHistory& history);
// PrevKv: the previous value is present exactly when requested, and never for a creation. It may be missing only if
// it is compacted or the watch is being canceled, since the server drops the option immediately.
Violations watch_prev_kv(const WatchRecord& watch, const WatchHistory& history);
// True: each event is one of the history, with its value, versions and create revision.
Violations watch_true(const WatchRecord& watch, const WatchHistory& history);
// Framed: `created` comes first, nothing follows `canceled`, and nothing else follows a compaction notice.
Violations watch_framed(const WatchRecord& watch, const WatchHistory& history);
// Complete: once the world has settled at revision `settled`, every event up to it has been delivered. This is the
// eventual form of Reliable and Resumable, and does not hold at every step.
Violations watch_complete(const WatchRecord& watch, const WatchHistory& history,
                          std::int64_t settled);

// Checks all guarantees above except the last.
Violations watch_violations(const WatchRecord& watch, const WatchHistory& history);

}  // namespace orrery::invariants
