// Defines a process: one running etcdctl, or one program that has made a clientv3 client. A simulated client such as c1
// is a machine that runs any number of them. Each has connections of its own, so what one has learned about the members
// does not help the next.
//   in: connection.cc, keep_alive.cc
//   from: grpc-go clientconn.go (ClientConn, addrConn); etcd client/v3/lease.go (lessor, keepAlive)
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <vector>

#include "base/field_reflection.h"
#include "base/strong_types.h"
#include "sim/client/decision.h"

namespace orrery::client {

// What a handshake or a ping from this client would find at a member. The simulated network carries neither, so the
// world reports their outcome instead (sim/client_connections.cc).
enum class MemberReach : std::uint8_t {
  Serving,
  Refusing,     // its port is closed, or the reset of its last process is still on the way
  Stalled,      // it is paused or still starting: bytes arrive, but nothing reads them
  Unreachable,  // the link to it is cut
  Mute,         // it would handle a request, but a cut loses what it sends back
};

class Reachability {
 public:
  MemberReach of(std::uint32_t member) const {
    return member < members_.size() ? members_.at(member) : MemberReach::Serving;
  }
  void set(std::uint32_t member, MemberReach reach) {
    if (member < members_.size()) members_.at(member) = reach;
  }

 private:
  std::array<MemberReach, 64> members_{};
};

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

// Where a call, a watch or a keep-alive stream is on its way to a member.
enum class SendState : std::uint8_t {
  Sent,
  AwaitsConnection,  // none of its connections is ready
  BacksOff,          // it has failed, and pauses before it tries again
  LogsIn,            // a stream waits for its token
};

struct KeepAliveStream {
  LeaseId lease = {};
  SendState progress = SendState::BacksOff;  // Sent means that the stream is open
  std::uint32_t via = 0;                     // the stream's member, or else the one to try next
  std::optional<Setback> setback = {};       // why it is not open
  Nanos opened_at = {};
  std::optional<Nanos> sends_at = {};  // the next renewal, or the next attempt to open the stream
  std::uint64_t call = 0;              // the pending renewal or login; 0 = none
  Nanos began_at = {};
  std::optional<Nanos> gives_up_at = {};
  // While its member has no leader: when that member will end the stream.
  std::optional<Nanos> ends_at = {};

  ORRERY_FIELDS(lease, progress, via, setback, opened_at, sends_at, call, began_at, gives_up_at,
                ends_at);
  friend bool operator==(const KeepAliveStream&, const KeepAliveStream&) = default;
};

struct Process {
  std::vector<std::uint32_t> endpoints = {};
  // Whether it passes over an endpoint that completes no handshake. A command without --endpoints does not: it means
  // n1, as etcdctl means 127.0.0.1:2379, and goes elsewhere only if n1 is down.
  bool avoids_silent_members = false;
  bool pings = false;  // etcdctl does; other users of clientv3 must ask for it
  std::vector<Connection> connections = {};

  // -- what uses the connections
  std::uint64_t program = 0;                // 0 = it is a single call or watch
  std::vector<std::uint64_t> calls = {};    // the pending ones
  std::vector<std::uint64_t> watches = {};  // those that are not canceled
  std::optional<KeepAliveStream> keep_alive = {};

  ORRERY_FIELDS(endpoints, avoids_silent_members, pings, connections, program, calls, watches,
                keep_alive);
  friend bool operator==(const Process&, const Process&) = default;
};

}  // namespace orrery::client
