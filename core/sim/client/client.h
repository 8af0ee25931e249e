// The client: how a program gets answers from a cluster whose members fail. Start reading here.
//
// Raft keeps the cluster going when a member fails, but a program gains nothing from that unless its client finds
// another member. This folder models etcd's Go client, clientv3, with the gRPC library below it and etcdctl above it.
// Each layer has a folder and one job, and hides one kind of failure from the layers above it:
//
//   etcdctl/       command.h         give each command its deadline, its requests and its words
//   concurrency/   lock_program.cc   take turns in a mutex or an election, by keys that vanish with their session
//   programs/      program_api.h     run the clients that last longer than a call
//   streams/       keep_alive.h      renew a lease on one stream, and give it up after a TTL without an answer
//                  watch_stream.h    open a broken stream again, after the last revision that arrived
//   connections/   unary_call.h      log in, and repeat a failed request if retry.h says that this is safe
//                  connection.h      dial every endpoint, back off, ping, and choose one that is ready
//
// A call and a stream do not know who uses them. They return their result, and client.cc hands it to its caller. The
// upper three folders are not so strictly layered: the lock recipe asks etcdctl/lock_command.h what to print and do.
//
// A client sees little of what happens to a member. If the member crashes, its connections close, and the client moves
// on at once. If it is paused or cut off, its connections only fall silent, and it takes a deadline or a ping to find
// that out. If it is cut off from its peers alone, the connections are fine, and the client keeps using it.
//
// Example: the endpoints are n1 and n2, and n1 crashes while it has a get, a put, a watch and a keep-alive stream.
//
//   the get         is sent again, to n2. Reading twice does no harm.
//   the put         fails. It may be in the log already, and a second copy could overwrite a later write.
//   the watch       resumes at n2, from the revision after its last event. Its reader notices nothing.
//   the keep-alive  opens a new stream at n2 after half a second. The lease is safe if n2 answers within its TTL.
//   the connection  to n1 is dialed again after 1 s, then after 1.6 s, 2.56 s, and so on.
//
// Each of these choices is recorded with its reason (decision.h). This header is the interface to the simulator. To
// begin, follow one put down the layers and up again:
//
//   etcdctl/command.cc          begin_command       chooses the call's options, such as its deadline
//   open_calls.cc               open_call           gives it a number and a place in the history
//   connections/unary_call.cc   unary_call          sends the request, retries it, and returns a result
//   client.cc                   on_call_answer      brings the call its answer, and the caller its result
//   etcdctl/command.cc          on_command_result   ends the command, or sends its next request
//
// Then read streams/watch_stream.h, streams/keep_alive.h and concurrency/lock_program.cc. On a first reading, take a
// few marks in the code like this:
// - A comment with three slashes is the sentence that the debugger shows for the condition below it.
// - release_does() marks where etcd's releases differ, and has_correction() is true except in old saved runs.
// - is_simple() is false. It leads to simple/, a smaller library for the Rafts that students write.
// - style.as_etcdctl is true for a command that was typed as etcdctl. The console's own commands run through the same
//   code, also in etcdctl/, but differ in some deadlines and retries, and in how they end a session.
// - record() and the notes only tell the user what has happened.
// Nor do you need legacy/, v2_watch.h or external_clients.h, which brings real programs into a simulation.
//
//   invariant: a call's timestamps and response never change once set, so calls() is the client's history.
//   also in: client_lookups.cc, external_clients.cc
//   from: etcd client/v3 (client.go, retry_interceptor.go, watch.go, lease.go, concurrency); grpc-go clientconn.go
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/containers/copy_on_write.h"
#include "server/simulator/effects.h"
#include "server/simulator/packet.h"
#include "sim/client/commands.h"
#include "sim/client/state.h"

namespace orrery::client {

class Client {
 public:
  Client() = default;
  Client(std::uint32_t no, std::uint32_t members, ClientKind kind = ClientKind::ClientV3);

  // -- Each of these is one step.
  void submit(server::Effects& effects, const ClientCommand& command,
              const Reachability& network = {});
  void receive(server::Effects& effects, const server::Packet& packet,
               const Reachability& network = {});
  // The call's deadline has passed without an answer.
  void time_out(server::Effects& effects, std::uint64_t call, const Reachability& network = {});
  void wake(server::Effects& effects, TimerId timer, const Reachability& network = {});
  // A member's reach has changed, or it has lost or found its leader. This only moves timers.
  void endpoints_changed(server::Effects& effects, const Reachability& network);
  // Whether endpoints_changed() can have any effect.
  bool follows_endpoints() const;

  std::uint32_t no() const { return state_.no; }
  // The processes that are running.
  const OrderedMap<std::uint64_t, Process>& processes() const { return state_.processes; }
  const Sequence<ClientDecision>& decisions() const { return state_.decisions; }
  // All calls, including completed ones.
  const OrderedMap<std::uint64_t, Call>& calls() const { return state_.calls; }
  // The numbers of the pending calls.
  const OrderedMap<std::uint64_t, bool>& open_calls() const { return state_.open_calls; }
  const LeaseCalls& lease_calls() const { return state_.lease_calls; }
  const OrderedMap<std::uint64_t, Watch>& watches() const { return state_.watches; }
  const Watch* find_watch(std::string_view name) const;
  // The first watch on this stream, or null.
  const Watch* watch_on(std::uint64_t stream) const;
  const OrderedMap<std::uint64_t, Poll>& polls() const { return state_.polls; }
  const Poll* find_poll(std::string_view name) const;
  // Includes the programs that have ended.
  const OrderedMap<std::uint64_t, Program>& programs() const { return state_.programs; }
  const Program* find_program(std::string_view name) const;
  // Whether the client has a watch, a poll or a program with this name.
  bool has(std::string_view name) const;
  const OrderedMap<TimerId, Nanos>& timers() const { return state_.timers; }
  // When the call's process next dials a member whose port is open again. Absent if it has no such dial ahead.
  std::optional<Nanos> promising_dial(const Call& call, Nanos now) const;
  // What watching has cost on the wire. "Old" is etcd v2's long polls, and "new" is v3's streams.
  const WatchCost& old_traffic() const { return state_.old_traffic; }
  const WatchCost& new_traffic() const { return state_.new_traffic; }
  const ExternalClients& external_clients() const { return state_.external_clients; }
  // For display only. A member that was simulated alone is n1 to its client. When several such members are shown as
  // one cluster, this relabels the client's calls and watches as having gone to `member`.
  void stand_at(std::uint32_t member);
  // The number the next call will get.
  std::uint64_t next_call() const { return state_.next_call; }
  PendingClientWork take_pending_work();

  template <class F>
  void fields(F&& f) const {
    state_.fields(f);
  }
  friend bool operator==(const Client&, const Client&) = default;

 private:
  ClientState state_;
};

}  // namespace orrery::client

extern template class orrery::CopyOnWrite<orrery::client::Client>;
