// The steps of a stream's two loops, and then the extras: periodic progress notifications, and fragments.
//   differs: if a watch with a later start revision joins a stream while a requested progress notification is pending,
//            Orrery drops the notification. etcd's client delivers it, even to that watch.
#include "watch/stream.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/seeded_random.h"
#include "base/switches/bugs.h"
#include "proto/codec.h"
#include "proto/wire.h"

namespace orrery::watch {

// Returns a response that has only its header and the watch's ID.
rpc::WatchResponse response_for(WatchId id, const StreamContext& context) {
  rpc::WatchResponse response;
  response.header = context.header;
  response.watch_id = id;
  return response;
}

// ---- The receive loop

// A single watch with a negative start would keep all unsynced watchers from catching up (bugs.cc).
static bool has_valid_start(const WatchStore& store, const rpc::WatchCreateRequest& request) {
  /// Bug #20693: `request.start_revision` is accepted even if it is negative.
  if (store.has_bug(Bug::WatchAcceptsRevMinusOne)) return true;
  /// True if the start revision is not negative.
  return request.start_revision >= 0;
}

static Result<WatchId> create_watcher(StreamId stream, WatchStore& store,
                                      rpc::WatchCreateRequest request,
                                      const StreamContext& context) {
  // A negative revision lies before all history, so it gets the same error as a compacted one.
  if (!has_valid_start(store, request))
    return fail(Errc::Compacted, std::string(wire_text(Errc::Compacted)));
  /// Go on only if the user may read the watched range.
  if (!context.permission_error.empty())
    return fail(Errc::PermissionDenied, context.permission_error);
  if (request.key.empty()) request.key = Blob(BytesView("\0", 1));  // the smallest key
  return store.watch(stream, request, context.header.revision);
}

static void on_create(Stream& stream, WatchStore& store, const rpc::WatchCreateRequest& request,
                      const StreamContext& context) {
  // Even a refusal says `created`, since that is how the client matches the answer with its request.
  rpc::WatchResponse& answer = stream.unsent.emplace(response_for(kInvalidWatchId, context));
  answer.created = true;
  const Result<WatchId> id = create_watcher(stream.id, store, request, context);
  if (!id) {
    answer.canceled = true;
    answer.cancel_reason = id.error().detail;
    return;
  }
  answer.watch_id = *id;
  const WatchOptions options{.progress_notify = request.progress_notify,
                             .progress_due = request.progress_notify,
                             .prev_kv = request.prev_kv,
                             .fragment = request.fragment};
  if (options != WatchOptions()) stream.options.put(*id, options);
}

static Received on_cancel(Stream& stream, WatchStore& store, WatchId id,
                          const StreamContext& context) {
  const Canceled outcome = store.cancel({stream.id, id});
  if (outcome == Canceled::Busy) return Received::Busy;
  if (outcome == Canceled::Done) {
    stream.options.erase(id);
    stream.unsent = response_for(id, context);
    stream.unsent->canceled = true;
  }
  return Received::Done;
}

// The answer goes through the event channel, behind the events that it vouches for. If a watcher is behind, there is no
// answer, and the client asks again.
static void on_progress(Stream& stream, WatchStore& store, const StreamContext& context) {
  /// Bug #15220: the answer can overtake those events.
  if (store.has_bug(Bug::ProgressBypassesEventChannel)) return bug_answer_at_once(stream, context);
  /// Bug #17507: the answer may never come.
  if (store.has_bug(Bug::ProgressDeferredToNextEvent)) return bug_defer(stream, store, context);
  store.progress_all(stream.id, context.header.revision);
}

Received on_request(Stream& stream, WatchStore& store, const rpc::WatchRequest& request,
                    const StreamContext& context) {
  check(!stream.unsent, "the answer to the request before has been pushed");
  if (const auto* create = get_if<rpc::WatchCreateRequest>(&request)) {
    on_create(stream, store, *create, context);
  } else if (const auto* cancel = get_if<rpc::WatchCancelRequest>(&request)) {
    return on_cancel(stream, store, cancel->watch_id, context);
  } else {
    on_progress(stream, store, context);
  }
  return Received::Done;
}

bool push_control(Stream& stream) {
  check(stream.unsent.has_value(), "the receive loop has something to push");
  if (!stream.control.push(*stream.unsent)) return false;
  stream.unsent.reset();
  return true;
}

// ---- The send loop

// A notification for the whole stream was true when it entered the channel. But a watch that starts after its revision
// may have joined the stream since.
static bool is_outdated_progress(const WatchStore& store, StreamId stream,
                                 const WatchBatch& batch) {
  /// Bug #20221: such a watch hears of progress from before its start.
  if (store.has_bug(Bug::ProgressForFutureWatch)) return false;
  if (batch.watch_id != kInvalidWatchId) return false;
  for (const auto& [who, watcher] : store.watchers().on_stream(stream)) {
    if (watcher.start_revision > batch.revision) return true;
  }
  return false;
}

// Turns a batch from the event channel into a response.
void accept_batch(Stream& stream, WatchStore& store, const WatchBatch& batch,
                  const StreamContext& context) {
  check(stream.outbox.empty(), "the send loop chooses when all is sent");
  if (is_outdated_progress(store, stream.id, batch)) return;
  const WatchId id = batch.watch_id;
  rpc::WatchResponse response = response_for(id, context);
  response.header.revision = batch.revision;
  response.events = *batch.events;
  response.compact_revision = batch.compact_revision;
  response.canceled = batch.compact_revision != 0;

  /// Go on only if the client has been told that the watch exists.
  if (!stream.announced.contains(id) && id != kInvalidWatchId) {
    stream.pending.at_or_new(id).push_back(std::move(response));
    return;
  }
  WatchOptions* options = stream.options.edit(id);
  if (options != nullptr && options->fragment) {
    for (rpc::WatchResponse& part : fragments(std::move(response), stream.fragment_bytes)) {
      stream.outbox.push_back(std::move(part));
    }
  } else {
    stream.outbox.push_back(std::move(response));
  }
  if (options != nullptr && !batch.events->empty()) options->progress_due = false;
  /// Bug #17507: a progress request that was put off is answered only now.
  if (store.has_bug(Bug::ProgressDeferredToNextEvent)) bug_retry_deferred(stream, store, context);
}

bool take_control(Stream& stream) {
  check(stream.outbox.empty(), "the send loop chooses when all is sent");
  const std::optional<rpc::WatchResponse> answer = stream.control.pop();
  if (!answer) return false;
  stream.outbox.push_back(*answer);

  // An answer that says both `created` and `canceled` is a refusal, and concerns no watch.
  const WatchId id = answer->watch_id;
  if (answer->canceled && !answer->created) stream.announced.erase(id);
  if (answer->created && !answer->canceled) {
    stream.announced.put(id, Present{});
    /// True if events for the watch arrived before its created response was sent.
    if (stream.pending.contains(id)) {
      for (const rpc::WatchResponse& early : *stream.pending.find(id))
        stream.outbox.push_back(early);
      stream.pending.erase(id);
    }
  }
  return true;
}

rpc::WatchResponse take_response(Stream& stream) {
  check(!stream.outbox.empty(), "a response is waiting to be sent");
  rpc::WatchResponse response = stream.outbox.front();
  stream.outbox.drop_front(1);
  return response;
}

// ---- Periodic progress notifications

// Each tick marks the watches as due, and sending an event clears the mark. One that is still marked has been idle.
void tick_progress(Stream& stream, WatchStore& store, const StreamContext& context) {
  const auto before = stream.options;  // a cheap copy, since we cannot change the map that we walk
  for (const auto& [id, options] : before) {
    if (!options.progress_notify) continue;
    /// True if the watch had no events for a whole progress notification interval. Sending an event clears the flag of
    /// the watch with that `id`.
    if (options.progress_due) store.progress({stream.id, id}, context.header.revision);
    stream.options.edit(id)->progress_due = true;
  }
}

// Returns the time between a stream's ticks. Up to a tenth is added at random, so that streams do not all tick at once.
Nanos progress_interval(Nanos base, std::uint64_t random) {
  const Nanos at_least = std::max(base, millis(100));
  const std::int64_t tenth = at_least.value() / 10;
  return at_least + static_cast<std::int64_t>(below(random, static_cast<std::uint64_t>(tenth)));
}

// ---- Fragments

// Splits a response that is too large. Each part takes as many whole events as fit, but at least one. All parts but the
// last say `fragment`, so that the client can join them again.
std::vector<rpc::WatchResponse> fragments(rpc::WatchResponse response, std::uint64_t limit_bytes) {
  if (response.events.size() < 2 || rpc::encoded_size(response) < limit_bytes)
    return {std::move(response)};
  const std::vector<Event> events = std::exchange(response.events, {});
  response.fragment = true;
  std::vector<rpc::WatchResponse> parts;
  std::uint64_t part_bytes = 0;
  for (const Event& event : events) {
    const std::uint64_t length = mvccpb::encoded_size(event);
    const std::uint64_t event_bytes = 1 + wire::varint_size(length) + length;  // 1 is the tag
    if (parts.empty() || part_bytes + event_bytes >= limit_bytes) {
      parts.push_back(response);
      part_bytes = rpc::encoded_size(response);
    }
    parts.back().events.push_back(event);
    part_bytes += event_bytes;
  }
  parts.back().fragment = false;
  return parts;
}

}  // namespace orrery::watch
