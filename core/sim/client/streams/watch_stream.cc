#include "sim/client/streams/watch_stream.h"

#include <utility>

#include "proto/codec.h"
#include "server/watches/http2.h"
#include "sim/client/client.h"
#include "sim/client/connections/retry.h"
#include "sim/client/connections/unary_call.h"
#include "sim/client/programs/program_api.h"
#include "sim/client/streams/watch_responses.h"

namespace orrery::client {
namespace {

void send_watch_call(ClientContext& context, const Watch& watch, server::WatchCall call) {
  WatchCost& traffic = context.client.new_traffic;
  WatchConnection& connection = context.client.watch_connections.at_or_new(watch.via);
  if (!connection.open) {
    connection.open = true;
    connection.window = watch.window;
    connection.frame = watch.frame;
    ++traffic.connections;
    ++traffic.opened;
  }
  call.window = connection.window;
  call.frame = connection.frame;
  call.needs_leader = watch.needs_leader;
  call.small_buffers = watch.small_buffers;
  ++traffic.requests;
  traffic.bytes_sent +=
      server::kFrameHead + server::kMessageHead + rpc::encode(call.request).size();
  record_write(context, watch.process, watch.via);
  context.send(watch.via, std::move(call));
}

// A stream keeps the token that it was opened with, so clientv3 fetches a fresh one for each.
void log_in_for_watch(ClientContext& context, std::uint64_t number,
                      const std::optional<Setback>& setback) {
  Watch& watch = context.watch(number);
  watch.progress = SendState::LogsIn;
  if (setback) {
    context.decide({.kind = ClientDecision::Kind::LoggedInAgain,
                    .about = route_of(watch, number).about,
                    .reason = *setback});
  }
  Call call = new_login(watch.line, watch.login);
  call.login_for_watch = number;
  call.process = watch.process;
  call.via = watch.via;
  call.style.as_etcdctl = watch.style.as_etcdctl && watch.state == Watch::State::Opening;
  call.auth.is_first = call.style.as_etcdctl;
  open_call(context, std::move(call));
}

void reopen_later(ClientContext& context, std::uint64_t number) {
  constexpr Nanos kReopenPause = millis(100);
  Watch& watch = context.watch(number);
  watch.progress = SendState::BacksOff;
  context.decide({.kind = ClientDecision::Kind::Waits,
                  .about = route_of(watch, number).about,
                  .reason = *watch.setback,
                  .wait = kReopenPause});
  context.set_timer({TimerId::Kind::Watch, number}, context.now() + kReopenPause.value());
}

bool awaits_creation(const Watch& watch) {
  if (watch.state == Watch::State::Leaving) return watch.watch_id == kNoWatchId;
  return watch.state == Watch::State::Opening || watch.state == Watch::State::Resuming;
}

}  // namespace

// ---- Opening

void Client::begin(ClientContext& context, const BeginWatch& command) {
  Watch watch;
  watch.line = command.line;
  watch.name = command.name;
  watch.fixed_via = command.via != 0;
  watch.via = command.via == 0 ? 1 : command.via;
  if (!server::clients_ignore_silence(context.settings().model()))
    watch.endpoints = command.endpoints;
  if (!watch.endpoints.empty()) watch.via = watch.endpoints.front();
  watch.request = command.request;
  watch.login = command.login;
  watch.style = command.style;
  if (command.window != 0) watch.window = command.window;
  watch.frame = command.frame;
  watch.needs_leader = command.needs_leader;
  watch.small_buffers = command.small_buffers;
  if (const std::uint64_t* first = context.client.named_watches.find(command.shares)) {
    const Watch& shared = *context.client.watches.find(*first);
    watch.stream = shared.stream;
    watch.via = shared.via;
    watch.process = shared.process;
    watch.small_buffers = shared.small_buffers;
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
  context.library.start_watch(context, number);
  return number;
}

void start_watch(ClientContext& context, std::uint64_t number) {
  Watch& watch = context.watch(number);
  watch.hashes_all = context.hashes_all();
  if (!context.client.processes.contains(watch.process)) {
    Process process = process_for(context, watch.fixed_via ? watch.via : 0, watch.endpoints);
    // etcdctl's watches both require a leader and send pings, so we assume that the one comes with the other.
    if (watch.needs_leader) process.pings = true;
    watch.process = start_process(context, std::move(process));
  }
  context.process(watch.process).watches.push_back(number);
  open_watch(context, number);
}

void open_watch(ClientContext& context, std::uint64_t number) {
  Watch& watch = context.watch(number);
  const bool has_user = !watch.login.name.empty();
  const std::optional<Setback> setback = watch.setback;
  // The first login has a deadline, so it waits for a connection by itself.
  if (has_user && !setback) return log_in_for_watch(context, number, setback);
  const Route route = route_of(watch, number);
  const std::uint32_t member = choose_member(context, route, watch.setback);
  /// Go on only if the client has a connection to open the stream on.
  if (member == 0) {
    watch.progress = SendState::AwaitsConnection;
    return context.set_timer({TimerId::Kind::Watch, number}, next_chance(context, route));
  }
  watch.via = member;
  if (has_user) return log_in_for_watch(context, number, setback);
  send_create(context, number, {});
}

void watch_logged_in(ClientContext& context, const Call& login) {
  Watch& watch = context.watch(login.login_for_watch);
  if (watch.state == Watch::State::Leaving) {
    watch.state = Watch::State::Canceled;
    return;
  }
  watch.via = login.via;
  send_create(context, login.login_for_watch, login.auth.token);
}

// A resuming watch starts at the first revision that it has not seen.
void send_create(ClientContext& context, std::uint64_t number, const std::string& token) {
  Watch& watch = context.watch(number);
  watch.progress = SendState::Sent;
  watch.create_order = ++context.client.create_count;
  rpc::WatchCreateRequest request = watch.request;
  if (watch.next_revision != 0) request.start_revision = watch.next_revision;
  send_watch_call(context, watch,
                  {.stream = watch.stream, .request = std::move(request), .token = token});
}

// ---- Resuming

void resume_watches(ClientContext& context, std::vector<std::uint64_t> lost,
                    const Setback& setback) {
  std::erase_if(lost, [&](std::uint64_t number) { return starts_over(context, number); });
  OrderedMap<std::uint64_t, std::uint64_t> new_streams;
  for (const std::uint64_t number : lost) {
    Watch& watch = context.watch(number);
    const Process& process = context.process(watch.process);
    if (!move_to_new_stream(context, number, new_streams)) continue;
    watch.setback = setback;
    watch.via = endpoint_after(process, watch.via);
    // A broken connection has its own backoff. A member that has refused the stream would do so again at once.
    const bool has_tried_all = watch.attempts++ >= process.endpoints.size();
    /// True if every endpoint has refused the stream.
    if (setback.error && has_tried_all) {
      reopen_later(context, number);
    } else {
      open_watch(context, number);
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

// etcdctl exits if its first login fails. Later ones are clientv3's, which keeps trying while members are unavailable.
bool retry_watch_login(ClientContext& context, const Call& login, const Error& error) {
  Watch& watch = context.watch(login.login_for_watch);
  const bool is_final = login.auth.is_first || !is_unavailable(error);
  if (is_final || watch.state == Watch::State::Leaving) {
    watch.state = Watch::State::Canceled;
    return !is_final;
  }
  watch.setback = failure_of(login, error);
  watch.via = endpoint_after(context.process(watch.process), login.via);
  reopen_later(context, login.login_for_watch);
  return true;
}

// ---- Ending

bool stop_waiting(ClientContext& context, std::uint64_t number) {
  context.set_timer({TimerId::Kind::Watch, number}, std::nullopt);
  const Watch& watch = context.watch(number);
  context.touch(watch.process);
  return watch.progress == SendState::AwaitsConnection || watch.progress == SendState::BacksOff;
}

// A pending create request cannot be withdrawn, so such a watch is canceled as soon as its ID is known.
void cancel_watch(ClientContext& context, std::uint64_t number) {
  const bool is_between_streams = context.library.stop_waiting(context, number);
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
    context.library.stop_waiting(context, one);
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
  for (const std::uint64_t call : logins) abandon(context, call);
}

// ---- Streams

void Client::begin(ClientContext& context, const AskProgress& command) {
  const std::uint64_t* number = context.client.named_watches.find(command.name);
  if (number == nullptr) return;
  const Watch& watch = *context.client.watches.find(*number);
  if (watch.state != Watch::State::Open) return;
  send_watch_call(context, watch,
                  {.stream = watch.stream, .request = rpc::WatchProgressRequest{}, .token = {}});
}

Route route_of(const Watch& watch, std::uint64_t number) {
  return {.process = watch.process,
          .first = watch.via,
          .about = {.watch = number, .program = watch.program}};
}

std::vector<std::uint64_t> watches_on(const ClientState& client, std::uint64_t stream) {
  std::vector<std::uint64_t> out;
  auto at = client.on_streams.lower_bound(std::pair(stream, std::uint64_t{0}));
  for (; at != client.on_streams.end() && at->first.first == stream; ++at) {
    out.push_back(at->first.second);
  }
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

}  // namespace orrery::client
