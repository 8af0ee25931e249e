// Implements a simulated client's watch streams: creating watches, receiving responses and resuming after a
// disconnect.
//   differs: etcd's client creates a stream's watches one at a time, and gives a requested progress notification to all
//            of them. Orrery's simulated client creates them at once, and notifies only the first open watch.
// from: etcd clientv3/watch.go (newWatchClient, serveSubstream: nextRev; openWatchClient)
#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/switches/changes.h"
#include "base/text.h"
#include "proto/codec.h"
#include "proto/rpc/rpc.h"
#include "server/http2.h"
#include "sim/client/client.h"
#include "sim/client/retry.h"

namespace orrery::client {

using server::Channel;
using server::Effects;
using server::Packet;

namespace {

// The ID of a watch until its create response arrives.
constexpr std::int64_t kNoId = -1;

bool awaits_creation(const Watch& watch) {
  switch (watch.state) {
    case Watch::State::Opening:
    case Watch::State::Resuming: return true;
    case Watch::State::Leaving: return watch.watch_id == kNoId;
    case Watch::State::Open:
    case Watch::State::Canceled: return false;
  }
  return false;
}

bool has_status(const rpc::WatchResponse& response, Errc status) {
  return response.canceled && response.cancel_reason == wire_text(status);
}

// clientv3 does not resume after these errors, although it does after other broken streams.
bool ends_stream(const Effects& effects, const rpc::WatchResponse& response) {
  return has_status(response, Errc::NoLeader) ||
         (has_status(response, Errc::NotForLearner) &&
          client_does(effects, switches::Change::LearnerRefusalEndsWatch));
}

bool resumes_after_progress(const Effects& effects) {
  return server::clients_are_too_careful(effects.settings().model()) ||
         client_does(effects, switches::Change::ClientResumesAfterProgress);
}

// Ends the application's pause, and returns what the client library buffered during it.
Sequence<rpc::WatchResponse> take_buffer(Watch& watch) {
  watch.app_paused = false;
  watch.buffered_events = 0;
  watch.buffered_bytes = 0;
  return std::exchange(watch.buffered, {});
}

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

void resume_app(Watch& watch) {
  for (const rpc::WatchResponse& response : take_buffer(watch)) hand_to_app(watch, response);
}

}  // namespace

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

const Watch* Client::find_watch(std::string_view name) const {
  const std::uint64_t* number = named_.find(name);
  return number == nullptr ? nullptr : watches_.find(*number);
}

std::vector<std::uint64_t> Client::watches_on(std::uint64_t stream) const {
  std::vector<std::uint64_t> out;
  auto at = on_streams_.lower_bound(std::pair(stream, std::uint64_t{0}));
  for (; at != on_streams_.end() && at->first.first == stream; ++at) {
    out.push_back(at->first.second);
  }
  return out;
}

const Watch* Client::watch_on(std::uint64_t stream) const {
  const std::vector<std::uint64_t> all = watches_on(stream);
  return all.empty() ? nullptr : watches_.find(all.front());
}

// Assigns the watch to a stream, without sending its create request yet.
void Client::put_on_stream(std::uint64_t number, Watch& watch, std::uint64_t stream) {
  on_streams_.erase(std::pair(watch.stream, number));
  on_streams_.put(std::pair(stream, number), true);
  watch.stream = stream;
  watch.create_order = 0;
  watch.watch_id = kNoId;
}

void Client::send_watch_call(Effects& effects, const Watch& watch, server::WatchCall call) {
  WatchConnection& connection = connections_.at_or_new(watch.via);
  if (!connection.open) {
    connection.open = true;
    connection.window = watch.window;
    connection.frame = watch.frame;
    ++new_traffic_.connections;
    ++new_traffic_.opened;
  }
  call.window = connection.window;
  call.frame = connection.frame;
  call.needs_leader = watch.needs_leader;
  ++new_traffic_.requests;
  new_traffic_.bytes_sent +=
      server::kFrameHead + server::kMessageHead + rpc::encode(call.request).size();
  effects.send(Packet{server::client_address(no_), server::member_address(watch.via),
                      Channel::Calls, std::move(call)});
}

// Sends the create request. A resuming watch starts at the first revision that it has not seen.
void Client::open_watch(Effects& effects, std::uint64_t number, const std::string& token) {
  Watch& watch = *watches_.edit(number);
  watch.create_order = ++create_count_;
  rpc::WatchCreateRequest request = watch.request;
  if (watch.next_revision != 0) request.start_revision = watch.next_revision;
  send_watch_call(effects, watch,
                  {.stream = watch.stream, .request = std::move(request), .token = token});
}

void Client::begin(Effects& effects, const BeginWatch& command) {
  Watch watch;
  watch.line = command.line;
  watch.name = command.name;
  watch.fixed_via = command.via != 0;
  watch.via = command.via == 0 ? 1 : command.via;
  if (!server::clients_ignore_silence(effects.settings().model())) watch.among = command.among;
  if (!watch.among.empty()) watch.via = watch.among.front();
  watch.request = command.request;
  watch.login = command.login;
  watch.style = command.style;
  if (command.window != 0) watch.window = command.window;
  watch.frame = command.frame;
  watch.needs_leader = command.needs_leader;
  if (const Watch* shared = find_watch(command.shares)) {
    watch.stream = shared->stream;
    watch.via = shared->via;
  }
  add_watch(effects, std::move(watch));
}

std::uint64_t Client::add_watch(Effects& effects, Watch watch) {
  const std::uint64_t number = next_stream_++;
  if (!watch.name.empty() && !named_.contains(watch.name)) named_.put(watch.name, number);
  put_on_stream(number, watch, watch.stream == 0 ? number : watch.stream);
  watches_.put(number, std::move(watch));
  begin_watch(effects, number);
  return number;
}

void Client::begin_watch(Effects& effects, std::uint64_t number) {
  if (!watches_.find(number)->among.empty()) {
    Watch& watch = *watches_.edit(number);
    // A watch that joins a stream stays on that stream's connection.
    const bool is_alone = watches_on(watch.stream).size() == 1;
    if (is_alone && !skip_silent(effects, watch.among, watch.via))
      return set_timer({TimerId::Kind::Watch, number}, effects.now() + kRedial.value());
  }
  if (watches_.find(number)->login.name.empty()) return open_watch(effects, number, {});
  log_in_for_watch(effects, number);
}

// Sends a separate Authenticate call to get the token with which the watch is then opened.
void Client::log_in_for_watch(Effects& effects, std::uint64_t number) {
  const Watch& watch = *watches_.find(number);
  Call call;
  call.line = watch.line;
  call.request = rpc::AuthRequest(rpc::AuthenticateRequest{watch.login.name, {}});
  call.login = watch.login;
  call.watches_on = number;
  call.style.as_etcdctl = watch.style.as_etcdctl && watch.state == Watch::State::Opening;
  call.via = watch.via;
  call.fixed_via = true;
  open_call(effects, std::move(call));
}

// Fails over when the endpoint accepts connections but answers no login, as a partitioned member does.
void Client::move_watch(Effects& effects, std::uint64_t number) {
  Watch& watch = *watches_.edit(number);
  if (watch.state == Watch::State::Leaving) {
    watch.state = Watch::State::Canceled;
    return;
  }
  if (!watch.fixed_via) {
    watch.via = endpoint_after(watch.among, watch.via);
    put_on_stream(number, watch, next_stream_++);
  }
  const TimerId again{TimerId::Kind::Watch, number};
  if (!timers_.contains(again)) set_timer(again, effects.now());
}

// A pending create request cannot be withdrawn, so such a watch is canceled as soon as its ID is known.
void Client::cancel_watch(Effects& effects, std::uint64_t number) {
  Watch& watch = *watches_.edit(number);
  const TimerId again{TimerId::Kind::Watch, number};
  const bool rests = timers_.contains(again) && !watch.awaits_ping;
  set_timer(again, std::nullopt);
  watch.awaits_ping = false;
  take_buffer(watch);  // clientv3 discards it when the watch's context ends
  if (awaits_creation(watch)) {
    watch.state = rests ? Watch::State::Canceled : Watch::State::Leaving;
    if (watch.paused) set_paused(effects, number, false);
  }
  if (watch.state != Watch::State::Open) return;
  watch.canceling = true;
  send_cancel(effects, watch);
}

void Client::drop_stream(Effects& effects, std::uint64_t number) {
  const Watch& known = *watches_.find(number);
  if (known.state == Watch::State::Canceled) return;
  const std::uint64_t stream = known.stream;
  effects.send(Packet{server::client_address(no_), server::member_address(known.via),
                      Channel::Calls, server::CallReset{.number = stream, .is_watch = true}});
  for (const std::uint64_t one : watches_on(stream)) {
    set_timer({TimerId::Kind::Watch, one}, std::nullopt);
    Watch& watch = *watches_.edit(one);
    watch.state = Watch::State::Canceled;
    watch.canceling = true;
    watch.awaits_ping = false;
    watch.unread.clear();
    take_buffer(watch);
  }
  // A login that is still under way would open its watch again.
  std::vector<std::uint64_t> logins;
  for (const auto& [call, is_open] : open_) {
    const Watch* waiting = watches_.find(calls_.find(call)->watches_on);
    if (waiting != nullptr && waiting->stream == stream) logins.push_back(call);
  }
  for (const std::uint64_t call : logins)
    finish(effects, call, {.call = call, .error = fail(Errc::Unavailable).value(), .response = {}});
}

void Client::send_cancel(Effects& effects, const Watch& watch) {
  const rpc::WatchCancelRequest cancel{.watch_id = watch.watch_id};
  send_watch_call(effects, watch, {.stream = watch.stream, .request = cancel, .token = {}});
}

void Client::begin(Effects& effects, const CancelWatch& command) {
  close_poll(effects, command.name);
  const std::uint64_t* number = named_.find(command.name);
  if (command.kills) {
    return number != nullptr ? drop_stream(effects, *number) : kill_program(effects, command.name);
  }
  stop_program(effects, command.name);
  if (number != nullptr) cancel_watch(effects, *number);
}

void Client::begin(Effects& effects, const AskProgress& command) {
  const Watch* watch = find_watch(command.name);
  if (watch == nullptr || watch->state != Watch::State::Open) return;
  send_watch_call(effects, *watch,
                  {.stream = watch->stream, .request = rpc::WatchProgressRequest{}, .token = {}});
}

void Client::begin(Effects& effects, const PauseWatch& command) {
  pause_program(effects, command.name, command.paused);
  const std::uint64_t* number = named_.find(command.name);
  if (number == nullptr) return;
  if (command.app_only) {
    watches_.edit(*number)->app_paused = true;
    return;
  }
  // The buffered responses are older than the unread ones.
  if (!command.paused && watches_.find(*number)->app_paused) resume_app(*watches_.edit(*number));
  if (watches_.find(*number)->paused != command.paused)
    set_paused(effects, *number, command.paused);
}

void Client::set_paused(Effects& effects, std::uint64_t number, bool paused) {
  Watch& watch = *watches_.edit(number);
  watch.paused = paused;
  if (paused) return;
  const Sequence<rpc::WatchResponse> unread = watch.unread;
  watch.unread.clear();
  watch.read_bytes += std::exchange(watch.held_bytes, 0);
  give_credit(effects, watch);
  for (const rpc::WatchResponse& response : unread) read_response(effects, number, response);
}

// Watches on a shared stream are identified by the server's IDs, and a creation response belongs to the oldest
// pending request. A stream-wide response (requested progress, ID -1) goes to the first open watch. Returns 0 if no
// watch matches.
std::uint64_t Client::watch_for(std::uint32_t from, const server::WatchAnswer& answer) const {
  const rpc::WatchResponse& response = answer.response;
  std::uint64_t first_open = 0;
  std::uint64_t first_requested = 0;
  for (const std::uint64_t number : watches_on(answer.stream)) {
    const Watch& watch = *watches_.find(number);
    // A restarted member assigns new IDs.
    if (watch.via != from || watch.state == Watch::State::Canceled) continue;
    if (!response.created && response.watch_id != kNoId && watch.watch_id == response.watch_id) {
      return number;
    }
    if (first_open == 0 && watch.state == Watch::State::Open) first_open = number;
    if (watch.create_order == 0) continue;
    if (first_requested == 0 || watch.create_order < watches_.find(first_requested)->create_order)
      first_requested = number;
  }
  if (response.created) return first_requested;
  return response.watch_id == kNoId ? first_open : 0;
}

void Client::on(Effects& effects, std::uint32_t from, const server::WatchAnswer& answer) {
  if (ends_stream(effects, answer.response)) {
    for (const std::uint64_t number : watches_on(answer.stream)) {
      const Watch& watch = *watches_.find(number);
      if (watch.via != from || watch.state == Watch::State::Canceled) continue;
      if (watch.paused) {
        watches_.edit(number)->unread.push_back(answer.response);
      } else {
        read_response(effects, number, answer.response);
      }
    }
    return;
  }
  if (has_status(answer.response, Errc::NotForLearner))
    return resume_stream(effects, answer.stream);
  const std::uint64_t number = watch_for(from, answer);
  if (number == 0) return on(effects, from, server::DataFrame{answer.stream, answer.bytes});
  Watch& watch = *watches_.edit(number);
  take_bytes(effects, watch, answer.bytes);
  watch.attempts = 1;
  // Record which watch owns the following responses, even if it is not being read.
  if (answer.response.created) {
    watch.create_order = 0;
    watch.watch_id = answer.response.watch_id;
  }
  if (watch.paused) {
    watch.unread.push_back(answer.response);
  } else {
    read_response(effects, number, answer.response);
  }
}

namespace {

// Advances the resume revision past the last event. A watch created without a revision starts at the header's.
void advance_past(const Effects& effects, Watch& watch, const rpc::WatchResponse& response) {
  if (response.canceled) return;
  if (!response.events.empty()) {
    watch.next_revision = response.events.back().kv.mod_revision + 1;
  } else if (response.created) {
    if (watch.next_revision != 0) return;
    const std::int64_t requested = watch.request.start_revision;
    watch.next_revision = requested != 0 ? requested : response.header.revision;
  } else if (resumes_after_progress(effects)) {
    watch.next_revision = std::max(watch.next_revision, response.header.revision + 1);
  } else {
    watch.next_revision = response.header.revision;
  }
}

std::string watch_response_note(const rpc::WatchResponse& response) {
  if (response.created) return "receives its creation";
  return text("receives {} event(s)", response.events.size());
}

}  // namespace

// Handles a response for a watch that was canceled while its create request was pending.
void Client::leave(Effects& effects, Watch& watch, const rpc::WatchResponse& response) {
  if (response.canceled) watch.state = Watch::State::Canceled;
  if (!response.created || response.canceled) return;
  watch.watch_id = response.watch_id;
  send_cancel(effects, watch);
}

void Client::read_response(Effects& effects, std::uint64_t number,
                           const rpc::WatchResponse& response) {
  Watch& watch = *watches_.edit(number);
  if (watch.state == Watch::State::Leaving) return leave(effects, watch, response);
  const bool resumes = response.created && watch.state == Watch::State::Resuming;
  const std::int64_t next_revision =
      watch.next_revision != 0 ? watch.next_revision : watch.request.start_revision;
  if (response.created) {
    watch.state = Watch::State::Open;
    watch.watch_id = response.watch_id;
  }
  advance_past(effects, watch, response);
  if (response.canceled) watch.state = Watch::State::Canceled;
  if (response.compact_revision > 0) {
    new_traffic_.lost += static_cast<std::uint64_t>(response.compact_revision - next_revision);
  }
  new_traffic_.events += response.events.size();
  if (effects.noting()) {
    const std::string what =
        resumes ? text("resumes at n{}", watch.via) : watch_response_note(response);
    effects.note(text("{} {}", watch.name.empty() ? watch.line : watch.name, what));
  }
  // Re-creating a resumed watch is hidden from its reader.
  if (!resumes || response.canceled) hand_to_app(watch, response);
  if (watch.program == 0 || resumes) return;
  PendingInput notice;
  notice.watch = number;
  notice.response = response;
  notify_program(effects, watch.program, notice);
}

// Resumes a lost connection's watches at the next endpoint: at once if it is untried, and otherwise after a delay.
void Client::watches_lost(Effects& effects, std::uint32_t from) {
  std::vector<std::uint64_t> lost;
  for (const auto& [number, watch] : watches_) {
    const bool live = watch.state != Watch::State::Canceled;
    if (live && watch.via == from) lost.push_back(number);
  }
  resume_watches(effects, std::move(lost));
}

// Nothing tells a client that its member was paused or partitioned. gRPC finds out when a ping goes unanswered.
void Client::endpoints_changed(Effects& effects) {
  std::vector<std::uint64_t> changed;
  for (const auto& [number, watch] : watches_) {
    const bool is_connected = watch.state == Watch::State::Open || watch.create_order != 0;
    if (watch.among.empty() || !is_connected || watch.state == Watch::State::Canceled) continue;
    if (effects.endpoints().silent.has(watch.via) != watch.awaits_ping) changed.push_back(number);
  }
  for (const std::uint64_t number : changed) {
    Watch& watch = *watches_.edit(number);
    watch.awaits_ping = !watch.awaits_ping;
    const Nanos limit = effects.now() + kSilenceLimit.value();
    set_timer({TimerId::Kind::Watch, number},
              watch.awaits_ping ? std::optional(limit) : std::nullopt);
  }
}

void Client::close_silent_connection(Effects& effects, std::uint64_t number) {
  const Watch& watch = *watches_.find(number);
  effects.send(Packet{server::client_address(no_), server::member_address(watch.via),
                      Channel::Calls, server::CallReset{.number = watch.stream, .is_watch = true}});
  resume_stream(effects, watch.stream);
}

void Client::resume_stream(Effects& effects, std::uint64_t stream) {
  std::vector<std::uint64_t> lost = watches_on(stream);
  std::erase_if(
      lost, [&](std::uint64_t one) { return watches_.find(one)->state == Watch::State::Canceled; });
  resume_watches(effects, std::move(lost));
}

void Client::resume_watches(Effects& effects, std::vector<std::uint64_t> lost) {
  std::erase_if(lost, [&](std::uint64_t number) { return watches_again(effects, number); });
  // They move to new streams, because requests on the old ones may still be answered.
  OrderedMap<std::uint64_t, std::uint64_t> streams;
  for (const std::uint64_t number : lost) {
    Watch& watch = *watches_.edit(number);
    // Unread events are lost with the connection, and are requested again. Those in the library's buffer stay.
    watch.unread.clear();
    if (std::exchange(watch.awaits_ping, false))
      set_timer({TimerId::Kind::Watch, number}, std::nullopt);
    std::uint64_t& stream = streams.at_or_new(watch.stream);
    if (stream == 0) stream = next_stream_++;
    put_on_stream(number, watch, stream);
    if (watch.state == Watch::State::Leaving || watch.canceling) {
      watch.state = Watch::State::Canceled;
      continue;
    }
    if (watch.state == Watch::State::Open) ++watch.resumed;
    if (watch.state == Watch::State::Open || watch.next_revision != 0) {
      watch.state = Watch::State::Resuming;
    }
    watch.read_bytes = 0, watch.held_bytes = 0;
    try_elsewhere(effects, number);
  }
}

void Client::try_elsewhere(Effects& effects, std::uint64_t number) {
  Watch& watch = *watches_.edit(number);
  const bool waits = watch.fixed_via || watch.attempts >= endpoint_count(watch.among);
  ++watch.attempts;
  if (!watch.fixed_via) watch.via = endpoint_after(watch.among, watch.via);
  /// True if there is an endpoint that has not been tried. This is one of `watch.attempts`.
  if (!waits) {
    begin_watch(effects, number);
  } else {
    set_timer({TimerId::Kind::Watch, number}, effects.now() + kRedial.value());
  }
}

}  // namespace orrery::client
