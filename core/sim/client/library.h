// Library is what the client's commands and programs need from the library below them. There are two:
//
//   clientv3   etcd's own, with gRPC's connections. It is the subject of client.h.
//   simple     has no connections, and follows hints about the leader. It serves students' Rafts (simple_client.h).
//
// A client chooses once, when it is made, and ClientContext::library then leads to that table. The code of one library
// calls its own functions directly.
//   in: client.cc
#pragma once

#include <cstdint>

#include "sim/client/state.h"

namespace orrery::client {

struct ClientContext;
class ProgramApi;

struct Library {
  // -- Events
  void (*on_call_answer)(ClientContext&, std::uint32_t from, const server::CallAnswer&);
  void (*on_reset)(ClientContext&, std::uint32_t from, const server::ConnectionReset&);
  void (*on_deadline)(ClientContext&, std::uint64_t call);
  void (*on_timer)(ClientContext&, TimerId);
  void (*endpoints_changed)(ClientContext&);
  bool (*follows_endpoints)(const ClientState&);

  // -- Calls
  std::uint64_t (*open_call)(ClientContext&, Call);
  void (*send_call)(ClientContext&, std::uint64_t call);

  // -- Watches
  void (*start_watch)(ClientContext&, std::uint64_t watch);
  // Stops the watch's timer. Returns true if the watch is between two streams, so that no member knows of it.
  bool (*stop_waiting)(ClientContext&, std::uint64_t watch);
  void (*refused_by_learner)(ClientContext&, std::uint32_t from, std::uint64_t stream);

  // -- Programs
  // Returns the number of the program's process, or 0 if the library has none.
  std::uint64_t (*start_process)(ClientContext&, std::uint64_t program);
  // The endpoint whose turn it is to get the program's next watch.
  std::uint32_t (*next_endpoint)(ClientContext&, const Program&);
  // Returns the number of the new call.
  std::uint64_t (*ask)(ProgramApi&, rpc::Request);
  void (*keep_alive)(ProgramApi&, LeaseId, const Call* grant);
  void (*stop_keep_alive)(ProgramApi&);
  void (*on_input)(ProgramApi&, const PendingInput&);
  // Sets the program's timer to the earliest time that it waits for.
  void (*schedule_program)(ClientContext&, std::uint64_t program);
  // The program's pause has ended, and its timers are about to fire.
  void (*program_resumed)(const ClientContext&, Program&);
};

const Library& library_of(ClientKind kind);

}  // namespace orrery::client
