// ClientContext is the first parameter of the client's functions above connections/. Read it as "this client, now": it
// adds the client's processes, calls, watches and programs to the clock and the network. It lasts for one step. This
// header is internal to the client.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/client/connections/connection_context.h"
#include "sim/client/state.h"

namespace orrery::client {

struct ClientContext : ConnectionContext {
  ClientState& client;
  // The processes that this step has dealt with. At its end, they exit or schedule their pings.
  std::vector<std::uint64_t> touched = {};

  ClientContext(ClientState& state, server::Effects& step, const Reachability& reach)
      : ConnectionContext{step, reach, state}, client(state) {}

  // Whether the simple client stands in for clientv3 (simple/simple_client.h).
  bool is_simple() const { return client.kind == ClientKind::Simple; }
  bool hashes_all() const { return !server::digests_omit_client_progress(settings().model()); }

  // requires: it exists. The reference lasts until the next one of its kind is added.
  Call& call(std::uint64_t number) { return *client.calls.edit(number); }
  Watch& watch(std::uint64_t number) { return *client.watches.edit(number); }
  Program& program(std::uint64_t number) { return *client.programs.edit(number); }
  Process& process(std::uint64_t number);
  ClientConn& conn_of(std::uint64_t process_number) { return process(process_number).conn; }

  bool is_running(std::uint64_t process) const { return client.processes.contains(process); }
  // Does nothing if the process has exited.
  void touch(std::uint64_t process);
};

}  // namespace orrery::client
