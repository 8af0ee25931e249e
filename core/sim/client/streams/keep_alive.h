// The keep-alive stream: how a client keeps a lease, and when it gives the lease up.
//
// All renewals of a client go over one stream, and so to one member. The client leaves that member only if the stream
// ends. It does not leave a member that has merely stopped answering, however many other endpoints it has. clientv3
// runs three loops:
//
//   the receiving loop              the sending loop                 the deadline loop
//     open the stream                 every 500 ms:                    every second:
//     for each response:                if a third of the TTL has        if a whole TTL has passed since
//       note its time                   passed since the last            the last response, give the
//     wait 500 ms, and start over       response, send a renewal         lease up
//
// Here one timer stands for all three. It is set to the next tick at which one of them has something to do. Their
// variables are in keep_alive_stream.h.
//
// Example: the TTL is 10 s, and the stream is at n1. Renewals go out at 3.5 s, 7 s, and so on. At 4 s, n1
//
//   crashes              The stream ends. At 4.5 s the client opens one at n2, and the lease lives.
//   loses its peers      The stream requires a leader, so n1 ends it about 4 s later. The lease lives.
//   is paused            The stream stays open until a ping times out at 19.5 s. The client gives up at 14 s.
//   is cut off from it   TCP gives up on the renewal of 7 s at 13 s. The next one, at 13.5 s, may come too late.
//
// Giving up is the client's own decision, by its own clock. The lease may have expired earlier, or may still live
// because a new leader has restarted its time. That is why a lock's holder needs a fencing token.
//
//   differs: a simulated member takes each renewal as a call of its own. The client keeps them to one member and one at
//            a time, and plays the member's part in ending a stream that has had no leader for 2.5 election timeouts.
//            clientv3 also sends an unanswered renewal again every 500 ms, so etcdctl can print several responses at
//            once.
//   differs: a session of clientv3 renews its lease right after the grant. Orrery's counts the grant as that renewal.
//   from: etcd client/v3/lease.go (recvKeepAliveLoop, sendKeepAliveLoop, deadlineLoop);
//         server/etcdserver/api/v3rpc/interceptor.go (monitorLeader)
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/client/context.h"

namespace orrery::client {

inline constexpr Nanos kSendTick = millis(500);
inline constexpr Nanos kDeadlineTick = seconds(1);

// Until the first response tells the TTL, a client waits for its dial timeout and one second more, or else for 5 s.
constexpr Nanos first_renewal_timeout(bool has_dial_timeout) {
  return seconds(has_dial_timeout ? 3 : 5);
}

// What the stream needs to know of the program that holds the lease. It lasts for one step.
struct LeaseHolder {
  std::uint64_t program = 0;
  std::uint64_t process = 0;  // which has the stream
  const std::string& line;
  const Login& login;
  const std::string& token;
  const PrintStyle& style;
  bool has_dial_timeout = false;
};

// What the holder has to know after an event.
struct LeaseNews {
  bool is_renewed = false;
  bool is_given_up = false;
  std::uint64_t dropped_call = 0;  // a renewal that has ended without its response, if not 0
};

// Starts to renew the lease. `grant` is the call that has just granted it, or null.
void start_keep_alive(ClientContext& context, const LeaseHolder& holder, LeaseId lease,
                      const Call* grant);
LeaseNews stop_keep_alive(ClientContext& context, const LeaseHolder& holder);

// ---- The events. Each does nothing if the holder has no stream.

// When the holder is to call on_keep_alive_timer.
std::optional<Nanos> keep_alive_due(const Process& process);
LeaseNews on_keep_alive_timer(ClientContext& context, const LeaseHolder& holder);
// A call of the stream has ended.
LeaseNews on_keep_alive_response(ClientContext& context, const LeaseHolder& holder,
                                 const Call& call);
// The process's connection to the setback's member is gone.
LeaseNews keep_alive_connection_lost(ClientContext& context, const LeaseHolder& holder,
                                     const Setback& setback);
void keep_alive_endpoints_changed(ClientContext& context, const LeaseHolder& holder);

}  // namespace orrery::client
