// Connections: which member gets the next request.
//
// A process dials all of its endpoints when it starts, and keeps one HTTP/2 connection to each. A request goes over a
// connection that is ready. If there is none, the request waits. It does not fail, which is why etcdctl says "context
// deadline exceeded" about a cluster that is down, and not "connection refused".
//
//                  the handshake completes
//   +------------+ ----------------------> +-------+
//   | Connecting |                         | Ready |
//   +------------+ <---------------------- +-------+
//      |     ^        a ping or TCP times out  |
//      |     | its time is up                  | the member's process ends, and
//      |   +---------+                         | the next dial is refused
//      +-> | Backoff | <-----------------------+
//  refused +---------+
//
// Each refusal makes the next wait 1.6 times as long, so that many clients do not hammer a member that is down. The
// price is a late return. Example: a member crashes at 0 s and is back at 10 s. Its clients dial at 1, 2.6, 5.2 and
// 9.3 s, and do not find it until 15.8 s.
//
// A member that is paused or cut off refuses nothing and closes nothing. A new connection to it stays in Connecting,
// so requests avoid it. But one that is already Ready stays so, and keeps getting requests until a ping times out, 16 s
// after the last sign of life. A cut can show sooner. If TCP gets no acknowledgment for something that the client has
// written, the kernel closes the connection 6 s later. That never happens with a paused member, whose kernel still
// runs.
//
// The simulated network has no messages for handshakes and pings. The client looks up their outcome (reachability.h),
// and so needs no step for a dial that nothing is waiting for. A request that has to wait for a closed port or a
// stalled member is sent ahead of the handshake, so that the run has a message to show. The closed port sends it back,
// and the stalled member leaves it unread.
//
//   differs: gRPC starts its round robin at a random endpoint. Orrery's client starts at the first of --endpoints, and
//            sends a request to the member that has just answered its login.
//   differs: gRPC varies each wait between two dials, except the first, by up to 20 %, and starts over after 20 s
//            without a handshake. Orrery's client does neither.
//   from: grpc-go clientconn.go (addrConn), internal/backoff, balancer/roundrobin, internal/transport/http2_client.go
//         (keepalive, SetTCPUserTimeout); etcd client/v3/options.go (WaitForReady)
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "base/field_reflection.h"
#include "base/strong_types.h"
#include "server/simulator/endpoint_states.h"
#include "sim/client/connections/connection_context.h"

namespace orrery::client {

// etcdctl pings a connection on which it has read nothing for 10 s. It asks for 2 s, but gRPC allows no less.
inline constexpr Nanos kPingInterval = seconds(10);
// --keepalive-timeout: how long gRPC waits for the answer to a ping, and the kernel for an acknowledgment.
inline constexpr Nanos kKeepAliveTimeout = seconds(6);
inline constexpr Nanos kSilenceLimit = kPingInterval + kKeepAliveTimeout.value();

struct Connection {
  enum class State : std::uint8_t { Connecting, Ready, Backoff };
  std::uint32_t member = 0;
  State state = State::Connecting;
  MemberReach reach = MemberReach::Serving;  // when the client last looked
  Nanos backoff = {};                        // the last wait between two dials; 0 after a handshake
  Nanos dials_at = {};                       // in Backoff
  Nanos last_read = {};                      // in Ready
  // In Ready, while the member is silent: when the next ping will have timed out.
  std::optional<Nanos> closes_at = {};
  // In Ready: when the oldest bytes were written that the member's kernel has not acknowledged.
  std::optional<Nanos> unacknowledged_since = {};

  template <class F>
  void fields(F&& f) const {
    f("member", member), f("state", state), f("reach", reach), f("backoff", backoff);
    f("dials_at", dials_at), f("last_read", last_read), f("closes_at", closes_at);
    if (unacknowledged_since) f("unacknowledged_since", *unacknowledged_since);
  }
  friend bool operator==(const Connection&, const Connection&) = default;
};

// All connections of one process, under the name that gRPC has for them.
struct ClientConn {
  std::vector<std::uint32_t> endpoints = {};
  // Whether it passes over an endpoint that completes no handshake. A command without --endpoints does not: it means
  // n1, as etcdctl means 127.0.0.1:2379, and goes elsewhere only if n1 is down.
  bool avoids_silent_members = false;
  bool pings = false;        // etcdctl does; other users of clientv3 must ask for it
  bool takes_turns = false;  // it makes many requests, and each begins at the next endpoint
  std::vector<Connection> connections = {};

  ORRERY_FIELDS(endpoints, avoids_silent_members, pings, connections);
  friend bool operator==(const ClientConn&, const ClientConn&) = default;
};

// ---- Dialing

// Dials the endpoints for the first time.
void dial(const ConnectionContext& context, ClientConn& conn);
// Brings the connections up to the present. It must be called whenever a member's reach changes.
void update_connections(const ConnectionContext& context, ClientConn& conn);
// The wait before the next dial. `last` is the wait before the one that has failed, or 0.
Nanos next_backoff(Nanos last);

// ---- Choosing a member

// Where a request or a stream may go.
struct Route {
  std::uint32_t first = 0;             // the endpoint whose turn it is
  bool is_pinned = false;              // no other will do
  ClientDecision::Subject about = {};  // only for the record of the choice
};

// Returns the member to send to, or nothing if the caller must wait. `setback` is why the caller is not at a member
// yet, if anything has gone wrong. This function records its choice with that reason, and keeps it up to date.
std::optional<std::uint32_t> choose_member(ConnectionContext& context, ClientConn& conn,
                                           const Route& route, std::optional<Setback>& setback);
// When a caller that waits should ask again. Without a time, it waits until a member's reach changes.
// Connections are brought up to date only when someone looks at them, so this may dial.
std::optional<Nanos> next_chance(const ConnectionContext& context, ClientConn& conn,
                                 const Route& route);
// The endpoint that follows `member` in the round robin.
std::uint32_t endpoint_after(const ClientConn& conn, std::uint32_t member);
// Whether the handshake with the member is done. Like next_chance, it may dial.
bool is_ready(const ConnectionContext& context, ClientConn& conn, std::uint32_t member);

// ---- Losing a connection

// A message has arrived, which postpones the next ping.
void on_message_read(const ConnectionContext& context, ClientConn& conn, std::uint32_t member);
// Something has been sent, for which TCP expects an acknowledgment.
void on_message_written(const ConnectionContext& context, ClientConn& conn, std::uint32_t member);
// The member's end of the connection is gone. Returns what that means to a request that was sent on it.
Setback on_reset_by_member(const ConnectionContext& context, ClientConn& conn,
                           std::uint32_t member);
// Returns when the first silent connection will be given up. gRPC pings only those `in_use`, by a call or a stream.
std::optional<Nanos> schedule_pings(const ConnectionContext& context, ClientConn& conn,
                                    const server::EndpointSet& in_use);
// Closes the connections whose time is up, and returns why.
std::vector<Setback> close_silent_connections(const ConnectionContext& context, ClientConn& conn);
// Whether the network drops what the client sends to such a member, or what it sends back.
bool loses_packets(MemberReach reach);

}  // namespace orrery::client
