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
// The simulated network has no messages for handshakes and pings. The client looks up their outcome (MemberReach, in
// process.h), and so needs no step for a dial that nothing is waiting for. A request that has to wait for a closed port
// or a stalled member is sent ahead of the handshake, so that the run has a message to show. The closed port sends it
// back, and the stalled member leaves it unread.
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

#include "sim/client/context.h"

namespace orrery::client {

// The wait before the next dial. `last` is the wait before the one that has failed, or 0.
Nanos next_backoff(Nanos last);

// Describes the process of a command that names one endpoint (`via`), several, or none.
Process process_for(const ClientContext& context, std::uint32_t via,
                    const std::vector<std::uint32_t>& endpoints);
// Dials the endpoints, and returns the process's number.
std::uint64_t start_process(ClientContext& context, Process process);

// ---- Choosing a member

// Where a request or a stream may go.
struct Route {
  std::uint64_t process = 0;
  std::uint32_t first = 0;  // the endpoint whose turn it is
  bool is_pinned = false;   // no other will do
  ClientDecision::Subject about = {};
};

// Returns the member to send to, or 0 if the caller must wait. If the caller has had a setback, or has one now, the
// choice is recorded as a decision, and a setback that it overcomes is cleared.
std::uint32_t choose_member(ClientContext& context, const Route& route,
                            std::optional<Setback>& setback);
// When a caller that waits should ask again. Without a time, it waits until the client's endpoints change.
std::optional<Nanos> next_chance(ClientContext& context, const Route& route);
// The endpoint whose turn it is to get a program's next request or stream.
std::uint32_t next_turn(ClientContext& context, const Process& process);
// The endpoint that follows `member` in the round robin.
std::uint32_t endpoint_after(const Process& process, std::uint32_t member);
bool is_ready(ClientContext& context, std::uint64_t process, std::uint32_t member);

// ---- What happens to a connection

// Brings the process's connections up to the present.
void update_connections(ClientContext& context, Process& process);
// A message for the process has arrived, which postpones its next ping.
void note_read(ClientContext& context, std::uint64_t process, std::uint32_t member);
// The process has sent something, for which TCP expects an acknowledgment.
void record_write(ClientContext& context, std::uint64_t process, std::uint32_t member);
// The member's end of the connection is gone. Returns what that means to a request that was sent on it.
Setback record_reset(ClientContext& context, Process& process, std::uint32_t member);
// Sets the process's timer to the moment when it gives up the first of its silent connections.
void schedule_pings(ClientContext& context, std::uint64_t number);
// Closes the connections whose time is up, and returns why.
std::vector<Setback> close_silent_connections(ClientContext& context, std::uint64_t number);

}  // namespace orrery::client
