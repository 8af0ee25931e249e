#include "sim/client/streams/keep_alive.h"

#include <algorithm>
#include <utility>

#include "sim/client/connections/connection.h"
#include "sim/client/connections/unary_call.h"

namespace orrery::client {
namespace {

// The first tick at or after `moment`, of a loop that began at `start`.
Nanos next_tick(Nanos start, Nanos tick, Nanos moment) {
  const std::int64_t ticks = (moment - start + tick.value() - 1) / tick.value();
  return start + ticks * tick.value();
}

KeepAliveStream& stream_of(ClientContext& context, std::uint64_t process) {
  return *context.process(process).keep_alive;
}

Route keep_alive_route(ClientContext& context, std::uint64_t process) {
  const Process& own = context.process(process);
  return {.process = process,
          .first = own.keep_alive->via,
          .about = {.program = own.program, .lease = own.keep_alive->lease}};
}

// ---- The sending loop

// Makes the call a part of the stream, and starts it.
void send_on_stream(ClientContext& context, std::uint64_t process, Call call) {
  const Program& program = context.program(context.process(process).program);
  call.line = program.line;
  call.login = program.login;
  call.auth.token = program.token;
  call.style = program.style;
  call.program = context.process(process).program;
  call.process = process;
  call.via = stream_of(context, process).via;
  call.is_keep_alive = true;
  const std::uint64_t number = open_call(context, std::move(call));
  KeepAliveStream& stream = stream_of(context, process);
  stream.call = number;
  stream.sends_at.reset();
}

void send_renewal(ClientContext& context, std::uint64_t process, bool logs_in) {
  Call call;
  call.request = rpc::LeaseRequest(rpc::LeaseKeepAliveRequest{stream_of(context, process).lease});
  call.fixed_via = true;
  call.plan.waits_forever = true;
  call.auth.is_pending = logs_in;
  send_on_stream(context, process, std::move(call));
}

// ---- The receiving loop

// The member drops the pending renewal when it learns that the stream has ended.
void drop_renewal(ClientContext& context, KeepAliveStream& stream) {
  const std::uint64_t call = std::exchange(stream.call, 0);
  if (!context.client.open_calls.contains(call)) return;
  if (context.network.of(stream.via) != MemberReach::Refusing)
    context.send(stream.via, server::CallReset{.number = call, .is_watch = false});
  abandon(context, call);
}

void stream_ended(ClientContext& context, std::uint64_t process, const Setback& setback) {
  KeepAliveStream& stream = stream_of(context, process);
  drop_renewal(context, stream);
  stream.progress = SendState::BacksOff;
  stream.setback = setback;
  stream.via = endpoint_after(context.process(process), stream.via);
  stream.ends_at.reset();
  stream.sends_at = context.now();
  // After a refused dial, the stream was never open, and gRPC just chooses again.
  if (setback.kind == Setback::Kind::Refused) return;
  stream.sends_at = context.now() + kSendTick.value();
  context.decide({.kind = ClientDecision::Kind::Waits,
                  .about = keep_alive_route(context, process).about,
                  .reason = setback,
                  .wait = kSendTick});
}

void open_stream(ClientContext& context, std::uint64_t process) {
  KeepAliveStream& stream = stream_of(context, process);
  const Route route = keep_alive_route(context, process);
  const std::optional<Setback> setback = stream.setback;
  const std::uint32_t member = choose_member(context, route, stream.setback);
  /// Go on only if the client has a connection to open the stream on.
  if (member == 0) {
    stream.progress = SendState::AwaitsConnection;
    stream.sends_at = next_chance(context, route);
    return;
  }
  stream.via = member;
  /// Go on only if member `member` has a leader, which a keep-alive stream requires.
  if (context.network.of(member) == MemberReach::Serving &&
      context.effects.endpoints().leaderless.has(member))
    return stream_ended(context, process, {Setback::Kind::NoLeader, member});
  stream.progress = SendState::Sent;
  stream.opened_at = context.now();
  // Like a watch's, a new stream gets a fresh token.
  const bool logs_in = setback && !context.program(route.about.program).login.name.empty();
  if (logs_in) {
    context.decide(
        {.kind = ClientDecision::Kind::LoggedInAgain, .about = route.about, .reason = *setback});
  }
  send_renewal(context, process, logs_in);
}

void lease_renewed(const ClientContext& context, KeepAliveStream& stream, std::int64_t ttl) {
  // clientv3's loop sleeps between its ticks, so they run a little late. A renewal that falls due just after one of our
  // exact ticks is therefore still sent at that tick.
  constexpr Nanos kDrift = millis(10);
  const Nanos third = context.now() + seconds(ttl).value() / 3;
  stream.sends_at = next_tick(stream.opened_at, kSendTick, third - kDrift.value());
  stream.gives_up_at =
      next_tick(stream.began_at, kDeadlineTick, context.now() + seconds(ttl).value());
}

// ---- The deadline loop

void begin_loops(ClientContext& context, std::uint64_t process) {
  const Program& program = context.program(context.process(process).program);
  KeepAliveStream& stream = stream_of(context, process);
  stream.began_at = context.now();
  stream.gives_up_at = context.now() + first_renewal_timeout(program.has_dial_timeout()).value();
  open_stream(context, process);
}

std::uint32_t last_member(const KeepAliveStream& stream) {
  return stream.setback ? stream.setback->member : stream.via;
}

LeaseEvent give_up(ClientContext& context, std::uint64_t process, const Setback& reason) {
  context.decide({.kind = ClientDecision::Kind::GaveUpLease,
                  .about = keep_alive_route(context, process).about,
                  .reason = reason});
  stop_keep_alive(context, process);
  return LeaseEvent::GivenUp;
}

}  // namespace

void start_keep_alive(ClientContext& context, std::uint64_t process, LeaseId lease,
                      const Call* grant) {
  Process& own = context.process(process);
  own.keep_alive = KeepAliveStream{.lease = lease};
  KeepAliveStream& stream = *own.keep_alive;
  if (grant != nullptr) {
    stream.via = grant->via;
    stream.progress = SendState::Sent;
    stream.began_at = stream.opened_at = context.now();
    const auto& response = get<rpc::LeaseResponse>(grant->answer->response);
    return lease_renewed(context, stream, get<rpc::LeaseGrantResponse>(response).ttl);
  }
  stream.via = next_turn(context, own);
  const Program& program = context.program(own.program);
  if (program.login.name.empty() || !program.token.empty()) return begin_loops(context, process);
  stream.progress = SendState::LogsIn;
  Call login = new_login(program.line, program.login);
  login.auth.is_first = program.has_dial_timeout();
  send_on_stream(context, process, std::move(login));
}

void stop_keep_alive(ClientContext& context, std::uint64_t process) {
  std::optional<KeepAliveStream> stream =
      std::exchange(context.process(process).keep_alive, std::nullopt);
  if (stream) drop_renewal(context, *stream);
}

std::optional<Nanos> keep_alive_due(const Process& process) {
  if (!process.keep_alive) return std::nullopt;
  const KeepAliveStream& stream = *process.keep_alive;
  std::optional<Nanos> first;
  for (const std::optional<Nanos>& due : {stream.sends_at, stream.gives_up_at, stream.ends_at}) {
    if (due) first = std::min(first.value_or(*due), *due);
  }
  return first;
}

LeaseEvent on_keep_alive_timer(ClientContext& context, std::uint64_t process) {
  if (!context.process(process).keep_alive) return LeaseEvent::None;
  const KeepAliveStream& stream = stream_of(context, process);
  const auto has_come = [&](const std::optional<Nanos>& due) {
    return due && *due <= context.now();
  };
  /// True if no renewal has been answered for a whole TTL.
  if (has_come(stream.gives_up_at))
    return give_up(context, process, {Setback::Kind::NoResponse, last_member(stream)});
  if (has_come(stream.ends_at)) {
    stream_ended(context, process, {Setback::Kind::NoLeader, stream.via});
  } else if (has_come(stream.sends_at) && stream.progress == SendState::Sent) {
    send_renewal(context, process, /*logs_in=*/false);
  } else if (has_come(stream.sends_at)) {
    open_stream(context, process);
  }
  return LeaseEvent::None;
}

LeaseEvent on_keep_alive_response(ClientContext& context, std::uint64_t process,
                                  std::uint64_t call) {
  std::optional<KeepAliveStream>& stream = context.process(process).keep_alive;
  if (!stream || stream->call != call) return LeaseEvent::None;
  stream->call = 0;
  const Call& ended = *context.client.calls.find(call);
  const server::CallAnswer& answer = *ended.answer;
  if (stream->progress == SendState::LogsIn) {
    stream->via = ended.via;
    if (answer.error) stream->setback = failure_of(ended, *answer.error);
    begin_loops(context, process);
    return LeaseEvent::None;
  }
  if (answer.error) {
    stream_ended(context, process, failure_of(ended, *answer.error));
    return LeaseEvent::None;
  }
  const auto& renewal = get<rpc::LeaseKeepAliveResponse>(get<rpc::LeaseResponse>(answer.response));
  /// Go on only if the lease still exists.
  if (renewal.ttl <= 0) return give_up(context, process, {Setback::Kind::LeaseNotFound, ended.via});
  lease_renewed(context, *stream, renewal.ttl);
  return LeaseEvent::Renewed;
}

void keep_alive_connection_lost(ClientContext& context, std::uint64_t process,
                                const Setback& setback) {
  const std::optional<KeepAliveStream>& stream = context.process(process).keep_alive;
  if (stream && stream->progress == SendState::Sent && stream->via == setback.member)
    stream_ended(context, process, setback);
}

void keep_alive_endpoints_changed(ClientContext& context, std::uint64_t process) {
  std::optional<KeepAliveStream>& stream = context.process(process).keep_alive;
  if (!stream) return;
  if (stream->progress == SendState::AwaitsConnection)
    stream->sends_at = next_chance(context, keep_alive_route(context, process));
  // A member checks once per election timeout, and ends the stream at its third miss: 2.5 timeouts on average.
  const bool is_leaderless = stream->progress == SendState::Sent &&
                             context.network.of(stream->via) == MemberReach::Serving &&
                             context.effects.endpoints().leaderless.has(stream->via);
  if (!is_leaderless) {
    stream->ends_at.reset();
  } else if (!stream->ends_at) {
    stream->ends_at = context.now() + context.settings().raft.election_timeout().value() * 5 / 2;
  }
}

}  // namespace orrery::client
