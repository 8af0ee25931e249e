// A process is one running etcdctl, or one program that has made a clientv3 client. A simulated client such as c1 is a
// machine that runs any number of them. Each has connections of its own, so what one has learned about the members does
// not help the next. It exits when nothing uses it any more.
//   from: etcd client/v3/client.go (Client)
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/client/connections/connection.h"
#include "sim/client/streams/keep_alive_stream.h"

namespace orrery::client {

struct ClientContext;

struct Process {
  ClientConn conn = {};

  // -- What uses its connections
  std::uint64_t program = 0;                // 0 = it is a single command or watch
  std::vector<std::uint64_t> calls = {};    // the open ones
  std::vector<std::uint64_t> watches = {};  // those that are not canceled
  std::optional<KeepAliveStream> keep_alive = {};

  template <class F>
  void fields(F&& f) const {
    conn.fields(f);
    f("program", program), f("calls", calls), f("watches", watches), f("keep_alive", keep_alive);
  }
  friend bool operator==(const Process&, const Process&) = default;
};

// The connections for a user who has named one endpoint (`via`), several, or none, which means all members.
ClientConn conn_for(const ClientContext& context, std::uint32_t via,
                    const std::vector<std::uint32_t>& endpoints);
// Dials the endpoints, and returns the new process's number.
std::uint64_t start_process(ClientContext& context, ClientConn conn, std::uint64_t program = 0);
// The endpoint whose turn it is to get a program's next request or stream.
std::uint32_t next_turn(ClientContext& context, const ClientConn& conn);
// Lets each process that this step has dealt with exit, or else sets the timer for its pings.
void settle_processes(ClientContext& context);

}  // namespace orrery::client
