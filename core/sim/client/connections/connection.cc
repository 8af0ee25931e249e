#include "sim/client/connections/connection.h"

#include <algorithm>
#include <utility>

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
// that a user can watch a request take effect while its response is lost. A client with other endpoints tries those.
bool completes_handshake(const ClientConn& conn, MemberReach reach) {
  return reach == MemberReach::Serving ||
         (reach == MemberReach::Mute && !conn.avoids_silent_members);
}

// Even a paused member's kernel acknowledges what arrives. `was` is the member's reach until now.
void take_acknowledgments(const ConnectionContext& context, Connection& connection,
                          MemberReach was) {
  std::optional<Nanos>& since = connection.unacknowledged_since;
  if (!since || (loses_packets(was) && loses_packets(connection.reach))) return;
  if (context.now() >= *since + context.settings().network.call_latency.value()) since.reset();
}

void update(const ConnectionContext& context, const ClientConn& conn, Connection& connection) {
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
      completes_handshake(conn, connection.reach)) {
    connection.state = ConnectionState::Ready;
    connection.backoff = {};
    connection.unacknowledged_since.reset();
    connection.last_read = context.now();
  }
}

// Dials the member if that has not been done yet.
Connection& connection_to(const ConnectionContext& context, ClientConn& conn,
                          std::uint32_t member) {
  const auto found = std::ranges::find(conn.connections, member, &Connection::member);
  Connection& connection = found != conn.connections.end()
                               ? *found
                               : conn.connections.emplace_back(Connection{.member = member});
  update(context, conn, connection);
  return connection;
}

// ---- The round robin

// The endpoints of the route, in the order in which they are tried.
std::vector<std::uint32_t> candidates(const ClientConn& conn, const Route& route) {
  if (route.is_pinned) return {route.first};
  std::vector<std::uint32_t> out = conn.endpoints;
  std::ranges::rotate(out, std::ranges::find(out, route.first));
  return out;
}

// Returns the first member that can take a request. gRPC's rule is the first two tests: take a ready connection, and
// pass over one that has failed. The rest is the simulator's way to show a dial that is still under way.
std::optional<std::uint32_t> pick(const ConnectionContext& context, ClientConn& conn,
                                  const Route& route) {
  for (const std::uint32_t member : candidates(conn, route)) {
    const Connection& connection = connection_to(context, conn, member);
    /// True if the connection to member `member` is ready.
    if (connection.state == ConnectionState::Ready) return member;
    if (connection.state == ConnectionState::Backoff) continue;
    // It is still connecting. A closed port or a stalled member gets the request now, so that the run has a message
    // that shows what the call is waiting for (connection.h).
    if (connection.reach == MemberReach::Refusing) return member;
    if (conn.avoids_silent_members) continue;
    if (connection.reach == MemberReach::Stalled) return member;
    break;  // wait for this dial, and do not try the endpoints after it
  }
  return std::nullopt;
}

Setback why_not_ready(const Connection& connection) {
  const bool is_refused = connection.state == ConnectionState::Backoff;
  return {is_refused ? Setback::Kind::Refused : Setback::Kind::NoHandshake, connection.member};
}

// A wait that follows a failure at once is due to that failure. A later one is due to the last dial.
void record_wait(ConnectionContext& context, ClientConn& conn, const Route& route,
                 std::optional<Setback>& setback) {
  const Setback obstacle = why_not_ready(connection_to(context, conn, route.first));
  const bool has_waited = setback && setback->kind == obstacle.kind;
  const Nanos until = next_chance(context, conn, route).value_or(context.now());
  context.record({.kind = ClientDecision::Kind::Waits,
                  .about = route.about,
                  .reason = has_waited ? obstacle : setback.value_or(obstacle),
                  .wait = Nanos(until - context.now())});
  setback = obstacle;
}

// Passing over an endpoint is news to the user, unless the client takes turns among them anyway.
void record_choice(ConnectionContext& context, ClientConn& conn, const Route& route,
                   std::uint32_t member, std::optional<Setback> setback) {
  using Kind = ClientDecision::Kind;
  if (!setback && member != route.first && !conn.takes_turns)
    setback = why_not_ready(connection_to(context, conn, route.first));
  if (!setback) return;
  const Kind kind = member == setback->member ? Kind::Retried : Kind::Moved;
  context.record({.kind = kind, .about = route.about, .reason = *setback, .to = member});
}

// ---- Pings

bool is_silent(const Connection& connection) {
  return connection.state == ConnectionState::Ready && connection.reach != MemberReach::Serving &&
         connection.reach != MemberReach::Refusing;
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

// When the kernel or gRPC closes the connection, whichever gives up first.
std::optional<Nanos> closing_time(const Connection& connection) {
  if (!connection.closes_at) return std::nullopt;
  return std::min(*connection.closes_at, user_timeout(connection).value_or(*connection.closes_at));
}

}  // namespace

