// The simple client's way of opening and resuming watches.
#include <utility>

#include "sim/client/programs/programs.h"
#include "sim/client/simple/simple_client.h"
#include "sim/client/streams/watch_stream.h"

namespace orrery::client::simple {
namespace {

// Sends a separate Authenticate call to get the token with which the watch is then opened.
void log_in_for_watch(ClientContext& context, std::uint64_t number) {
  const Watch& watch = *context.client.watches.find(number);
  Call call;
  call.line = watch.line;
  call.request = rpc::AuthRequest(rpc::AuthenticateRequest{watch.login.name, {}});
  call.login = watch.login;
  call.login_for_watch = number;
  call.style.as_etcdctl = watch.style.as_etcdctl && watch.state == Watch::State::Opening;
  call.via = watch.via;
  call.fixed_via = true;
  simple::open_call(context, std::move(call));
}

void try_elsewhere(ClientContext& context, std::uint64_t number) {
  Watch& watch = context.watch(number);
  const bool waits = watch.fixed_via || watch.attempts >= endpoint_count(context, watch.endpoints);
  ++watch.attempts;
  if (!watch.fixed_via) watch.via = following(context, watch.endpoints, watch.via);
  if (!waits) {
    simple::open_watch(context, number);
  } else {
    context.set_timer({TimerId::Kind::Watch, number}, context.now() + kRedial.value());
  }
}

void resume_all(ClientContext& context, const std::vector<std::uint64_t>& lost) {
  std::vector<std::uint64_t> resuming = lost;
  std::erase_if(resuming, [&](std::uint64_t number) { return starts_over(context, number); });
  OrderedMap<std::uint64_t, std::uint64_t> streams;
  for (const std::uint64_t number : resuming) {
    if (std::exchange(context.watch(number).awaits_ping, false))
      context.set_timer({TimerId::Kind::Watch, number}, std::nullopt);
    if (move_to_new_stream(context, number, streams)) try_elsewhere(context, number);
  }
}

}  // namespace

void open_watch(ClientContext& context, std::uint64_t number) {
  if (!context.client.watches.find(number)->endpoints.empty()) {
    Watch& watch = context.watch(number);
    // A watch that joins a stream stays on that stream's connection.
    const bool is_alone = watches_on(context.client, watch.stream).size() == 1;
    if (is_alone && !skip_silent(context, watch.endpoints, watch.via))
      return context.set_timer({TimerId::Kind::Watch, number}, context.now() + kRedial.value());
  }
  if (context.client.watches.find(number)->login.name.empty())
    return send_create(context, number, {});
  log_in_for_watch(context, number);
}

// Fails over when the endpoint accepts connections but answers no login, as a partitioned member does.
void move_watch(ClientContext& context, std::uint64_t number) {
  Watch& watch = context.watch(number);
  if (watch.state == Watch::State::Leaving) {
    watch.state = Watch::State::Canceled;
    return;
  }
  if (!watch.fixed_via) {
    watch.via = following(context, watch.endpoints, watch.via);
    put_on_stream(context, number, context.client.next_stream++);
  }
  const TimerId again{TimerId::Kind::Watch, number};
  if (!context.client.timers.contains(again)) context.set_timer(again, context.now());
}

bool stop_waiting(ClientContext& context, std::uint64_t number) {
  const TimerId again{TimerId::Kind::Watch, number};
  const bool has_timer = context.client.timers.contains(again);
  context.set_timer(again, std::nullopt);
  return !std::exchange(context.watch(number).awaits_ping, false) && has_timer;
}

// Resumes a lost connection's watches at the next endpoint: at once if it is untried, and otherwise after a delay.
void watches_lost(ClientContext& context, std::uint32_t from) {
  std::vector<std::uint64_t> lost;
  for (const auto& [number, watch] : context.client.watches) {
    const bool live = watch.state != Watch::State::Canceled;
    if (live && watch.via == from) lost.push_back(number);
  }
  resume_all(context, lost);
}

void resume_stream(ClientContext& context, std::uint64_t stream) {
  std::vector<std::uint64_t> lost = watches_on(context.client, stream);
  std::erase_if(lost, [&](std::uint64_t one) {
    return context.client.watches.find(one)->state == Watch::State::Canceled;
  });
  resume_all(context, lost);
}

void close_silent_connection(ClientContext& context, std::uint64_t number) {
  const Watch& watch = *context.client.watches.find(number);
  context.send(watch.via, server::CallReset{.number = watch.stream, .is_watch = true});
  resume_stream(context, watch.stream);
}

// Nothing tells a client that its member was paused or partitioned. gRPC finds out when a ping goes unanswered.
void endpoints_changed(ClientContext& context) {
  std::vector<std::uint64_t> changed;
  for (const auto& [number, watch] : context.client.watches) {
    const bool is_connected = watch.state == Watch::State::Open || watch.create_order != 0;
    if (watch.endpoints.empty() || !is_connected || watch.state == Watch::State::Canceled) continue;
    if (context.effects.endpoints().silent.has(watch.via) != watch.awaits_ping)
      changed.push_back(number);
  }
  for (const std::uint64_t number : changed) {
    Watch& watch = context.watch(number);
    watch.awaits_ping = !watch.awaits_ping;
    const Nanos limit = context.now() + kSilenceLimit.value();
    context.set_timer({TimerId::Kind::Watch, number},
                      watch.awaits_ping ? std::optional(limit) : std::nullopt);
  }
}

bool follows_endpoints(const ClientState& client) {
  for (const auto& [number, watch] : client.watches) {
    if (!watch.endpoints.empty()) return true;
  }
  return false;
}

}  // namespace orrery::client::simple
