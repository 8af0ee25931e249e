// ClientState is all that a simulated client remembers: its processes, and the history of their calls, watches and
// programs. Each layer's header defines its own variables, and this one only gathers them. The rest of the simulator
// reads them through Client (client.h).
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "base/containers/ordered_map.h"
#include "sim/client/calls.h"
#include "sim/client/connections/connection_context.h"
#include "sim/client/external_clients.h"
#include "sim/client/lease_calls.h"
#include "sim/client/process.h"
#include "sim/client/programs/program.h"
#include "sim/client/streams/watch.h"
#include "sim/client/v2_watch.h"

namespace orrery::client {

// Work that the world performs for the client after its step. It is empty between steps.
struct PendingClientWork {
  // The calls that were started, whose deadlines must be scheduled.
  std::vector<std::uint64_t> opened;
  std::vector<std::uint64_t> closed;
  // The calls that got a new deadline, with their old one.
  std::vector<std::pair<std::uint64_t, Nanos>> extended;
  // The requests that a closed connection has not delivered, each with its member and its call.
  std::vector<std::pair<std::uint32_t, std::uint64_t>> unsent;
  std::vector<TimerMove> timers;
  std::vector<std::uint32_t> restarts;            // members that the chaos monkey restarts
  std::vector<ExternalClientResponse> responses;  // responses for external clients

  template <class F>
  void fields(F&& f) const {
    f("opened", opened), f("closed", closed), f("timers", timers), f("restarts", restarts);
    if (!responses.empty()) f("told", responses);
  }
  friend bool operator==(const PendingClientWork&, const PendingClientWork&) = default;
};

// Which library the client's processes use: etcd's own, or the one for members that speak no gRPC (simple_client.h).
enum class ClientKind : std::uint8_t { ClientV3, Simple };

// Calls, watches, polls, programs and processes are each numbered from 1, so 0 means none.
struct ClientState : SharedClientState {
  std::uint32_t members = 0;  // it knows n1 .. n<members>
  ClientKind kind = ClientKind::ClientV3;

  // -- Processes
  OrderedMap<std::uint64_t, Process> processes = {};  // those that are running
  std::uint64_t next_process = 1;

  // -- Calls
  OrderedMap<std::uint64_t, Call> calls = {};
  OrderedMap<std::uint64_t, bool> open_calls = {};  // a set
  LeaseCalls lease_calls = {};                      // not state: an index of `calls`
  std::uint64_t next_call = 1;

  // -- Watches
  OrderedMap<std::uint64_t, Watch> watches = {};
  OrderedMap<std::string, std::uint64_t> named_watches = {};  // the first watch of each name
  // The set of (stream, watch) pairs.
  OrderedMap<std::pair<std::uint64_t, std::uint64_t>, bool> on_streams = {};
  OrderedMap<std::uint32_t, WatchConnection> watch_connections = {};  // by member
  std::uint64_t next_stream = 1;
  std::uint64_t create_count = 0;  // counts watch create requests, to put them in order
  WatchCost new_traffic = {};      // the bytes and connections of these v3 watches

  // -- Watches of etcd v2
  OrderedMap<std::uint64_t, Poll> polls = {};
  WatchCost old_traffic = {};  // the same for the polls, to compare the two APIs

  // -- Programs
  OrderedMap<std::uint64_t, Program> programs = {};
  std::uint64_t turns = 0;  // counts the programs' calls and watches, for the round robin

  // -- The simulator's bookkeeping
  ExternalClients external_clients = {};
  PendingClientWork pending_work = {};
  bool hashes_all = false;  // not state: see digests_omit_client_progress()

  template <class F>
  void fields(F&& f) const {
    f("no", no), f("endpoints", members), f("calls", calls), f("open", open_calls);
    f("watches", watches), f("named", named_watches), f("on_streams", on_streams);
    f("polls", polls), f("programs", programs), f("timers", timers);
    f("connections", watch_connections), f("pending_work", pending_work), f("next_call", next_call);
    f("next_stream", next_stream), f("asked", create_count), f("turns", turns);
    f("old_traffic", old_traffic), f("new_traffic", new_traffic);
    // The rest is visited only when it is in use, so that the digests in older saved runs stay valid.
    if (!external_clients.empty()) f("guests", external_clients);
    if (!kept_tokens.empty()) f("kept_tokens", kept_tokens);
    if (hashes_all || !decisions.empty()) f("processes", processes), f("decisions", decisions);
    if (hashes_all) f("next_process", next_process);
  }
  friend bool operator==(const ClientState&, const ClientState&) = default;
};

}  // namespace orrery::client
