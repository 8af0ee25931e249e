#include "sim/client/streams/watch_responses.h"

#include <algorithm>
#include <utility>

#include "base/text.h"
#include "proto/codec.h"
#include "sim/client/streams/flow_control.h"
#include "sim/client/streams/watch_stream.h"

namespace orrery::client {
namespace {

// ---- Where to resume

// A progress notification says that there is no event up to its revision. Some releases ask for that revision again.
std::int64_t revision_after_progress(const ClientContext& context, const Watch& watch,
                                     std::int64_t reported) {
  const std::int64_t next = std::max(watch.next_revision, reported + 1);
  if (!context.has_correction(Correction::ClientsResumeByRelease)) return next;
  if (!context.release_does(Change::ClientResumesAfterProgress)) return reported;
  return next;
}

// Advances the resume revision past the last event. A watch created without a revision starts at the header's.
void advance_past(const ClientContext& context, Watch& watch, const rpc::WatchResponse& response) {
  if (response.canceled) return;
  if (!response.events.empty()) {
    watch.next_revision = response.events.back().kv.mod_revision + 1;
  } else if (response.created) {
    if (watch.next_revision != 0) return;
    const std::int64_t requested = watch.request.start_revision;
    watch.next_revision = requested != 0 ? requested : response.header.revision;
  } else {
    watch.next_revision = revision_after_progress(context, watch, response.header.revision);
  }
}

// ---- Reading

void hand_to_app(WatchReader& reader, const rpc::WatchResponse& response) {
  if (reader.app_paused) {
    reader.buffered.push_back(response);
    reader.buffered_events += response.events.size();
    reader.buffered_bytes += rpc::encode(response).size();
  } else {
    reader.responses.push_back(response);
    reader.events += response.events.size();
  }
}

void count_traffic(WatchCost& traffic, const Watch& watch, const rpc::WatchResponse& response) {
  traffic.events += response.events.size();
  if (response.compact_revision <= 0) return;
  const std::int64_t wanted =
      watch.next_revision != 0 ? watch.next_revision : watch.request.start_revision;
  traffic.lost += static_cast<std::uint64_t>(response.compact_revision - wanted);
}

void note_response(const ClientContext& context, const Watch& watch,
                   const rpc::WatchResponse& response, bool resumes) {
  if (!context.effects.noting()) return;
  std::string what = text("receives {} event(s)", response.events.size());
  if (response.created)
    what = resumes ? text("resumes at n{}", watch.via) : "receives its creation";
  context.effects.note(text("{} {}", watch.name.empty() ? watch.line : watch.name, what));
}

// Handles a response for a watch that was canceled while its create request was pending.
void leave(ClientContext& context, Watch& watch, const rpc::WatchResponse& response) {
  if (response.canceled) watch.state = Watch::State::Canceled;
  if (!response.created || response.canceled) return;
  watch.watch_id = response.watch_id;
  send_cancel(context, watch);
}

// Returns false for a response that only concerns clientv3.
bool read_response(ClientContext& context, Watch& watch, const rpc::WatchResponse& response) {
  if (watch.state == Watch::State::Leaving) {
    leave(context, watch, response);
    return false;
  }
  const bool resumes = response.created && watch.state == Watch::State::Resuming;
  count_traffic(context.client.new_traffic, watch, response);
  note_response(context, watch, response, resumes);
  if (response.created) {
    watch.state = Watch::State::Open;
    watch.watch_id = response.watch_id;
  }
  advance_past(context, watch, response);
  if (response.canceled) watch.state = Watch::State::Canceled;
  // Creating a resumed watch again is hidden from its reader.
  if (!resumes || response.canceled) hand_to_app(watch, response);
  return !resumes;
}

// Returns true if the application has got the response.
bool receive_response(ClientContext& context, Watch& watch, const rpc::WatchResponse& response) {
  if (context.is_running(watch.process))
    on_message_read(context, context.conn_of(watch.process), watch.via);
  if (!watch.paused) return read_response(context, watch, response);
  watch.unread.push_back(response);
  return false;
}

// ---- Whose response it is

// Watches on a shared stream are identified by the server's IDs, and a creation response belongs to the oldest
// pending request. A stream-wide response (requested progress, ID -1) goes to the first open watch. Returns 0 if no
// watch matches.
std::uint64_t watch_for(const ClientContext& context, std::uint32_t from,
                        const server::WatchAnswer& answer) {
  const rpc::WatchResponse& response = answer.response;
  std::uint64_t first_open = 0;
  std::uint64_t first_requested = 0;
  for (const std::uint64_t number : watches_on(context.client, answer.stream)) {
    const Watch& watch = *context.client.watches.find(number);
    // A restarted member assigns new IDs.
    if (watch.via != from || watch.state == Watch::State::Canceled) continue;
    if (!response.created && response.watch_id != kNoWatchId &&
        watch.watch_id == response.watch_id) {
      return number;
    }
    if (first_open == 0 && watch.state == Watch::State::Open) first_open = number;
    if (watch.create_order == 0) continue;
    if (first_requested == 0 ||
        watch.create_order < context.client.watches.find(first_requested)->create_order)
      first_requested = number;
  }
  if (response.created) return first_requested;
  return response.watch_id == kNoWatchId ? first_open : 0;
}

// ---- Errors that concern the whole stream

bool has_status(const rpc::WatchResponse& response, Errc status) {
  return response.canceled && response.cancel_reason == wire_text(status);
}

// clientv3 does not resume after these errors, although it does after other broken streams.
bool ends_stream(const ClientContext& context, const rpc::WatchResponse& response) {
  if (has_status(response, Errc::NoLeader)) return true;
  if (!context.release_does(Change::LearnerRefusalEndsWatch)) return false;
  return has_status(response, Errc::NotForLearner);
}

std::optional<std::uint64_t> end_all_watches(ClientContext& context, std::uint32_t from,
                                             const server::WatchAnswer& answer) {
  std::optional<std::uint64_t> reader;
  for (const std::uint64_t number : live_watches(context.client, from, answer.stream)) {
    if (receive_response(context, context.watch(number), answer.response)) reader = number;
  }
  return reader;
}

// A few releases of clientv3 take a refused token as a reason for a new stream, which gets a new token (etcd #12385).
std::optional<Errc> refused_token(const ClientContext& context,
                                  const rpc::WatchResponse& response) {
  if (context.release_does(Change::ClientAcceptsWatchRefusal)) return std::nullopt;
  if (!context.release_does(Change::ClientReopensWatchForToken)) return std::nullopt;
  if (!context.has_correction(Correction::RefusedTokensReopenWatches)) return std::nullopt;
  for (const Errc why : {Errc::InvalidAuthToken, Errc::AuthOldRevision}) {
    if (response.cancel_reason.ends_with(wire_text(why))) return why;
  }
  return std::nullopt;
}

}  // namespace

std::optional<Setback> take_stream_refusal(ClientContext& context, std::uint32_t from,
                                           const server::WatchAnswer& answer) {
  const rpc::WatchResponse& response = answer.response;
  if (!response.canceled || ends_stream(context, response)) return std::nullopt;
  if (has_status(response, Errc::NotForLearner))
    return Setback{Setback::Kind::ErrorResponse, from, fail(Errc::NotForLearner).error()};
  const std::optional<Errc> why = refused_token(context, response);
  if (!why || !response.created) return std::nullopt;
  context.send(from, server::CallReset{.number = answer.stream, .is_watch = true});
  return Setback{Setback::Kind::ErrorResponse, from, fail(*why).error()};
}

std::optional<std::uint64_t> receive_watch_answer(ClientContext& context, std::uint32_t from,
                                                  const server::WatchAnswer& answer) {
  const rpc::WatchResponse& response = answer.response;
  if (ends_stream(context, response)) return end_all_watches(context, from, answer);
  const std::uint64_t number = watch_for(context, from, answer);
  if (number == 0) {  // nobody wants it, but its bytes still count
    on_data_frame(context, from, {answer.stream, answer.bytes});
    return std::nullopt;
  }
  Watch& watch = context.watch(number);
  take_bytes(context, watch, answer.bytes);
  watch.attempts = 1;
  // The following responses have this ID, and must find the watch even if it is not being read.
  if (response.created) {
    watch.create_order = 0;
    watch.watch_id = response.watch_id;
  }
  if (!receive_response(context, watch, response)) return std::nullopt;
  return number;
}

// ---- A reader that stops

void pause_watch(ClientContext& context, std::uint64_t number, const PauseWatch& command) {
  Watch& watch = context.watch(number);
  if (command.app_only) {
    watch.app_paused = true;
    return;
  }
  // The buffered responses are older than the unread ones.
  if (!command.paused && watch.app_paused) {
    for (const rpc::WatchResponse& response : take_buffer(watch)) hand_to_app(watch, response);
  }
  if (watch.paused != command.paused) set_paused(context, number, command.paused);
}

void set_paused(ClientContext& context, std::uint64_t number, bool paused) {
  Watch& watch = context.watch(number);
  watch.paused = paused;
  context.touch(watch.process);
  if (paused) return;
  const Sequence<rpc::WatchResponse> unread = watch.unread;
  watch.unread.clear();
  watch.read_bytes += std::exchange(watch.held_bytes, 0);
  give_credit(context, watch);
  for (const rpc::WatchResponse& response : unread) read_response(context, watch, response);
}

Sequence<rpc::WatchResponse> take_buffer(WatchReader& reader) {
  reader.app_paused = false;
  reader.buffered_events = 0;
  reader.buffered_bytes = 0;
  return std::exchange(reader.buffered, {});
}

}  // namespace orrery::client
