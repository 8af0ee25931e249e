// ClientState is all that a simulated client remembers: its processes, and the history of their calls, watches and
// decisions. The rest of the simulator reads it through Client (client.h).
//   in: context.cc
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/containers/ordered_map.h"
#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "sim/client/calls.h"
#include "sim/client/connections/process.h"
#include "sim/client/decision.h"
#include "sim/client/external_clients.h"
#include "sim/client/lease_calls.h"
#include "sim/client/programs/program.h"

namespace orrery::client {

// Identifies a client's timer, which wakes a program, resumes a watch, retries a call or ends a process's ping.
struct TimerId {
  enum class Kind : std::uint8_t { Program, Watch, Call, Ping };
  Kind kind = Kind::Program;
  std::uint64_t no = 0;

  ORRERY_FIELDS(kind, no);
  friend auto operator<=>(const TimerId&, const TimerId&) = default;
};
std::string_view to_text(TimerId::Kind kind);

struct TimerMove {
  TimerId id;
  std::optional<Nanos> was;
  std::optional<Nanos> is;

  ORRERY_FIELDS(id, was, is);
  friend bool operator==(const TimerMove&, const TimerMove&) = default;
};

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
  std::vector<std::uint32_t> restarts;            // members that the monkey restarts
  std::vector<ExternalClientResponse> responses;  // responses for external clients

  template <class F>
  void fields(F&& f) const {
    f("opened", opened), f("closed", closed), f("timers", timers), f("restarts", restarts);
    if (!responses.empty()) f("told", responses);
  }
  friend bool operator==(const PendingClientWork&, const PendingClientWork&) = default;
};

// Which library the client's processes use (library.h).
enum class ClientKind : std::uint8_t { ClientV3, Simple };

// Calls, watches, polls, programs and processes are each numbered from 1.
struct ClientState {
  std::uint32_t no = 0;
  std::uint32_t members = 0;  // it knows n1 .. n<members>
  ClientKind kind = ClientKind::ClientV3;

  OrderedMap<std::uint64_t, Process> processes = {};  // those that are running
  std::uint64_t next_process = 1;
  Sequence<ClientDecision> decisions = {};

  OrderedMap<std::uint64_t, Call> calls = {};
  OrderedMap<std::uint64_t, bool> open_calls = {};
  LeaseCalls lease_calls = {};  // not state: an index of `calls`
  std::uint64_t next_call = 1;
  OrderedMap<std::string, std::string> kept_tokens = {};  // by user name

  OrderedMap<std::uint64_t, Watch> watches = {};
  OrderedMap<std::string, std::uint64_t> named_watches = {};  // the first watch of each name
  // The set of (stream, watch) pairs.
  OrderedMap<std::pair<std::uint64_t, std::uint64_t>, bool> on_streams = {};
  OrderedMap<std::uint32_t, WatchConnection> watch_connections = {};  // by member
  std::uint64_t next_stream = 1;
  std::uint64_t create_count = 0;  // counts watch create requests, to put them in order
  WatchCost new_traffic = {};

  OrderedMap<std::uint64_t, Poll> polls = {};
  WatchCost old_traffic = {};

  OrderedMap<std::uint64_t, Program> programs = {};
  std::uint64_t turns = 0;  // counts the programs' calls and watches, for the round robin

  ExternalClients external_clients = {};
  OrderedMap<TimerId, Nanos> timers = {};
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
