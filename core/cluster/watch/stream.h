// Stream is the server side of one gRPC Watch stream. The receive loop handles one request at a time (on_request) and
// replies through the control channel (push_control, which blocks while it is full). The send loop selects
// take_event, take_control or tick_progress, and then calls take_response until the outbox is empty. The scheduler
// makes that choice, so a watch's events can overtake its `created` response; they then wait in `pending`.
//   note: as in etcd, a canceled watch's events that were still in the channel wait in `pending`, and are delivered
//            if the client reuses the ID.
//   invariant: outbox is empty whenever the send loop chooses; unsent is empty whenever a request is read.
//   from: etcd server/etcdserver/api/v3rpc/watch.go (serverWatchStream)
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>

#include "base/condition_trace.h"
#include "base/containers/ordered_map.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "watch/channel.h"
#include "watch/store.h"

namespace orrery::watch {

// A larger response is split into fragments if the client asked for that. It is max-request-bytes plus 512 KiB.
inline constexpr std::uint64_t kFragmentBytes = 1'572'864 + 524'288;

// A watch's optional settings. Only watches that set one have an entry.
struct WatchOptions {
  bool progress_notify = false;
  bool progress_due = false;  // nothing was sent for it since the last tick
  bool prev_kv = false;
  bool fragment = false;

  ORRERY_FIELDS(progress_notify, progress_due, prev_kv, fragment);

  friend bool operator==(const WatchOptions&, const WatchOptions&) = default;
};

struct Stream {
  StreamId id{};
  ControlChannel control{};
  std::uint64_t fragment_bytes = kFragmentBytes;

  std::optional<rpc::WatchResponse> unsent{};  // a response that waits for room in `control`
  OrderedMap<WatchId, WatchOptions> options{};
  bool progress_deferred = false;  // only with the bug progress_deferred_to_next_event

  OrderedMap<WatchId, Present> announced{};  // the watches whose `created` response was sent
  // events that wait for their watch's `created` response
  OrderedMap<WatchId, Sequence<rpc::WatchResponse>> pending{};
  Sequence<rpc::WatchResponse> outbox{};  // responses that the send loop is writing

  ORRERY_FIELDS(id, control, fragment_bytes, unsent, options, progress_deferred, announced, pending,
                outbox);

  friend bool operator==(const Stream&, const Stream&) = default;
};

// What the two loops need from the member in one step.
struct StreamContext {
  rpc::ResponseHeader header{};       // for responses, with the store's current revision
  std::string permission_error = {};  // if not empty, a create request is refused with this reason
};

// Replaces an empty key with "\0", the smallest key.
rpc::WatchCreateRequest normalized(rpc::WatchCreateRequest request);

// -- receive loop

enum class Received : std::uint8_t {
  Done,  // handled; call push_control if `unsent` holds a response
  Busy,  // the watcher to cancel is being retried as a victim; try again later
};

// requires: !stream.unsent
Received on_request(Stream& stream, WatchStore& store, const rpc::WatchRequest& request,
                    const StreamContext& context);
// Moves `unsent` to the control channel. Returns false if that is full.
// requires: stream.unsent
bool push_control(Stream& stream);

// -- send loop

// Reports whether the event must carry prev_kv, the key's state at mod_revision - 1.
bool wants_prev_kv(const Stream& stream, const WatchBatch& batch, const Event& event);
// Turns a batch from the event channel into a response. It goes to the outbox, or to `pending` if the watch's `created`
// response has not been sent yet.
void accept_batch(Stream& stream, WatchStore& store, const WatchBatch& batch,
                  const StreamContext& context);

// Takes one batch from the event channel, or returns false if there is none. previous(key, revision) must return the
// key as of that revision, as a std::optional<mvccpb::KeyValue>.
// requires: stream.outbox is empty
template <class Previous>
bool take_event(Stream& stream, WatchStore& store, const StreamContext& context,
                Previous&& previous) {
  std::optional<WatchBatch> batch = store.receive(stream.id);
  if (!batch) return false;
  const auto wants = [&](const Event& event) { return wants_prev_kv(stream, *batch, event); };
  if (std::ranges::any_of(*batch->events, wants)) {
    for (Event& event : batch->events.edit()) {
      if (wants(event)) event.prev_kv = previous(event.kv.key, event.kv.mod_revision - 1);
    }
  }
  accept_batch(stream, store, *batch, context);
  return true;
}

// Moves one response from the control channel to the outbox, or returns false if there is none.
// requires: stream.outbox is empty
bool take_control(Stream& stream);
// Handles the progress ticker: requests a notification for each watch that has been idle for a whole interval.
void tick_progress(Stream& stream, WatchStore& store, const StreamContext& context);
// Removes the response to be sent now. requires: !stream.outbox.empty()
rpc::WatchResponse take_response(Stream& stream);

// Returns a stream's progress interval: `base`, but at least 100 ms, plus a random amount of up to a tenth of that.
Nanos progress_interval(Nanos base, std::uint64_t random);

}  // namespace orrery::watch
