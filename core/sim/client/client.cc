#include "sim/client/client.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/overloaded.h"
#include "sim/client/connections/connection.h"
#include "sim/client/connections/unary_call.h"
#include "sim/client/context.h"
#include "sim/client/etcdctl/command.h"
#include "sim/client/programs/program_api.h"
#include "sim/client/simple/simple_client.h"
#include "sim/client/streams/keep_alive.h"
#include "sim/client/streams/watch_responses.h"
#include "sim/client/streams/watch_stream.h"
#include "sim/client/v2_watch.h"

namespace orrery::client {
namespace {

std::vector<std::uint64_t> running_processes(const ClientState& client) {
  std::vector<std::uint64_t> out;
  for (const auto& [number, process] : client.processes) out.push_back(number);
  return out;
}

// A connection takes everything with it that it carried. Each layer recovers in its own way.
void connection_lost(ClientContext& context, std::uint64_t number, const Setback& setback) {
  const auto was_on_it = [&](const auto& user) {
    return user.progress == SendState::Sent && user.via == setback.member;
  };
  // These are chosen first, because a recovery can start new calls and watches.
  std::vector<std::uint64_t> calls = context.process(number).calls;
  std::erase_if(calls, [&](std::uint64_t no) { return !was_on_it(context.call(no)); });
  std::vector<std::uint64_t> watches = context.process(number).watches;
  std::erase_if(watches, [&](std::uint64_t no) { return !was_on_it(context.watch(no)); });

  keep_alive_connection_lost(context, number, setback);
  for (const std::uint64_t call : calls) {
    if (context.client.open_calls.contains(call)) attempt_failed(context, call, setback);
  }
  std::erase_if(
      watches, [&](std::uint64_t no) { return context.watch(no).state == Watch::State::Canceled; });
  resume_watches(context, watches, setback);
  schedule_program(context, context.process(number).program);
}

void ping_timed_out(ClientContext& context, std::uint64_t number) {
  for (const Setback& silence : close_silent_connections(context, number)) {
    const std::uint32_t member = silence.member;
    // The member learns of it when it reads again, and then drops its watchers.
    OrderedMap<std::uint64_t, bool> streams;
    for (const std::uint64_t no : context.process(number).watches) {
      const Watch& watch = context.watch(no);
      if (watch.progress == SendState::Sent && watch.via == member &&
          streams.put(watch.stream, true))
        context.send(member, server::CallReset{.number = watch.stream, .is_watch = true});
    }
    connection_lost(context, number, silence);
  }
}

// Whatever waits for a connection may have one now, or a different time to try again.
void look_at_endpoints(ClientContext& context, std::uint64_t number) {
  Process& process = context.process(number);
  update_connections(context, process);
  for (const std::uint64_t no : process.calls) {
    Call& call = context.call(no);
    // From now on, a request that was sent ahead of the handshake may take effect.
    const MemberReach reach = context.network.of(call.via);
    if (reach == MemberReach::Serving || reach == MemberReach::Mute) call.is_connecting = false;
    if (call.progress == SendState::AwaitsConnection)
      context.set_timer({TimerId::Kind::Call, no}, next_chance(context, route_of(call, no)));
  }
  for (const std::uint64_t no : process.watches) {
    const Watch& watch = *context.client.watches.find(no);
    if (watch.progress == SendState::AwaitsConnection)
      context.set_timer({TimerId::Kind::Watch, no}, next_chance(context, route_of(watch, no)));
  }
  keep_alive_endpoints_changed(context, number);
  schedule_program(context, process.program);
}

void look_at_all_endpoints(ClientContext& context) {
  for (const std::uint64_t number : running_processes(context.client))
    look_at_endpoints(context, number);
}

// The network has one channel between a client and a member, so a reset reaches all of the client's processes.
void on_connection_reset(ClientContext& context, std::uint32_t from,
                         const server::ConnectionReset& /*reset*/) {
  close_watch_connection(context, from);
  for (const std::uint64_t number : running_processes(context.client)) {
    connection_lost(context, number, record_reset(context, context.process(number), from));
    look_at_endpoints(context, number);
  }
  poll_connection_lost(context, from);
}

void fire_timer(ClientContext& context, TimerId timer) {
  switch (timer.kind) {
    case TimerId::Kind::Call: return send_call(context, timer.no);
    case TimerId::Kind::Watch: return open_watch(context, timer.no);
    case TimerId::Kind::Program: return notify_program(context, timer.no, PendingInput{});
    case TimerId::Kind::Ping: return ping_timed_out(context, timer.no);
  }
}

bool has_processes(const ClientState& client) {
  return !client.processes.empty();
}

// clientv3's loops run late after a pause, and need nothing else.
void ignore_resumption(const ClientContext& /*context*/, Program& /*program*/) {}

constexpr Library kClientV3{.on_call_answer = on_call_answer,
                            .on_reset = on_connection_reset,
                            .on_deadline = deadline_passed,
                            .on_timer = fire_timer,
                            .endpoints_changed = look_at_all_endpoints,
                            .follows_endpoints = has_processes,
                            .open_call = open_call,
                            .send_call = send_call,
                            .start_watch = start_watch,
                            .stop_waiting = stop_waiting,
                            .refused_by_learner = refused_by_learner,
                            .start_process = start_program_process,
                            .next_endpoint = next_endpoint,
                            .ask = open_program_call,
                            .keep_alive = keep_program_lease,
                            .stop_keep_alive = release_program_lease,
                            .on_input = on_input,
                            .schedule_program = set_program_timer,
                            .program_resumed = ignore_resumption};

constexpr Library kSimpleClient{.on_call_answer = simple::on_call_answer,
                                .on_reset = simple::on_reset,
                                .on_deadline = simple::time_out,
                                .on_timer = simple::wake,
                                .endpoints_changed = simple::endpoints_changed,
                                .follows_endpoints = simple::follows_endpoints,
                                .open_call = simple::open_call,
                                .send_call = simple::send_call,
                                .start_watch = simple::open_watch,
                                .stop_waiting = simple::stop_waiting,
                                .refused_by_learner = simple::refused_by_learner,
                                .start_process = simple::start_no_process,
                                .next_endpoint = simple::next_endpoint,
                                .ask = simple::ask,
                                .keep_alive = simple::keep_alive,
                                .stop_keep_alive = simple::stop_keep_alive,
                                .on_input = simple::on_input,
                                .schedule_program = simple::schedule_program,
                                .program_resumed = simple::spare_session};

// A process exits when nothing uses it any more.
void end_step(ClientContext& context) {
  ClientState& client = context.client;
  for (const std::uint64_t number : std::exchange(context.touched, {})) {
    Process* process = client.processes.edit(number);
    if (process == nullptr) continue;
    std::erase_if(process->watches, [&](std::uint64_t no) {
      return client.watches.find(no)->state == Watch::State::Canceled;
    });
    const bool runs_program =
        process->program != 0 && !client.programs.find(process->program)->over;
    if (runs_program || !process->calls.empty() || !process->watches.empty()) {
      schedule_pings(context, number);
    } else {
      client.processes.erase(number);
      context.set_timer({TimerId::Kind::Ping, number}, std::nullopt);
    }
  }
}

}  // namespace

const Library& library_of(ClientKind kind) {
  return kind == ClientKind::Simple ? kSimpleClient : kClientV3;
}

// ---- The steps

void Client::submit(server::Effects& effects, const ClientCommand& command,
                    const Reachability& network) {
  ClientContext context{state_, effects, network};
  visit([&](const auto& held) { begin(context, held); }, command);
  end_step(context);
}

void Client::receive(server::Effects& effects, const server::Packet& packet,
                     const Reachability& network) {
  ExternalClients& external = state_.external_clients;
  if (!external.empty() && external.receive(effects, packet, state_.pending_work.responses)) return;
  ClientContext context{state_, effects, network};
  const std::uint32_t from = packet.from.no;
  if (const auto* answer = get_if<server::CallAnswer>(&packet.payload)) {
    context.library.on_call_answer(context, from, *answer);
  } else if (const auto* chunk = get_if<server::SnapshotChunk>(&packet.payload)) {
    Call* call = state_.calls.edit(chunk->call);
    if (call != nullptr) call->chunks.push_back(chunk->response.blob);
  } else if (const auto* event = get_if<server::WatchAnswer>(&packet.payload)) {
    on(context, from, *event);
  } else if (const auto* frame = get_if<server::DataFrame>(&packet.payload)) {
    on(context, from, *frame);
  } else if (const auto* old = get_if<v2watch::V2WatchResponse>(&packet.payload)) {
    on(context, from, *old);
  } else if (const auto* reset = get_if<server::ConnectionReset>(&packet.payload)) {
    context.library.on_reset(context, from, *reset);
  }
  end_step(context);
}

void Client::time_out(server::Effects& effects, std::uint64_t call, const Reachability& network) {
  ClientContext context{state_, effects, network};
  context.library.on_deadline(context, call);
  end_step(context);
}

void Client::wake(server::Effects& effects, TimerId timer, const Reachability& network) {
  ClientContext context{state_, effects, network};
  context.set_timer(timer, std::nullopt);
  context.library.on_timer(context, timer);
  end_step(context);
}

void Client::endpoints_changed(server::Effects& effects, const Reachability& network) {
  ClientContext context{state_, effects, network};
  context.library.endpoints_changed(context);
  end_step(context);
}

bool Client::follows_endpoints() const {
  return library_of(state_.kind).follows_endpoints(state_);
}

// ---- Commands that concern several layers

void Client::begin(ClientContext& context, const CancelWatch& command) {
  close_poll(context, command.name);
  const std::uint64_t* watch = context.client.named_watches.find(command.name);
  if (command.kills)
    return watch != nullptr ? drop_stream(context, *watch) : kill_program(context, command.name);
  stop_program(context, command.name);
  if (watch != nullptr) cancel_watch(context, *watch);
}

void Client::begin(ClientContext& context, const PauseWatch& command) {
  pause_program(context, command.name, command.paused);
  const std::uint64_t* watch = context.client.named_watches.find(command.name);
  if (watch != nullptr) pause_watch(context, *watch, command);
}

void Client::begin(ClientContext& context, const ExternalClientCommand& command) {
  context.client.external_clients.submit(context.effects, context.client.no, command);
}

// ---- Lookups

std::optional<Nanos> Client::promising_dial(const Call& call, Nanos now) const {
  const Process* process = state_.processes.find(call.process);
  if (process == nullptr) return std::nullopt;
  std::optional<Nanos> first;
  for (const Connection& one : process->connections) {
    if (one.state != Connection::State::Backoff || one.reach == MemberReach::Refusing) continue;
    if (one.dials_at >= now) first = std::min(first.value_or(one.dials_at), one.dials_at);
  }
  return first;
}

const Watch* Client::find_watch(std::string_view name) const {
  const std::uint64_t* number = state_.named_watches.find(name);
  return number == nullptr ? nullptr : state_.watches.find(*number);
}

const Watch* Client::watch_on(std::uint64_t stream) const {
  const std::vector<std::uint64_t> all = watches_on(state_, stream);
  return all.empty() ? nullptr : state_.watches.find(all.front());
}

const Poll* Client::find_poll(std::string_view name) const {
  for (const auto& [number, poll] : state_.polls) {
    if (poll.name == name) return &poll;
  }
  return nullptr;
}

const Program* Client::find_program(std::string_view name) const {
  for (const auto& [number, program] : state_.programs) {
    if (program.name == name) return &program;
  }
  return nullptr;
}

bool Client::has(std::string_view name) const {
  return find_watch(name) != nullptr || find_poll(name) != nullptr || find_program(name) != nullptr;
}

std::string line_of(const ClientCommand& command) {
  return visit(Overloaded{[](const ExternalClientCommand& external_client) {
                            return to_text(external_client);
                          },
                          [](const auto& held) { return held.line; }},
               command);
}

const std::string* new_watch_name(const ClientCommand& command) {
  if (const auto* watch = get_if<BeginWatch>(&command)) return &watch->name;
  if (const auto* poll = get_if<BeginPoll>(&command)) return &poll->name;
  if (const auto* program = get_if<BeginProgram>(&command)) return &program->name;
  return nullptr;
}

}  // namespace orrery::client

template class orrery::CopyOnWrite<orrery::client::Client>;
