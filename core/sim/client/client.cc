// The client's event loop. Each step brings one event: a user's command, a packet, a timer, or news of the members.
// This file takes it to the layer that waits for it, and takes what that layer returns to the layer above. It is the
// only one that knows them all.
#include "sim/client/client.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/overloaded.h"
#include "sim/client/context.h"
#include "sim/client/etcdctl/command.h"
#include "sim/client/open_calls.h"
#include "sim/client/programs/programs.h"
#include "sim/client/simple/simple_client.h"
#include "sim/client/streams/flow_control.h"
#include "sim/client/streams/watch_responses.h"
#include "sim/client/streams/watch_stream.h"

namespace orrery::client {
namespace {

// ---- Calls

// Brings the call an event. If the call returns, its caller goes on with the result.
void resume_caller(ClientContext& context, std::uint64_t number, const CallEvent& event) {
  std::optional<CallResult> result = advance_call(context, number, event);
  if (!result) return;
  const Call& call = context.call(number);
  if (call.program != 0) return on_program_result(context, number, std::move(*result));
  if (call.login_for_watch != 0) return on_watch_login(context, number, std::move(*result));
  on_command_result(context, number, std::move(*result));
}

// An answer can come after the deadline, or belong to an attempt on a connection that has been closed since.
void on_call_answer(ClientContext& context, std::uint32_t from, const server::CallAnswer& answer) {
  if (context.is_simple()) return simple::on_call_answer(context, from, answer);
  const Call* call = context.client.calls.find(answer.call);
  if (call == nullptr || call->returned || !awaits(*call, from, answer)) return;
  resume_caller(context, answer.call, answer);
}

void on_snapshot_chunk(ClientContext& context, const server::SnapshotChunk& chunk) {
  Call* call = context.client.calls.edit(chunk.call);
  if (call != nullptr) call->chunks.push_back(chunk.response.blob);
}

void on_deadline(ClientContext& context, std::uint64_t number) {
  if (context.is_simple()) return simple::time_out(context, number);
  resume_caller(context, number, DeadlinePassed{error_at_deadline(context, context.call(number))});
}

// ---- Watches

// The streams of these watches have ended. They resume on new ones, unless their programs start over instead.
void streams_ended(ClientContext& context, std::vector<std::uint64_t> watches,
                   const Setback& setback) {
  std::erase_if(watches, [&](std::uint64_t number) { return starts_over(context, number); });
  resume_watches(context, watches, setback);
}

void on_watch_answer(ClientContext& context, std::uint32_t from,
                     const server::WatchAnswer& answer) {
  if (const std::optional<Setback> refusal = take_stream_refusal(context, from, answer)) {
    if (context.is_simple()) return simple::resume_stream(context, answer.stream);
    return streams_ended(context, live_watches(context.client, from, answer.stream), *refusal);
  }
  const std::optional<std::uint64_t> watch = receive_watch_answer(context, from, answer);
  if (watch) notify_of_watch(context, *watch, answer.response);
}

// ---- Connections

// A copy, because what is done for one process can start another.
std::vector<std::uint64_t> running_processes(const ClientState& client) {
  std::vector<std::uint64_t> out;
  for (const auto& [number, process] : client.processes) out.push_back(number);
  return out;
}

std::vector<std::uint64_t> calls_at(const ClientState& client, const Process& process,
                                    std::uint32_t member) {
  std::vector<std::uint64_t> out = process.calls;
  std::erase_if(out, [&](std::uint64_t number) {
    const Call& call = *client.calls.find(number);
    return call.phase != UnaryCall::Phase::AwaitAnswer || call.via != member;
  });
  return out;
}

std::vector<std::uint64_t> watches_at(const ClientState& client, const Process& process,
                                      std::uint32_t member) {
  std::vector<std::uint64_t> out = process.watches;
  std::erase_if(out, [&](std::uint64_t number) {
    const Watch& watch = *client.watches.find(number);
    return watch.phase != StreamPhase::Open || watch.via != member;
  });
  return out;
}

// A connection takes everything with it that it carried. Each layer recovers in its own way.
void connection_lost(ClientContext& context, std::uint64_t process, const Setback& setback) {
  const ClientState& client = context.client;
  const std::uint64_t program = context.process(process).program;
  // These are chosen first, because a recovery can start new calls and watches, and end others.
  const auto calls = calls_at(client, context.process(process), setback.member);
  auto watches = watches_at(client, context.process(process), setback.member);

  if (program != 0) program_connection_lost(context, program, setback);
  for (const std::uint64_t call : calls) {
    if (client.open_calls.contains(call)) resume_caller(context, call, setback);
  }
  std::erase_if(
      watches, [&](std::uint64_t no) { return context.watch(no).state == Watch::State::Canceled; });
  streams_ended(context, std::move(watches), setback);
  if (program != 0) schedule_program(context, program);
}

// Whatever waits for a connection may have one now, or a different time to try again.
void look_at_endpoints(ClientContext& context, std::uint64_t number) {
  Process& process = context.process(number);
  update_connections(context, process.conn);
  for (const std::uint64_t no : process.calls) {
    Call& call = context.call(no);
    // From now on, a request that was sent ahead of the handshake may take effect.
    const MemberReach reach = context.network.of(call.via);
    if (reach == MemberReach::Serving || reach == MemberReach::Mute) call.is_connecting = false;
    if (call.phase == UnaryCall::Phase::AwaitConnection) {
      context.set_timer({TimerId::Kind::Call, no},
                        next_chance(context, process.conn, route_of(call)));
    }
  }
  for (const std::uint64_t no : process.watches) {
    const Watch& watch = *context.client.watches.find(no);
    if (watch.phase == StreamPhase::AwaitConnection) {
      context.set_timer({TimerId::Kind::Watch, no},
                        next_chance(context, process.conn, route_of(watch, no)));
    }
  }
  if (process.program != 0) program_endpoints_changed(context, process.program);
}

// The network has one channel between a client and a member, so a reset reaches all of the client's processes.
void on_connection_reset(ClientContext& context, std::uint32_t from,
                         const server::ConnectionReset& reset) {
  if (context.is_simple()) return simple::on_reset(context, from, reset);
  close_watch_connection(context, from);
  for (const std::uint64_t process : running_processes(context.client)) {
    connection_lost(context, process, on_reset_by_member(context, context.conn_of(process), from));
    look_at_endpoints(context, process);
  }
  poll_connection_lost(context, from);
}

// A closed connection retransmits nothing, so the requests that the network has dropped never arrive.
void discard_unsent(ClientContext& context, const Process& process, std::uint32_t member) {
  if (!context.has_correction(Correction::ClientsAwaitAcknowledgments)) return;
  if (!loses_packets(
          std::ranges::find(process.conn.connections, member, &Connection::member)->reach))
    return;
  for (const std::uint64_t call : process.calls)
    context.client.pending_work.unsent.emplace_back(member, call);
}

void record_closing(ClientContext& context, const Process& process, const Setback& silence) {
  context.record({.kind = ClientDecision::Kind::ClosedConnection,
                  .about = {.call = process.calls.empty() ? 0 : process.calls.front(),
                            .watch = process.watches.empty() ? 0 : process.watches.front(),
                            .program = process.program},
                  .reason = silence});
}

// The process gives up the connections on which it has heard nothing for too long.
void on_ping_timeout(ClientContext& context, std::uint64_t process) {
  const std::vector<Setback> closed = close_silent_connections(context, context.conn_of(process));
  for (const Setback& silence : closed) {
    discard_unsent(context, context.process(process), silence.member);
    record_closing(context, context.process(process), silence);
  }
  for (const Setback& silence : closed) {
    reset_streams(context, watches_at(context.client, context.process(process), silence.member));
    connection_lost(context, process, silence);
  }
}

// ---- The user's commands about a watch, a poll or a program, which are known by name

void cancel_by_name(ClientContext& context, const CancelWatch& command) {
  close_poll(context, command.name);
  const std::uint64_t* watch = context.client.named_watches.find(command.name);
  if (command.kills)
    return watch != nullptr ? drop_stream(context, *watch) : kill_program(context, command.name);
  stop_program(context, command.name);
  if (watch != nullptr) cancel_watch(context, *watch);
}

void pause_by_name(ClientContext& context, const PauseWatch& command) {
  pause_program(context, command.name, command.paused);
  const std::uint64_t* watch = context.client.named_watches.find(command.name);
  if (watch != nullptr) pause_watch(context, *watch, command);
}

// ---- Timers

void fire_timer(ClientContext& context, TimerId timer) {
  if (context.is_simple()) return simple::wake(context, timer);
  switch (timer.kind) {
    case TimerId::Kind::Call: return resume_caller(context, timer.no, TimerFired{});
    case TimerId::Kind::Watch: return open_watch(context, timer.no);
    case TimerId::Kind::Program: return wake_program(context, timer.no);
    case TimerId::Kind::Ping: return on_ping_timeout(context, timer.no);
  }
}

}  // namespace

// ---- The steps

Client::Client(std::uint32_t no, std::uint32_t members, ClientKind kind) {
  state_.no = no;
  state_.members = members;
  state_.kind = kind;
}

void Client::submit(server::Effects& effects, const ClientCommand& command,
                    const Reachability& network) {
  ClientContext context(state_, effects, network);
  visit(Overloaded{[&](const BeginCall& call) { begin_command(context, call); },
                   [&](const BeginWatch& watch) { begin_watch(context, watch); },
                   [&](const BeginProgram& program) { begin_program(context, program); },
                   [&](const BeginPoll& poll) { begin_poll(context, poll); },
                   [&](const AskProgress& ask) { ask_for_progress(context, ask); },
                   [&](const CancelWatch& cancel) { cancel_by_name(context, cancel); },
                   [&](const PauseWatch& pause) { pause_by_name(context, pause); },
                   [&](const ExternalClientCommand& external) {
                     state_.external_clients.submit(effects, state_.no, external);
                   }},
        command);
  settle_processes(context);
}

void Client::receive(server::Effects& effects, const server::Packet& packet,
                     const Reachability& network) {
  ExternalClients& external = state_.external_clients;
  if (!external.empty() && external.receive(effects, packet, state_.pending_work.responses)) return;
  ClientContext context(state_, effects, network);
  const std::uint32_t from = packet.from.no;
  if (const auto* answer = get_if<server::CallAnswer>(&packet.payload)) {
    on_call_answer(context, from, *answer);
  } else if (const auto* event = get_if<server::WatchAnswer>(&packet.payload)) {
    on_watch_answer(context, from, *event);
  } else if (const auto* reset = get_if<server::ConnectionReset>(&packet.payload)) {
    on_connection_reset(context, from, *reset);
  } else if (const auto* frame = get_if<server::DataFrame>(&packet.payload)) {
    on_data_frame(context, from, *frame);
  } else if (const auto* chunk = get_if<server::SnapshotChunk>(&packet.payload)) {
    on_snapshot_chunk(context, *chunk);
  } else if (const auto* polled = get_if<v2watch::V2WatchResponse>(&packet.payload)) {
    on_poll_answer(context, from, *polled);
  }
  settle_processes(context);
}

void Client::time_out(server::Effects& effects, std::uint64_t call, const Reachability& network) {
  ClientContext context(state_, effects, network);
  on_deadline(context, call);
  settle_processes(context);
}

void Client::wake(server::Effects& effects, TimerId timer, const Reachability& network) {
  ClientContext context(state_, effects, network);
  context.set_timer(timer, std::nullopt);
  fire_timer(context, timer);
  settle_processes(context);
}

void Client::endpoints_changed(server::Effects& effects, const Reachability& network) {
  ClientContext context(state_, effects, network);
  if (context.is_simple()) return simple::endpoints_changed(context);
  for (const std::uint64_t process : running_processes(state_)) look_at_endpoints(context, process);
  settle_processes(context);
}

bool Client::follows_endpoints() const {
  if (state_.kind == ClientKind::Simple) return simple::follows_endpoints(state_);
  return !state_.processes.empty();
}

PendingClientWork Client::take_pending_work() {
  PendingClientWork out = std::exchange(state_.pending_work, {});
  out.timers = std::exchange(state_.moved_timers, {});
  out.extended = std::exchange(state_.moved_deadlines, {});
  return out;
}

}  // namespace orrery::client

template class orrery::CopyOnWrite<orrery::client::Client>;
