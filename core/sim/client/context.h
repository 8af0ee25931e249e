// ClientContext is the first parameter of the client's functions. Read it as "this client, now": it leads to the
// client's state, its library, the clock and the network. It lasts for one step. This header is internal to the client.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/switches/changes.h"
#include "server/simulator/effects.h"
#include "sim/client/library.h"
#include "sim/client/state.h"

namespace orrery::client {

struct ClientContext {
  ClientState& client;
  server::Effects& effects;
  const Reachability& network;
  const Library& library = library_of(client.kind);
  // The processes that this step has dealt with. At its end, they exit or schedule their pings.
  std::vector<std::uint64_t> touched = {};

  Nanos now() const { return effects.now(); }
  const server::Settings& settings() const { return effects.settings(); }
  bool hashes_all() const { return !server::digests_omit_client_progress(settings().model()); }
  bool approximates_etcdctl() const {
    return server::clients_approximate_etcdctl(settings().model());
  }
  // Whether the client, which is of the cluster's release, has this change.
  bool release_does(switches::Change change) const;

  // requires: it exists. The reference lasts until the next one of its kind is added.
  Call& call(std::uint64_t number) { return *client.calls.edit(number); }
  Watch& watch(std::uint64_t number) { return *client.watches.edit(number); }
  Program& program(std::uint64_t number) { return *client.programs.edit(number); }
  Process& process(std::uint64_t number);
  // Does nothing if the process has exited.
  void touch(std::uint64_t process);

  void send(std::uint32_t member, server::Payload payload);
  // Without a time, it stops the timer.
  void set_timer(TimerId id, std::optional<Nanos> due);
  void decide(ClientDecision decision);
};

}  // namespace orrery::client
