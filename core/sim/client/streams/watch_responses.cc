#include "sim/client/streams/watch_responses.h"

#include <algorithm>
#include <utility>

#include "base/switches/changes.h"
#include "base/text.h"
#include "proto/codec.h"
#include "sim/client/client.h"
#include "sim/client/connections/connection.h"
#include "sim/client/programs/program_api.h"
#include "sim/client/streams/watch_stream.h"

namespace orrery::client {
namespace {

// ---- Where to resume

bool resumes_after_progress(const ClientContext& context) {
  return server::clients_are_too_careful(context.settings().model()) ||
         context.release_does(switches::Change::ClientResumesAfterProgress);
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
  } else if (resumes_after_progress(context)) {
    watch.next_revision = std::max(watch.next_revision, response.header.revision + 1);
  } else {
    watch.next_revision = response.header.revision;
  }
}

// ---- Reading

void hand_to_app(Watch& watch, const rpc::WatchResponse& response) {
  if (watch.app_paused) {
    watch.buffered.push_back(response);
    watch.buffered_events += response.events.size();
    watch.buffered_bytes += rpc::encode(response).size();
  } else {
    watch.responses.push_back(response);
    watch.events += response.events.size();
  }
}

std::string watch_response_note(const rpc::WatchResponse& response) {
  if (response.created) return "receives its creation";
  return text("receives {} event(s)", response.events.size());
}

// Handles a response for a watch that was canceled while its create request was pending.
void leave(ClientContext& context, Watch& watch, const rpc::WatchResponse& response) {
  if (response.canceled) watch.state = Watch::State::Canceled;
  if (!response.created || response.canceled) return;
  watch.watch_id = response.watch_id;
  send_cancel(context, watch);
}

void read_response(ClientContext& context, std::uint64_t number,
                   const rpc::WatchResponse& response) {
  Watch& watch = context.watch(number);
  if (watch.state == Watch::State::Leaving) return leave(context, watch, response);
  const bool resumes = response.created && watch.state == Watch::State::Resuming;
  const std::int64_t next_revision =
      watch.next_revision != 0 ? watch.next_revision : watch.request.start_revision;
  if (response.created) {
    watch.state = Watch::State::Open;
    watch.watch_id = response.watch_id;
  }
  advance_past(context, watch, response);
  if (response.canceled) watch.state = Watch::State::Canceled;
  if (response.compact_revision > 0) {
    context.client.new_traffic.lost +=
        static_cast<std::uint64_t>(response.compact_revision - next_revision);
  }
  context.client.new_traffic.events += response.events.size();
  if (context.effects.noting()) {
    const std::string what =
        resumes ? text("resumes at n{}", watch.via) : watch_response_note(response);
    context.effects.note(text("{} {}", watch.name.empty() ? watch.line : watch.name, what));
  }
  // Re-creating a resumed watch is hidden from its reader.
  if (!resumes || response.canceled) hand_to_app(watch, response);
  if (watch.program == 0 || resumes) return;
  PendingInput notice;
  notice.watch = number;
  notice.response = response;
  notify_program(context, watch.program, notice);
}

void receive_response(ClientContext& context, std::uint64_t number,
                      const rpc::WatchResponse& response) {
  Watch& watch = context.watch(number);
  note_read(context, watch.process, watch.via);
  if (watch.paused) return watch.unread.push_back(response);
  read_response(context, number, response);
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

bool has_status(const rpc::WatchResponse& response, Errc status) {
  return response.canceled && response.cancel_reason == wire_text(status);
}

// clientv3 does not resume after these errors, although it does after other broken streams.
bool ends_stream(const ClientContext& context, const rpc::WatchResponse& response) {
  return has_status(response, Errc::NoLeader) ||
         (has_status(response, Errc::NotForLearner) &&
          context.release_does(switches::Change::LearnerRefusalEndsWatch));
}

std::vector<std::uint64_t> live_watches(const ClientContext& context, std::uint32_t from,
                                        std::uint64_t stream) {
  std::vector<std::uint64_t> out = watches_on(context.client, stream);
  std::erase_if(out, [&](std::uint64_t number) {
    const Watch& watch = *context.client.watches.find(number);
    return watch.via != from || watch.state == Watch::State::Canceled;
  });
  return out;
}

// A few releases of clientv3 take a refused token as a reason for a new stream, which gets a new token (etcd #12385).
std::optional<Errc> refusal_to_retry(const ClientContext& context,
                                     const rpc::WatchResponse& response) {
  if (!response.created || !response.canceled || context.approximates_etcdctl() ||
      !context.release_does(switches::Change::ClientReopensWatchForToken) ||
      context.release_does(switches::Change::ClientAcceptsWatchRefusal))
    return std::nullopt;
  for (const Errc why : {Errc::InvalidAuthToken, Errc::AuthOldRevision}) {
    if (response.cancel_reason.ends_with(wire_text(why))) return why;
  }
  return std::nullopt;
}

void reopen_with_new_token(ClientContext& context, std::uint32_t from, std::uint64_t stream,
                           Errc why) {
  context.send(from, server::CallReset{.number = stream, .is_watch = true});
  resume_watches(context, live_watches(context, from, stream),
                 {Setback::Kind::ErrorResponse, from, fail(why).error()});
}

}  // namespace

void refused_by_learner(ClientContext& context, std::uint32_t from, std::uint64_t stream) {
  resume_watches(context, live_watches(context, from, stream),
                 {Setback::Kind::ErrorResponse, from, fail(Errc::NotForLearner).error()});
}

void Client::on(ClientContext& context, std::uint32_t from, const server::WatchAnswer& answer) {
  const rpc::WatchResponse& response = answer.response;
  if (ends_stream(context, response)) {
    for (const std::uint64_t number : live_watches(context, from, answer.stream))
      receive_response(context, number, response);
    return;
  }
  if (has_status(response, Errc::NotForLearner))
    return context.library.refused_by_learner(context, from, answer.stream);
  if (const std::optional<Errc> why = refusal_to_retry(context, response))
    return reopen_with_new_token(context, from, answer.stream, *why);
  const std::uint64_t number = watch_for(context, from, answer);
  if (number == 0) return on(context, from, server::DataFrame{answer.stream, answer.bytes});
  Watch& watch = context.watch(number);
  take_bytes(context, watch, answer.bytes);
  watch.attempts = 1;
  // Record which watch owns the following responses, even if it is not being read.
  if (response.created) {
    watch.create_order = 0;
    watch.watch_id = response.watch_id;
  }
  receive_response(context, number, response);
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
  for (const rpc::WatchResponse& response : unread) read_response(context, number, response);
}

Sequence<rpc::WatchResponse> take_buffer(Watch& watch) {
  watch.app_paused = false;
  watch.buffered_events = 0;
  watch.buffered_bytes = 0;
  return std::exchange(watch.buffered, {});
}

std::string_view to_text(Watch::State state) {
  switch (state) {
    case Watch::State::Opening: return "opening";
    case Watch::State::Open: return "open";
    case Watch::State::Canceled: return "canceled";
    case Watch::State::Resuming: return "resuming";
    case Watch::State::Leaving: return "leaving";
  }
  return "";
}

WatchCost& WatchCost::operator+=(const WatchCost& other) {
  connections += other.connections;
  opened += other.opened;
  requests += other.requests;
  bytes_sent += other.bytes_sent;
  bytes_received += other.bytes_received;
  events += other.events;
  lost += other.lost;
  return *this;
}

}  // namespace orrery::client
