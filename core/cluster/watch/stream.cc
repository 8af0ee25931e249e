// Implements the steps of a watch stream's receive loop and send loop.
//   differs: if a watch with a later start revision joins a stream while a requested progress notification is pending,
//            Orrery drops the notification. etcd's client delivers it, even to that watch.
#include "watch/stream.h"

#include <utility>

#include "base/assert.h"
#include "base/overloaded.h"
#include "base/seeded_random.h"
#include "base/switches/bugs.h"
#include "watch/fragment.h"

namespace orrery::watch {

namespace {

rpc::WatchResponse response_for(WatchId id, const rpc::ResponseHeader& header) {
  rpc::WatchResponse out;
  out.header = header;
  out.watch_id = id;
  return out;
}

// Returns the reason for refusing a create request before it reaches the store, or an empty string.
std::string refusal(const WatchStore& store, const rpc::WatchCreateRequest& request,
                    const StreamContext& context) {
  // Without this check, one such watch keeps all unsynced watchers from catching up (etcd #20693).
  /// Bug: TODO. Shows `request.start_revision`.
  if (!store.has_bug(Bug::WatchAcceptsRevMinusOne) &&
      !guards(request.start_revision >= 0, "the start revision is not negative",
              {{"start revision", request.start_revision}})) {
    return std::string(wire_text(Errc::Compacted));
  }
  guards(context.permission_error.empty(), "the user may read the watched range");
  return context.permission_error;
}

void on_create(Stream& stream, WatchStore& store, const rpc::WatchCreateRequest& raw_request,
               const StreamContext& context) {
  const rpc::WatchCreateRequest request = normalized(raw_request);
  rpc::WatchResponse answer = response_for(kInvalidWatchId, context.header);
  answer.created = true;
  answer.cancel_reason = refusal(store, request, context);
  if (answer.cancel_reason.empty()) {
    const Result<WatchId> id = store.watch(stream.id, request, context.header.revision);
    if (id) {
      answer.watch_id = *id;
    } else {
      answer.cancel_reason = id.error().detail;
    }
  }
  answer.canceled = !answer.cancel_reason.empty();
  const bool has_options = request.progress_notify || request.prev_kv || request.fragment;
  if (has_options && !answer.canceled) {
    stream.options.put(answer.watch_id, WatchOptions{.progress_notify = request.progress_notify,
                                                     .progress_due = request.progress_notify,
                                                     .prev_kv = request.prev_kv,
                                                     .fragment = request.fragment});
  }
  stream.unsent = std::move(answer);
}

Received on_cancel(Stream& stream, WatchStore& store, const rpc::WatchCancelRequest& request,
                   const StreamContext& context) {
  const Canceled outcome = store.cancel({stream.id, request.watch_id});
  if (outcome == Canceled::Busy) return Received::Busy;
  if (outcome == Canceled::Unknown) return Received::Done;
  stream.options.erase(request.watch_id);
  stream.unsent = response_for(request.watch_id, context.header);
  stream.unsent->canceled = true;
  return Received::Done;
}

// A request that cannot be answered now is deferred until the next event, which may never come (etcd #17507).
void bug_defer_progress(Stream& stream, WatchStore& store, const StreamContext& context) {
  stream.progress_deferred = !store.progress_all(stream.id, context.header.revision);
}

void on_progress(Stream& stream, WatchStore& store, const StreamContext& context) {
  // etcd #15220: the notification overtakes the events that are still in the event channel.
  if (store.has_bug(Bug::ProgressBypassesEventChannel)) {
    stream.unsent = response_for(kInvalidWatchId, context.header);
    return;
  }
  if (store.has_bug(Bug::ProgressDeferredToNextEvent)) {
    if (!stream.progress_deferred) bug_defer_progress(stream, store, context);
    return;
  }
  // If a watcher is behind, the request is dropped, and the client asks again.
  store.progress_all(stream.id, context.header.revision);
}

void append(Sequence<rpc::WatchResponse>& outbox, std::vector<rpc::WatchResponse> responses) {
  for (rpc::WatchResponse& response : responses) outbox.push_back(std::move(response));
}

}  // namespace

rpc::WatchCreateRequest normalized(rpc::WatchCreateRequest request) {
  if (request.key.empty()) request.key = Blob(BytesView("\0", 1));
  return request;
}

Received on_request(Stream& stream, WatchStore& store, const rpc::WatchRequest& request,
                    const StreamContext& context) {
  check(!stream.unsent, "the answer to the request before has been pushed");
  return visit(Overloaded{
                   [&](const rpc::WatchCreateRequest& create) {
                     on_create(stream, store, create, context);
                     return Received::Done;
                   },
                   [&](const rpc::WatchCancelRequest& cancel) {
                     return on_cancel(stream, store, cancel, context);
                   },
                   [&](const rpc::WatchProgressRequest&) {
                     on_progress(stream, store, context);
                     return Received::Done;
                   },
               },
               request);
}

bool push_control(Stream& stream) {
  check(stream.unsent.has_value(), "the receive loop has something to push");
  if (!stream.control.push(*stream.unsent)) return false;
  stream.unsent.reset();
  return true;
}

// An event that creates its key has no previous value.
bool wants_prev_kv(const Stream& stream, const WatchBatch& batch, const Event& event) {
  const WatchOptions* options = stream.options.find(batch.watch_id);
  if (options == nullptr || !options->prev_kv) return false;
  return event.type == EventType::Delete || event.kv.create_revision != event.kv.mod_revision;
}

namespace {

// Reports whether a requested progress notification has been overtaken by a new watch that starts at a later revision.
bool is_outdated_progress(const WatchStore& store, StreamId stream, const WatchBatch& batch) {
  if (store.has_bug(Bug::ProgressForFutureWatch)) return false;
  if (batch.watch_id != kInvalidWatchId) return false;
  return !store.watchers().visit_stream(stream, [&](WatcherKey, const Watcher& watcher) {
    return watcher.start_revision <= batch.revision;
  });
}

}  // namespace

void accept_batch(Stream& stream, WatchStore& store, const WatchBatch& batch,
                  const StreamContext& context) {
  check(stream.outbox.empty(), "the send loop chooses when all is sent");
  if (is_outdated_progress(store, stream.id, batch)) return;
  rpc::WatchResponse response = response_for(batch.watch_id, context.header);
  response.header.revision = batch.revision;
  response.canceled = batch.compact_revision != 0;
  response.compact_revision = batch.compact_revision;
  response.events = *batch.events;
  const bool announced =
      batch.watch_id == kInvalidWatchId || stream.announced.contains(batch.watch_id);
  /// Go on only if the client has been told that the watch exists. Shows `batch.watch_id`.
  if (!announced) {
    stream.pending.at_or_new(batch.watch_id).push_back(std::move(response));
    return;
  }
  WatchOptions* options = stream.options.edit(batch.watch_id);
  if (options != nullptr && options->fragment) {
    append(stream.outbox, fragments(std::move(response), stream.fragment_bytes));
  } else {
    stream.outbox.push_back(std::move(response));
  }
  if (options != nullptr && !batch.events->empty()) options->progress_due = false;
  if (store.has_bug(Bug::ProgressDeferredToNextEvent) && stream.progress_deferred) {
    bug_defer_progress(stream, store, context);
  }
}

bool take_control(Stream& stream) {
  check(stream.outbox.empty(), "the send loop chooses when all is sent");
  const std::optional<rpc::WatchResponse> response = stream.control.pop();
  if (!response) return false;
  const WatchId id = response->watch_id;
  stream.outbox.push_back(*response);
  if (response->canceled) {
    if (!response->created) stream.announced.erase(id);
    return true;
  }
  if (!response->created) return true;
  stream.announced.put(id, Present{});
  const Sequence<rpc::WatchResponse>* early = stream.pending.find(id);
  /// True if events for the watch arrived before its created response was sent. Shows `id`.
  if (early != nullptr) {
    for (const rpc::WatchResponse& held : *early) stream.outbox.push_back(held);
    stream.pending.erase(id);
  }
  return true;
}

void tick_progress(Stream& stream, WatchStore& store, const StreamContext& context) {
  std::vector<WatchId> ids;
  for (const auto& [id, options] : stream.options) {
    if (options.progress_notify) ids.push_back(id);
  }
  for (const WatchId id : ids) {
    WatchOptions* options = stream.options.edit(id);
    /// True if the watch had no events for a whole progress notification interval. Shows `id`.
    if (options->progress_due) {
      store.progress({stream.id, id}, context.header.revision);
    }
    options->progress_due = true;
  }
}

rpc::WatchResponse take_response(Stream& stream) {
  check(!stream.outbox.empty(), "a response is waiting to be sent");
  rpc::WatchResponse out = stream.outbox.front();
  stream.outbox.drop_front(1);
  return out;
}

Nanos progress_interval(Nanos base, std::uint64_t random) {
  const Nanos at_least = std::max(base, millis(100));
  const std::int64_t tenth = at_least.value() / 10;
  return at_least + static_cast<std::int64_t>(below(random, static_cast<std::uint64_t>(tenth)));
}

}  // namespace orrery::watch
