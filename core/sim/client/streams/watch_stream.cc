#include "sim/client/streams/watch_stream.h"

#include <utility>

#include "sim/client/connections/retry.h"
#include "sim/client/open_calls.h"
#include "sim/client/simple/simple_client.h"
#include "sim/client/streams/flow_control.h"
#include "sim/client/streams/watch_responses.h"

namespace orrery::client {
namespace {

void send_watch_call(ClientContext& context, const Watch& watch, server::WatchCall call) {
  call.needs_leader = watch.needs_leader;
  describe_window(context, watch, call);
  if (context.is_running(watch.process))
    on_message_written(context, context.conn_of(watch.process), watch.via);
  context.send(watch.via, std::move(call));
}

// ---- The waits. Each returns the phase in which the watch then is.

StreamPhase await_member(ClientContext& context, const Watch& watch, std::uint64_t number) {
  ClientConn& conn = context.conn_of(watch.process);
  context.set_timer({TimerId::Kind::Watch, number},
                    next_chance(context, conn, route_of(watch, number)));
  return StreamPhase::AwaitConnection;
}

// A stream keeps the token that it was opened with, so clientv3 fetches a fresh one for each.
StreamPhase log_in_for_watch(ClientContext& context, const Watch& watch, std::uint64_t number,
                             const std::optional<Setback>& setback) {
  if (setback) {
    context.record({.kind = ClientDecision::Kind::LoggedInAgain,
                    .about = route_of(watch, number).about,
                    .reason = *setback});
  }
  Call call = new_login(watch.line, watch.login);
  call.login_for_watch = number;
  call.process = watch.process;
  call.via = watch.via;
  call.options = {.timeout = context.settings().calls.client_timeout};
  // etcdctl's first login is part of making its client. The later ones are clientv3's own.
  call.auth.is_first = watch.style.as_etcdctl && watch.state == Watch::State::Opening;
  call.style.as_etcdctl = call.auth.is_first;
  open_call(context, std::move(call));
  return StreamPhase::AwaitLogin;
}

StreamPhase reopen_later(ClientContext& context, const Watch& watch, std::uint64_t number) {
  constexpr Nanos kReopenPause = millis(100);
  context.record({.kind = ClientDecision::Kind::Waits,
                  .about = route_of(watch, number).about,
                  .reason = *watch.setback,
                  .wait = kReopenPause});
  context.set_timer({TimerId::Kind::Watch, number}, context.now() + kReopenPause.value());
  return StreamPhase::BackOff;
}

// ---- The way to a member

// Without a user, this chooses a member and sends the create request. With one, it logs in instead, and
// take_watch_token sends the request. A first login chooses its own member, and later ones use this choice.
StreamPhase open_watch_stream(ClientContext& context, Watch& watch, std::uint64_t number) {
  const bool has_user = !watch.login.name.empty();
  const std::optional<Setback> setback = watch.setback;
  // The first login has a deadline, so it waits for a connection by itself.
  if (has_user && !setback) return log_in_for_watch(context, watch, number, setback);
  ClientConn& conn = context.conn_of(watch.process);
  const auto member = choose_member(context, conn, route_of(watch, number), watch.setback);
  /// Go on only if the client has a connection to open the stream on.
  if (!member.has_value()) return await_member(context, watch, number);
  watch.via = *member;
  if (has_user) return log_in_for_watch(context, watch, number, setback);
  send_create(context, number, {});
  return StreamPhase::Open;
}

void take_watch_token(ClientContext& context, const Call& login) {
  Watch& watch = context.watch(login.login_for_watch);
  if (watch.state == Watch::State::Leaving) {
    watch.state = Watch::State::Canceled;
    return;
  }
  watch.via = login.via;
  send_create(context, login.login_for_watch, login.auth.token);
  watch.phase = StreamPhase::Open;
}

// etcdctl exits if its first login fails. Later ones are clientv3's, which keeps trying while members are unavailable.
void take_failed_watch_login(ClientContext& context, Call& login, const Error& error) {
  Watch& watch = context.watch(login.login_for_watch);
  const bool is_final = login.auth.is_first || !is_unavailable(error);
  login.auth.is_pending = false;
  login.auth.has_failed = is_final;
  if (is_final || watch.state == Watch::State::Leaving) {
    watch.state = Watch::State::Canceled;
    return;
  }
  watch.setback = failure_of(login, error);
  watch.via = endpoint_after(context.conn_of(watch.process), login.via);
  watch.phase = reopen_later(context, watch, login.login_for_watch);
}

// A watch without a process gets one of its own.
void start_watch(ClientContext& context, std::uint64_t number) {
  if (context.is_simple()) return simple::open_watch(context, number);
  Watch& watch = context.watch(number);
  watch.hashes_all = context.hashes_all();
  if (!context.is_running(watch.process)) {
    ClientConn conn = conn_for(context, watch.fixed_via ? watch.via : 0, watch.endpoints);
    // etcdctl's watches both require a leader and send pings, so we assume that the one comes with the other.
    if (watch.needs_leader) conn.pings = true;
    watch.process = start_process(context, std::move(conn));
  }
  context.process(watch.process).watches.push_back(number);
  open_watch(context, number);
}

// ---- Ending

bool awaits_creation(const Watch& watch) {
  if (watch.state == Watch::State::Leaving) return watch.watch_id == kNoWatchId;
  return watch.state == Watch::State::Opening || watch.state == Watch::State::Resuming;
}

// Stops the watch's timer. Returns true if the watch is between two streams, so that no member knows of it.
bool stop_waiting(ClientContext& context, std::uint64_t number) {
  if (context.is_simple()) return simple::stop_waiting(context, number);
  context.set_timer({TimerId::Kind::Watch, number}, std::nullopt);
  const Watch& watch = context.watch(number);
  context.touch(watch.process);
  return watch.phase == StreamPhase::AwaitConnection || watch.phase == StreamPhase::BackOff;
}

}  // namespace

// ---- Opening

void begin_watch(ClientContext& context, const BeginWatch& command) {
  Watch watch;
  watch.line = command.line;
  watch.name = command.name;
  watch.request = command.request;
  watch.login = command.login;
  watch.style = command.style;
  watch.needs_leader = command.needs_leader;
  if (context.has_correction(Correction::StreamsKnowTheirEndpoints))
    watch.endpoints = command.endpoints;
  watch.fixed_via = command.via != 0;
  watch.via = command.via == 0 ? 1 : command.via;
  if (!watch.endpoints.empty()) watch.via = watch.endpoints.front();
  if (command.window != 0) watch.window = command.window;
  watch.frame = command.frame;
  watch.small_buffers = command.small_buffers;
  if (const std::uint64_t* first = context.client.named_watches.find(command.shares)) {
    const Watch& other = *context.client.watches.find(*first);
    watch.stream = other.stream;
    watch.via = other.via;
    watch.process = other.process;
    watch.small_buffers = other.small_buffers;
  }
  add_watch(context, std::move(watch));
}

std::uint64_t add_watch(ClientContext& context, Watch watch) {
  ClientState& client = context.client;
  const std::uint64_t number = client.next_stream++;
  if (!watch.name.empty() && !client.named_watches.contains(watch.name))
    client.named_watches.put(watch.name, number);
  const std::uint64_t stream = watch.stream == 0 ? number : watch.stream;
  client.watches.put(number, std::move(watch));
  put_on_stream(context, number, stream);
  start_watch(context, number);
  return number;
}

void open_watch(ClientContext& context, std::uint64_t number) {
  Watch& watch = context.watch(number);
  watch.phase = open_watch_stream(context, watch, number);
}

void on_watch_login(ClientContext& context, std::uint64_t call, CallResult result) {
  if (result.answer.error) {
    take_failed_watch_login(context, context.call(call), *result.answer.error);
  } else {
    take_watch_token(context, context.call(call));
  }
  end_call(context, call, std::move(result.answer));
}

// A resuming watch starts at the first revision that it has not seen.
void send_create(ClientContext& context, std::uint64_t number, const std::string& token) {
  Watch& watch = context.watch(number);
  watch.create_order = ++context.client.create_count;
  rpc::WatchCreateRequest request = watch.request;
  if (watch.next_revision != 0) request.start_revision = watch.next_revision;
  send_watch_call(context, watch,
                  {.stream = watch.stream, .request = std::move(request), .token = token});
}

void ask_for_progress(ClientContext& context, const AskProgress& command) {
  const std::uint64_t* number = context.client.named_watches.find(command.name);
  if (number == nullptr) return;
  const Watch& watch = *context.client.watches.find(*number);
  if (watch.state != Watch::State::Open) return;
  send_watch_call(context, watch,
                  {.stream = watch.stream, .request = rpc::WatchProgressRequest{}, .token = {}});
}

// ---- Resuming

void resume_watches(ClientContext& context, const std::vector<std::uint64_t>& lost,
                    const Setback& setback) {
  OrderedMap<std::uint64_t, std::uint64_t> new_streams;
  for (const std::uint64_t number : lost) {
    Watch& watch = context.watch(number);
    const ClientConn& conn = context.conn_of(watch.process);
    if (!move_to_new_stream(context, number, new_streams)) continue;
    watch.setback = setback;
    watch.via = endpoint_after(conn, watch.via);
    // A broken connection has its own backoff. A member that has refused the stream would do so again at once.
    const bool has_tried_all = watch.attempts++ >= conn.endpoints.size();
    /// True if every endpoint has refused the stream.
    if (setback.error && has_tried_all) {
      watch.phase = reopen_later(context, watch, number);
    } else {
      watch.phase = open_watch_stream(context, watch, number);
    }
  }
}

// The stream's number must be new, because requests on the old one may still be answered.
bool move_to_new_stream(ClientContext& context, std::uint64_t number,
                        OrderedMap<std::uint64_t, std::uint64_t>& new_streams) {
  Watch& watch = context.watch(number);
  // Unread events are lost with the connection, and are requested again. Those in the library's buffer stay.
  watch.unread.clear();
  std::uint64_t& stream = new_streams.at_or_new(watch.stream);
  if (stream == 0) stream = context.client.next_stream++;
  put_on_stream(context, number, stream);
  if (watch.state == Watch::State::Leaving || watch.canceling) {
    watch.state = Watch::State::Canceled;
    return false;
  }
  if (watch.state == Watch::State::Open) ++watch.resumed;
  if (watch.state == Watch::State::Open || watch.next_revision != 0)
    watch.state = Watch::State::Resuming;
  watch.read_bytes = 0;
  watch.held_bytes = 0;
  return true;
}

// ---- Ending

// A pending create request cannot be withdrawn, so such a watch is canceled as soon as its ID is known.
void cancel_watch(ClientContext& context, std::uint64_t number) {
  const bool is_between_streams = stop_waiting(context, number);
  Watch& watch = context.watch(number);
  take_buffer(watch);  // clientv3 discards it when the watch's context ends
  if (awaits_creation(watch)) {
    watch.state = is_between_streams ? Watch::State::Canceled : Watch::State::Leaving;
    if (watch.paused) set_paused(context, number, false);
  }
  if (watch.state != Watch::State::Open) return;
  watch.canceling = true;
  send_cancel(context, watch);
}

void send_cancel(ClientContext& context, const Watch& watch) {
  const rpc::WatchCancelRequest cancel{.watch_id = watch.watch_id};
  send_watch_call(context, watch, {.stream = watch.stream, .request = cancel, .token = {}});
}

void drop_stream(ClientContext& context, std::uint64_t number) {
  const ClientState& client = context.client;
  const Watch& known = *client.watches.find(number);
  if (known.state == Watch::State::Canceled) return;
  const std::uint64_t stream = known.stream;
  context.send(known.via, server::CallReset{.number = stream, .is_watch = true});
  for (const std::uint64_t one : watches_on(client, stream)) {
    stop_waiting(context, one);
    Watch& watch = context.watch(one);
    watch.state = Watch::State::Canceled;
    watch.canceling = true;
    watch.unread.clear();
    take_buffer(watch);
  }
  // A login that is still under way would open its watch again.
  std::vector<std::uint64_t> logins;
  for (const auto& [call, is_open] : client.open_calls) {
    const Watch* waiting = client.watches.find(client.calls.find(call)->login_for_watch);
    if (waiting != nullptr && waiting->stream == stream) logins.push_back(call);
  }
  for (const std::uint64_t call : logins) abandon_call(context, call);
}

void reset_streams(ClientContext& context, const std::vector<std::uint64_t>& watches) {
  OrderedMap<std::uint64_t, bool> streams;
  for (const std::uint64_t number : watches) {
    const Watch& watch = *context.client.watches.find(number);
    if (streams.put(watch.stream, true))
      context.send(watch.via, server::CallReset{.number = watch.stream, .is_watch = true});
  }
}

// ---- Streams

Route route_of(const Watch& watch, std::uint64_t number) {
  return {.first = watch.via, .about = {.watch = number, .program = watch.program}};
}

std::vector<std::uint64_t> watches_on(const ClientState& client, std::uint64_t stream) {
  std::vector<std::uint64_t> out;
  auto at = client.on_streams.lower_bound(std::pair(stream, std::uint64_t{0}));
  for (; at != client.on_streams.end() && at->first.first == stream; ++at) {
    out.push_back(at->first.second);
  }
  return out;
}

std::vector<std::uint64_t> live_watches(const ClientState& client, std::uint32_t member,
                                        std::uint64_t stream) {
  std::vector<std::uint64_t> out = watches_on(client, stream);
  std::erase_if(out, [&](std::uint64_t number) {
    const Watch& watch = *client.watches.find(number);
    return watch.via != member || watch.state == Watch::State::Canceled;
  });
  return out;
}

void put_on_stream(ClientContext& context, std::uint64_t number, std::uint64_t stream) {
  Watch& watch = context.watch(number);
  context.client.on_streams.erase(std::pair(watch.stream, number));
  context.client.on_streams.put(std::pair(stream, number), true);
  watch.stream = stream;
  watch.create_order = 0;
  watch.watch_id = kNoWatchId;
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

}  // namespace orrery::client
