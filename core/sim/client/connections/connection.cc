#include "sim/client/connections/connection.h"

#include <algorithm>
#include <utility>

#include "base/containers/counting.h"

namespace orrery::client {
namespace {

using ConnectionState = Connection::State;

// ---- Dialing

void back_off(Connection& connection, Nanos refused_at) {
  connection.backoff = next_backoff(connection.backoff);
  connection.state = ConnectionState::Backoff;
  connection.dials_at = refused_at + connection.backoff.value();
}

// A real handshake needs both directions. If only the member's replies are cut, we let it complete all the same, so
// that a user can watch a request take effect while its response is lost. A process with other endpoints tries those.
bool completes_handshake(const Process& process, MemberReach reach) {
  return reach == MemberReach::Serving ||
         (reach == MemberReach::Mute && !process.avoids_silent_members);
}

bool loses_packets(MemberReach reach) {
  return reach == MemberReach::Unreachable || reach == MemberReach::Mute;
}

// Even a paused member's kernel acknowledges what arrives. `was` is the member's reach until now.
void take_acknowledgments(const ClientContext& context, Connection& connection, MemberReach was) {
  std::optional<Nanos>& since = connection.unacknowledged_since;
  if (!since || (loses_packets(was) && loses_packets(connection.reach))) return;
  if (context.now() >= *since + context.settings().network.call_latency.value()) since.reset();
}

void update(const ClientContext& context, const Process& process, Connection& connection) {
  // The client looks whenever a member's reach changes, so the dials since its last look have found what it saw then.
  while (connection.state == ConnectionState::Backoff && connection.dials_at <= context.now()) {
    if (connection.reach == MemberReach::Refusing) {
      back_off(connection, connection.dials_at);
    } else {
      connection.state = ConnectionState::Connecting;
    }
  }
  const MemberReach was = std::exchange(connection.reach, context.network.of(connection.member));
  take_acknowledgments(context, connection, was);
  if (connection.state == ConnectionState::Connecting &&
      completes_handshake(process, connection.reach)) {
    connection.state = ConnectionState::Ready;
    connection.backoff = {};
    connection.unacknowledged_since.reset();
    connection.last_read = context.now();
  }
}

// Dials the member if the process has not done so yet.
Connection& connection_to(const ClientContext& context, Process& process, std::uint32_t member) {
  const auto found = std::ranges::find(process.connections, member, &Connection::member);
  Connection& connection = found != process.connections.end()
                               ? *found
                               : process.connections.emplace_back(Connection{.member = member});
  update(context, process, connection);
  return connection;
}

// ---- The round robin

// The endpoints of the route, in the order in which they are tried.
std::vector<std::uint32_t> candidates(const Process& process, const Route& route) {
  if (route.is_pinned) return {route.first};
  std::vector<std::uint32_t> out = process.endpoints;
  std::ranges::rotate(out, std::ranges::find(out, route.first));
  return out;
}

// Returns the first member that can take a request, or 0.
std::uint32_t pick(const ClientContext& context, Process& process, const Route& route) {
  for (const std::uint32_t member : candidates(process, route)) {
    const Connection& connection = connection_to(context, process, member);
    /// True if the connection to member `member` is ready.
    if (connection.state == ConnectionState::Ready) return member;
    if (connection.state == ConnectionState::Backoff) continue;
    // It is still connecting. A closed port or a stalled member gets the request now, so that the run has a message
    // that shows what the call is waiting for (connection.h).
    if (connection.reach == MemberReach::Refusing) return member;
    if (!process.avoids_silent_members)
      return connection.reach == MemberReach::Stalled ? member : 0;
  }
  return 0;
}

Setback why_not_ready(const Connection& connection) {
  const bool is_refused = connection.state == ConnectionState::Backoff;
  return {is_refused ? Setback::Kind::Refused : Setback::Kind::NoHandshake, connection.member};
}

// ---- Pings

// gRPC pings only a connection that has an open stream. Each pending call is one.
bool is_in_use(const ClientContext& context, const Process& process, std::uint32_t member) {
  const auto is_there = [member](const auto& user) {
    return user.progress == SendState::Sent && user.via == member;
  };
  const ClientState& client = context.client;
  return (process.keep_alive && is_there(*process.keep_alive)) ||
         std::ranges::any_of(process.calls,
                             [&](std::uint64_t no) { return is_there(*client.calls.find(no)); }) ||
         std::ranges::any_of(process.watches,
                             [&](std::uint64_t no) { return is_there(*client.watches.find(no)); });
}

bool misses_pings(const ClientContext& context, const Process& process,
                  const Connection& connection) {
  const bool is_silent =
      connection.reach != MemberReach::Serving && connection.reach != MemberReach::Refusing;
  return process.pings && connection.state == ConnectionState::Ready && is_silent &&
         is_in_use(context, process, connection.member);
}

// Until now the member has answered every ping, and an answer counts as a read.
Nanos last_sign_of_life(const Connection& connection, Nanos now) {
  return now - (now - connection.last_read) % kPingInterval.value();
}

// gRPC sets TCP_USER_TIMEOUT on a connection that it pings.
std::optional<Nanos> user_timeout(const Connection& connection) {
  if (!connection.unacknowledged_since || !loses_packets(connection.reach)) return std::nullopt;
  return *connection.unacknowledged_since + kKeepAliveTimeout.value();
}

// A closed connection retransmits nothing, so the requests that the network has dropped never arrive.
void discard_unsent(ClientContext& context, const Process& process, std::uint32_t member) {
  if (server::clients_ignore_acknowledgments(context.settings().model())) return;
  for (const std::uint64_t call : process.calls)
    context.client.pending_work.unsent.emplace_back(member, call);
}

// When the kernel or gRPC closes the connection, whichever gives up first.
std::optional<Nanos> closing_time(const Connection& connection) {
  if (!connection.closes_at) return std::nullopt;
  return std::min(*connection.closes_at, user_timeout(connection).value_or(*connection.closes_at));
}

}  // namespace

Nanos next_backoff(Nanos last) {
  return std::clamp(Nanos(last.value() * 8 / 5), seconds(1), seconds(120));
}

Process process_for(const ClientContext& context, std::uint32_t via,
                    const std::vector<std::uint32_t>& endpoints) {
  Process process;
  process.endpoints = endpoints;
  if (endpoints.empty() && via != 0) process.endpoints = {via};
  if (process.endpoints.empty()) {
    process.endpoints = counting(context.client.members, 1U);
  }
  process.avoids_silent_members = endpoints.size() > 1;
  process.pings = endpoints.size() > 1;
  return process;
}

std::uint64_t start_process(ClientContext& context, Process process) {
  for (const std::uint32_t member : process.endpoints) connection_to(context, process, member);
  context.client.hashes_all = context.hashes_all();
  const std::uint64_t number = context.client.next_process++;
  context.client.processes.put(number, std::move(process));
  return number;
}

std::uint32_t choose_member(ClientContext& context, const Route& route,
                            std::optional<Setback>& setback) {
  using Kind = ClientDecision::Kind;
  Process& process = context.process(route.process);
  const std::uint32_t member = pick(context, process, route);
  if (member == 0) {
    const Setback obstacle = why_not_ready(connection_to(context, process, route.first));
    // A wait that follows a failure at once is due to that failure. A later one is due to the last dial.
    const bool has_waited = setback && setback->kind == obstacle.kind;
    const std::optional<Nanos> until = next_chance(context, route);
    context.decide({.kind = Kind::Waits,
                    .about = route.about,
                    .reason = has_waited ? obstacle : setback.value_or(obstacle),
                    .wait = Nanos(until.value_or(context.now()) - context.now())});
    setback = obstacle;
    return 0;
  }
  // A program takes turns among the ready connections anyway, so passing over one is no news.
  if (!setback && member != route.first && process.program == 0)
    setback = why_not_ready(connection_to(context, process, route.first));
  if (setback) {
    const Kind kind = member == setback->member ? Kind::Retried : Kind::Moved;
    context.decide({.kind = kind, .about = route.about, .reason = *setback, .to = member});
    setback.reset();
  }
  return member;
}

std::optional<Nanos> next_chance(ClientContext& context, const Route& route) {
  Process& process = context.process(route.process);
  if (pick(context, process, route) != 0) return context.now();
  std::optional<Nanos> first;
  for (const std::uint32_t member : candidates(process, route)) {
    const Connection& connection = connection_to(context, process, member);
    if (connection.state != ConnectionState::Backoff) continue;
    first = std::min(first.value_or(connection.dials_at), connection.dials_at);
  }
  return first;
}

std::uint32_t next_turn(ClientContext& context, const Process& process) {
  const std::vector<std::uint32_t>& all = process.endpoints;
  return all.size() == 1 ? all.front() : all[context.client.turns++ % all.size()];
}

std::uint32_t endpoint_after(const Process& process, std::uint32_t member) {
  const std::vector<std::uint32_t>& all = process.endpoints;
  const auto at = static_cast<std::size_t>(std::ranges::find(all, member) - all.begin());
  return all[(at + 1) % all.size()];
}

bool is_ready(ClientContext& context, std::uint64_t process, std::uint32_t member) {
  return connection_to(context, context.process(process), member).state == ConnectionState::Ready;
}

void update_connections(ClientContext& context, Process& process) {
  for (Connection& connection : process.connections) update(context, process, connection);
}

void note_read(ClientContext& context, std::uint64_t process, std::uint32_t member) {
  if (!context.client.processes.contains(process)) return;
  Connection& connection = connection_to(context, context.process(process), member);
  connection.last_read = context.now();
  connection.closes_at.reset();
}

void record_write(ClientContext& context, std::uint64_t process, std::uint32_t member) {
  if (server::clients_ignore_acknowledgments(context.settings().model())) return;
  if (!context.client.processes.contains(process)) return;
  Connection& connection = connection_to(context, context.process(process), member);
  if (connection.state == ConnectionState::Ready && !connection.unacknowledged_since)
    connection.unacknowledged_since = context.now();
}

Setback record_reset(ClientContext& context, Process& process, std::uint32_t member) {
  const auto found = std::ranges::find(process.connections, member, &Connection::member);
  if (found == process.connections.end()) return {Setback::Kind::Refused, member};
  const bool was_ready = found->state == ConnectionState::Ready;
  // gRPC replaces a broken connection at once, and no member restarts that fast. So the backoff begins here.
  const bool is_refused = found->state == ConnectionState::Connecting &&
                          context.network.of(member) == MemberReach::Refusing;
  if (was_ready || is_refused) back_off(*found, context.now());
  update(context, process, *found);
  return {was_ready ? Setback::Kind::ConnectionBroke : Setback::Kind::Refused, member};
}

void schedule_pings(ClientContext& context, std::uint64_t number) {
  Process& process = context.process(number);
  std::optional<Nanos> first;
  for (Connection& connection : process.connections) {
    if (!misses_pings(context, process, connection)) {
      connection.closes_at.reset();
      continue;
    }
    if (!connection.closes_at)
      connection.closes_at = last_sign_of_life(connection, context.now()) + kSilenceLimit.value();
    const Nanos end = *closing_time(connection);
    first = std::min(first.value_or(end), end);
  }
  context.set_timer({TimerId::Kind::Ping, number}, first);
}

std::vector<Setback> close_silent_connections(ClientContext& context, std::uint64_t number) {
  Process& process = context.process(number);
  std::vector<Setback> closed;
  for (Connection& connection : process.connections) {
    const std::optional<Nanos> end = closing_time(connection);
    if (!end || *end > context.now()) continue;
    const bool is_ping = end == connection.closes_at;
    closed.push_back({is_ping ? Setback::Kind::PingTimedOut : Setback::Kind::NotAcknowledged,
                      connection.member});
    if (loses_packets(connection.reach)) discard_unsent(context, process, connection.member);
    connection.state = ConnectionState::Connecting;
    connection.closes_at.reset();
    context.decide({.kind = ClientDecision::Kind::ClosedConnection,
                    .about = {.call = process.calls.empty() ? 0 : process.calls.front(),
                              .watch = process.watches.empty() ? 0 : process.watches.front(),
                              .program = process.program},
                    .reason = closed.back()});
  }
  return closed;
}

}  // namespace orrery::client
