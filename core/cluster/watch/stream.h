// A Stream is the member's side of one client's watch connection. Two loops serve it:
//
//   requests --> receive loop --> control channel --+
//                     |                             +--> send loop --> outbox --> responses
//                     +--> store --> event channel -+
//
// Everything that the client gets is a response. One that says "created" or "canceled" to a request is an answer.
// As in the store, the loops are cut into atomic steps (server/watches/stream_lanes.cc). Whole, they read:
//
//   the receive loop, forever:
//     read a request, and create or cancel a watcher, or ask for progress    on_request
//     keep any answer in `unsent` until the control channel has room         push_control
//
//   the send loop, forever:
//     wait for any one of these:
//       a batch in the event channel: make a response of it                  take_event
//       an answer in the control channel: that is the response               take_control
//       the progress timer: ask for progress for the idle watches            tick_progress
//     write the responses to the client, as fast as it reads them            take_response
//
// While the send loop waits for a slow client, it takes nothing from the event channel. That is how the channel fills.
//
// The send loop may take from either channel, so a watch's first events can overtake the answer that tells the client
// its ID. The client would not know what to do with them, so they wait in `pending` until that answer has gone out.
//
//   invariant: outbox is empty whenever the send loop chooses; unsent is empty whenever a request is read.
//   note: as in etcd, a canceled watch's events that were still in the channel wait in `pending`, and are delivered
//            if the client reuses the ID.
//   from: etcd server/etcdserver/api/v3rpc/watch.go (serverWatchStream, ctrlStreamBufLen, sendFragments)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/containers/ordered_map.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "watch/channel.h"
#include "watch/store.h"

namespace orrery::watch {

inline constexpr std::uint64_t kControlSlots = 16;
using ControlChannel = BufferedChannel<rpc::WatchResponse, kControlSlots>;

inline constexpr std::uint64_t kFragmentBytes = 1'572'864 + 524'288;  // max-request-bytes + 512 KiB

// The extras that a client can ask for when it creates a watch.
struct WatchOptions {
  bool progress_notify = false;  // send progress notifications while the watch is idle
  bool progress_due = false;     // it has been idle since the last tick of their timer
  bool prev_kv = false;          // add to each event what the key was before
  bool fragment = false;         // split responses that are too large

  ORRERY_FIELDS(progress_notify, progress_due, prev_kv, fragment);
  friend bool operator==(const WatchOptions&, const WatchOptions&) = default;
};

struct Stream {
  StreamId id{};
  ControlChannel control{};
  std::uint64_t fragment_bytes = kFragmentBytes;

  std::optional<rpc::WatchResponse> unsent{};   // an answer that waits for room in `control`
  OrderedMap<WatchId, WatchOptions> options{};  // of the watches that have any
  bool progress_deferred = false;               // only bugs.cc uses this

  OrderedMap<WatchId, Present> announced{};  // the set of watches that the client has been told of
  OrderedMap<WatchId, Sequence<rpc::WatchResponse>> pending{};  // the events of the others
  Sequence<rpc::WatchResponse> outbox{};  // what the send loop is writing to the client

  ORRERY_FIELDS(id, control, fragment_bytes, unsent, options, progress_deferred, announced, pending,
                outbox);
  friend bool operator==(const Stream&, const Stream&) = default;
};

// What a step needs to know from the rest of the member.
struct StreamContext {
  rpc::ResponseHeader header{};       // for responses; it has the store's current revision
  std::string permission_error = {};  // why the user may not create this watch, or empty
};

// ---- The receive loop

enum class Received : std::uint8_t {
  Done,  // if there is an answer, it is in `unsent`
  Busy,  // the watcher to cancel is being retried, so offer the same request again later
};

Received on_request(Stream& stream, WatchStore& store, const rpc::WatchRequest& request,
                    const StreamContext& context);
// Returns false if the control channel is full.
bool push_control(Stream& stream);

// ---- The send loop. take_event and take_control return false if their channel is empty.

// The second half of take_event, which is below.
void accept_batch(Stream& stream, WatchStore& store, const WatchBatch& batch,
                  const StreamContext& context);

// read(key, revision) must return the key as it was then, if it existed.
template <class Read>
bool take_event(Stream& stream, WatchStore& store, const StreamContext& context, Read&& read) {
  std::optional<WatchBatch> batch = store.receive(stream.id);
  if (!batch) return false;
  // Events do not carry the previous value, so a watch that wants it costs a read of the history for each one. A key
  // that was created at the event's own revision has none.
  const WatchOptions* options = stream.options.find(batch->watch_id);
  if (options != nullptr && options->prev_kv) {
    for (Event& event : batch->events.edit()) {
      const bool creates_key =
          event.type == EventType::Put && event.kv.create_revision == event.kv.mod_revision;
      if (!creates_key) event.prev_kv = read(event.kv.key, event.kv.mod_revision - 1);
    }
  }
  accept_batch(stream, store, *batch, context);
  return true;
}

bool take_control(Stream& stream);
void tick_progress(Stream& stream, WatchStore& store, const StreamContext& context);
rpc::WatchResponse take_response(Stream& stream);

// ---- Helpers, which stream.cc explains

rpc::WatchResponse response_for(WatchId id, const StreamContext& context);
Nanos progress_interval(Nanos base, std::uint64_t random);
std::vector<rpc::WatchResponse> fragments(rpc::WatchResponse response, std::uint64_t limit_bytes);

}  // namespace orrery::watch
