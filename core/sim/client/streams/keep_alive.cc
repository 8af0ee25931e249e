// The steps of the three loops, and then the events that run them.
#include "sim/client/streams/keep_alive.h"

#include <algorithm>
#include <utility>

#include "sim/client/open_calls.h"

namespace orrery::client {
namespace {

// The first tick at or after `moment`, of a loop that began at `start`.
Nanos next_tick(Nanos start, Nanos tick, Nanos moment) {
  const std::int64_t ticks = (moment - start + tick.value() - 1) / tick.value();
  return start + ticks * tick.value();
}

// Null if the holder renews no lease.
KeepAliveStream* stream_of(ClientContext& context, const LeaseHolder& holder) {
  std::optional<KeepAliveStream>& stream = context.process(holder.process).keep_alive;
  return stream ? &*stream : nullptr;
}

Route keep_alive_route(const LeaseHolder& holder, const KeepAliveStream& stream) {
  return {.first = stream.via, .about = {.program = holder.program, .lease = stream.lease}};
}

// ---- The sending loop

// Makes the call a part of the stream, and starts it.
void send_on_stream(ClientContext& context, const LeaseHolder& holder, KeepAliveStream& stream,
                    Call call) {
  call.line = holder.line;
  call.login = holder.login;
  call.auth.token = holder.token;
  call.style = holder.style;
  call.program = holder.program;
  call.process = holder.process;
  call.is_keep_alive = true;
  call.via = stream.via;
  stream.call = open_call(context, std::move(call));
  stream.sends_at.reset();
}

// A renewal stays with the stream's member, and has no deadline. If it fails, it is the stream that tries again.
void send_renewal(ClientContext& context, const LeaseHolder& holder, KeepAliveStream& stream,
                  bool logs_in) {
  Call call;
  call.request = rpc::LeaseRequest(rpc::LeaseKeepAliveRequest{stream.lease});
  call.options = {.only_at = stream.via, .retries = false};
  call.fixed_via = true;
  call.auth.is_pending = logs_in;
  send_on_stream(context, holder, stream, std::move(call));
}

// ---- The receiving loop

// The member drops the pending renewal when it learns that the stream has ended.
LeaseNews drop_renewal(ClientContext& context, KeepAliveStream& stream) {
  const std::uint64_t call = std::exchange(stream.call, 0);
  if (!context.client.open_calls.contains(call)) return {};
  if (context.network.of(stream.via) != MemberReach::Refusing)
    context.send(stream.via, server::CallReset{.number = call, .is_watch = false});
  abandon_call(context, call);
  return {.dropped_call = call};
}

LeaseNews stream_ended(ClientContext& context, const LeaseHolder& holder, KeepAliveStream& stream,
                       const Setback& setback) {
  const LeaseNews news = drop_renewal(context, stream);
  stream.phase = StreamPhase::BackOff;
  stream.setback = setback;
  stream.via = endpoint_after(context.conn_of(holder.process), stream.via);
  stream.ends_at.reset();
  stream.sends_at = context.now();
  // After a refused dial, the stream was never open, and gRPC just chooses again.
  if (setback.kind == Setback::Kind::Refused) return news;
  stream.sends_at = context.now() + kSendTick.value();
  context.record({.kind = ClientDecision::Kind::Waits,
                  .about = keep_alive_route(holder, stream).about,
                  .reason = setback,
                  .wait = kSendTick});
  return news;
}

bool lacks_leader(const ClientContext& context, std::uint32_t member) {
  return context.network.of(member) == MemberReach::Serving &&
         context.effects.endpoints().leaderless.has(member);
}

LeaseNews open_stream(ClientContext& context, const LeaseHolder& holder, KeepAliveStream& stream) {
  ClientConn& conn = context.conn_of(holder.process);
  const Route route = keep_alive_route(holder, stream);
  const std::optional<Setback> setback = stream.setback;
  const std::optional<std::uint32_t> chosen = choose_member(context, conn, route, stream.setback);
  /// Go on only if the client has a connection to open the stream on.
  if (!chosen.has_value()) {
    stream.phase = StreamPhase::AwaitConnection;
    stream.sends_at = next_chance(context, conn, route);
    return {};
  }
  const std::uint32_t member = *chosen;
  stream.via = member;
  /// Go on only if member `member` has a leader, which a keep-alive stream requires.
  if (lacks_leader(context, member))
    return stream_ended(context, holder, stream, {Setback::Kind::NoLeader, member});
  stream.phase = StreamPhase::Open;
  stream.opened_at = context.now();
  // Like a watch's, a new stream gets a fresh token.
  const bool logs_in = setback && !holder.login.name.empty();
  if (logs_in) {
    context.record(
        {.kind = ClientDecision::Kind::LoggedInAgain, .about = route.about, .reason = *setback});
  }
  send_renewal(context, holder, stream, logs_in);
  return {};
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

std::uint32_t last_member(const KeepAliveStream& stream) {
  return stream.setback ? stream.setback->member : stream.via;
}

LeaseNews give_up(ClientContext& context, const LeaseHolder& holder, const KeepAliveStream& stream,
                  const Setback& reason) {
  context.record({.kind = ClientDecision::Kind::GaveUpLease,
                  .about = keep_alive_route(holder, stream).about,
                  .reason = reason});
  LeaseNews news = stop_keep_alive(context, holder);
  news.is_given_up = true;
  return news;
}

// ---- Starting all three

void begin_loops(ClientContext& context, const LeaseHolder& holder, KeepAliveStream& stream) {
  stream.began_at = context.now();
  stream.gives_up_at = context.now() + first_renewal_timeout(holder.has_dial_timeout).value();
  open_stream(context, holder, stream);
}

// The grant counts as the first renewal, so the stream is open at the member that has answered it.
void begin_after_grant(const ClientContext& context, KeepAliveStream& stream, const Call& grant) {
  stream.via = grant.via;
  stream.phase = StreamPhase::Open;
  stream.began_at = stream.opened_at = context.now();
  const auto& response = get<rpc::LeaseResponse>(grant.answer->response);
  lease_renewed(context, stream, get<rpc::LeaseGrantResponse>(response).ttl);
}

void log_in_first(ClientContext& context, const LeaseHolder& holder, KeepAliveStream& stream) {
  stream.phase = StreamPhase::AwaitLogin;
  Call login = new_login(holder.line, holder.login);
  login.options = {.timeout = context.settings().calls.client_timeout};
  login.auth.is_first = holder.has_dial_timeout;
  send_on_stream(context, holder, stream, std::move(login));
}

}  // namespace

void start_keep_alive(ClientContext& context, const LeaseHolder& holder, LeaseId lease,
                      const Call* grant) {
  Process& process = context.process(holder.process);
  KeepAliveStream& stream = process.keep_alive.emplace(KeepAliveStream{.lease = lease});
  if (grant != nullptr) return begin_after_grant(context, stream, *grant);
  stream.via = next_turn(context, process.conn);
  if (!holder.login.name.empty() && holder.token.empty())
    return log_in_first(context, holder, stream);
  begin_loops(context, holder, stream);
}

LeaseNews stop_keep_alive(ClientContext& context, const LeaseHolder& holder) {
  std::optional<KeepAliveStream> stream =
      std::exchange(context.process(holder.process).keep_alive, std::nullopt);
  return stream ? drop_renewal(context, *stream) : LeaseNews{};
}

// ---- The events

std::optional<Nanos> keep_alive_due(const Process& process) {
  if (!process.keep_alive) return std::nullopt;
  const KeepAliveStream& stream = *process.keep_alive;
  std::optional<Nanos> first;
  for (const std::optional<Nanos>& due : {stream.sends_at, stream.gives_up_at, stream.ends_at}) {
    if (due) first = std::min(first.value_or(*due), *due);
  }
  return first;
}

LeaseNews on_keep_alive_timer(ClientContext& context, const LeaseHolder& holder) {
  KeepAliveStream* stream = stream_of(context, holder);
  if (stream == nullptr) return {};
  const auto has_come = [&](const std::optional<Nanos>& due) {
    return due && *due <= context.now();
  };
  /// True if no renewal has been answered for a whole TTL.
  if (has_come(stream->gives_up_at))
    return give_up(context, holder, *stream, {Setback::Kind::NoResponse, last_member(*stream)});
  if (has_come(stream->ends_at))
    return stream_ended(context, holder, *stream, {Setback::Kind::NoLeader, stream->via});
  if (!has_come(stream->sends_at)) return {};
  if (stream->phase != StreamPhase::Open) return open_stream(context, holder, *stream);
  send_renewal(context, holder, *stream, /*logs_in=*/false);
  return {};
}

LeaseNews on_keep_alive_response(ClientContext& context, const LeaseHolder& holder,
                                 const Call& call) {
  KeepAliveStream* stream = stream_of(context, holder);
  if (stream == nullptr || stream->call != call.number()) return {};
  stream->call = 0;
  const server::CallAnswer& answer = *call.answer;
  if (stream->phase == StreamPhase::AwaitLogin) {
    stream->via = call.via;
    if (answer.error) stream->setback = failure_of(call, *answer.error);
    begin_loops(context, holder, *stream);
    return {};
  }
  if (answer.error) return stream_ended(context, holder, *stream, failure_of(call, *answer.error));
  const auto& renewal = get<rpc::LeaseKeepAliveResponse>(get<rpc::LeaseResponse>(answer.response));
  /// Go on only if the lease still exists.
  if (renewal.ttl <= 0)
    return give_up(context, holder, *stream, {Setback::Kind::LeaseNotFound, call.via});
  lease_renewed(context, *stream, renewal.ttl);
  return {.is_renewed = true};
}

LeaseNews keep_alive_connection_lost(ClientContext& context, const LeaseHolder& holder,
                                     const Setback& setback) {
  KeepAliveStream* stream = stream_of(context, holder);
  if (stream == nullptr || stream->phase != StreamPhase::Open || stream->via != setback.member)
    return {};
  return stream_ended(context, holder, *stream, setback);
}

void keep_alive_endpoints_changed(ClientContext& context, const LeaseHolder& holder) {
  KeepAliveStream* stream = stream_of(context, holder);
  if (stream == nullptr) return;
  if (stream->phase == StreamPhase::AwaitConnection) {
    stream->sends_at =
        next_chance(context, context.conn_of(holder.process), keep_alive_route(holder, *stream));
  }
  // A member checks once per election timeout, and ends the stream at its third miss: 2.5 timeouts on average.
  if (stream->phase != StreamPhase::Open || !lacks_leader(context, stream->via)) {
    stream->ends_at.reset();
  } else if (!stream->ends_at) {
    stream->ends_at = context.now() + context.settings().raft.election_timeout().value() * 5 / 2;
  }
}

}  // namespace orrery::client