// ---- Dialing

void dial(const ConnectionContext& context, ClientConn& conn) {
  for (const std::uint32_t member : conn.endpoints) connection_to(context, conn, member);
}

void update_connections(const ConnectionContext& context, ClientConn& conn) {
  for (Connection& connection : conn.connections) update(context, conn, connection);
}

Nanos next_backoff(Nanos last) {
  return std::clamp(Nanos(last.value() * 8 / 5), seconds(1), seconds(120));
}

// ---- Choosing a member

std::optional<std::uint32_t> choose_member(ConnectionContext& context, ClientConn& conn,
                                           const Route& route, std::optional<Setback>& setback) {
  const std::optional<std::uint32_t> member = pick(context, conn, route);
  if (member) {
    record_choice(context, conn, route, *member, std::exchange(setback, std::nullopt));
  } else {
    record_wait(context, conn, route, setback);
  }
  return member;
}

std::optional<Nanos> next_chance(const ConnectionContext& context, ClientConn& conn,
                                 const Route& route) {
  if (pick(context, conn, route)) return context.now();
  std::optional<Nanos> first;
  for (const std::uint32_t member : candidates(conn, route)) {
    const Connection& connection = connection_to(context, conn, member);
    if (connection.state != ConnectionState::Backoff) continue;
    first = std::min(first.value_or(connection.dials_at), connection.dials_at);
  }
  return first;
}

std::uint32_t endpoint_after(const ClientConn& conn, std::uint32_t member) {
  const std::vector<std::uint32_t>& all = conn.endpoints;
  const auto at = static_cast<std::size_t>(std::ranges::find(all, member) - all.begin());
  return all[(at + 1) % all.size()];
}

bool is_ready(const ConnectionContext& context, ClientConn& conn, std::uint32_t member) {
  return connection_to(context, conn, member).state == ConnectionState::Ready;
}

// ---- Losing a connection

void on_message_read(const ConnectionContext& context, ClientConn& conn, std::uint32_t member) {
  Connection& connection = connection_to(context, conn, member);
  connection.last_read = context.now();
  connection.closes_at.reset();
}

void on_message_written(const ConnectionContext& context, ClientConn& conn, std::uint32_t member) {
  if (!context.has_correction(Correction::ClientsAwaitAcknowledgments)) return;
  Connection& connection = connection_to(context, conn, member);
  if (connection.state == ConnectionState::Ready && !connection.unacknowledged_since)
    connection.unacknowledged_since = context.now();
}

Setback on_reset_by_member(const ConnectionContext& context, ClientConn& conn,
                           std::uint32_t member) {
  const auto found = std::ranges::find(conn.connections, member, &Connection::member);
  if (found == conn.connections.end()) return {Setback::Kind::Refused, member};
  const bool was_ready = found->state == ConnectionState::Ready;
  // gRPC replaces a broken connection at once, and no member restarts that fast. So the backoff begins here.
  const bool is_refused = found->state == ConnectionState::Connecting &&
                          context.network.of(member) == MemberReach::Refusing;
  if (was_ready || is_refused) back_off(*found, context.now());
  update(context, conn, *found);
  return {was_ready ? Setback::Kind::ConnectionBroke : Setback::Kind::Refused, member};
}

std::optional<Nanos> schedule_pings(const ConnectionContext& context, ClientConn& conn,
                                    const server::EndpointSet& in_use) {
  std::optional<Nanos> first;
  for (Connection& connection : conn.connections) {
    const bool misses_pings = conn.pings && is_silent(connection) && in_use.has(connection.member);
    if (!misses_pings) {
      connection.closes_at.reset();
      continue;
    }
    if (!connection.closes_at)
      connection.closes_at = last_sign_of_life(connection, context.now()) + kSilenceLimit.value();
    const Nanos end = *closing_time(connection);
    first = std::min(first.value_or(end), end);
  }
  return first;
}

std::vector<Setback> close_silent_connections(const ConnectionContext& context, ClientConn& conn) {
  std::vector<Setback> closed;
  for (Connection& connection : conn.connections) {
    const std::optional<Nanos> end = closing_time(connection);
    if (!end || *end > context.now()) continue;
    const bool is_ping = end == connection.closes_at;
    closed.push_back({is_ping ? Setback::Kind::PingTimedOut : Setback::Kind::NotAcknowledged,
                      connection.member});
    connection.state = ConnectionState::Connecting;
    connection.closes_at.reset();
  }
  return closed;
}

bool loses_packets(MemberReach reach) {
  return reach == MemberReach::Unreachable || reach == MemberReach::Mute;
}

}  // namespace orrery::client
