// The client: how a program gets answers from a cluster whose members fail. Start reading here.
//
// Raft keeps the cluster going when a member fails, but a program gains nothing from that unless its client finds
// another member. This folder models etcd's Go client, clientv3, with the gRPC library below it and etcdctl above it.
// Each layer has a folder and one job, and hides one kind of failure from the layer above:
//
//   etcdctl/       command.h         give each command its deadline, its requests and its words
//   concurrency/   lock_program.cc   take turns in a mutex or an election, by keys that vanish with their session
//   streams/       keep_alive.h      renew a lease on one stream, and give it up after a TTL without an answer
//                  watch_stream.h    open a broken stream again, after the last revision that arrived
//   connections/   unary_call.h      log in, and repeat a failed request if retry.h says that this is safe
//                  connection.h      dial every endpoint, back off, ping, and choose one that is ready
//
// Beside them, programs/ runs the clients that last longer than a call, and simple/ is a smaller library for members
// that speak no gRPC (library.h).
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
// Each of these choices is recorded with its reason (decision.h). This header is the interface to the simulator, and
// client.cc hands each event to its layer. To begin, follow one put down the layers and up again:
//
//   etcdctl/command.cc          begin            gives the command its deadline, and calls open_call
//   connections/unary_call.cc   send_call        chooses an endpoint, and sends the request
//                               on_call_answer   retries, or passes the last attempt's answer to conclude
//   etcdctl/compound_calls.cc   take_response    sends the command's next request, or finishes it
//
// A watch begins at open_watch in streams/watch_stream.cc, and its events arrive in streams/watch_responses.cc. A lease
// is renewed from start_keep_alive in streams/keep_alive.cc on. Tests of the server model keep runs replayable that an
// earlier Orrery saved. The newest model is etcd's behavior, so you can skip the other branches.
//
//   invariant: a call's timestamps and response never change once set, so calls() is the client's history.
//   from: etcd client/v3 (client.go, retry_interceptor.go, watch.go, lease.go, concurrency); grpc-go clientconn.go
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "base/containers/copy_on_write.h"
#include "server/simulator/effects.h"
#include "server/simulator/packet.h"
#include "sim/client/commands.h"
#include "sim/client/state.h"

namespace orrery::client {

struct ClientContext;

class Client {
 public:
  Client() = default;
  Client(std::uint32_t no, std::uint32_t members, ClientKind kind = ClientKind::ClientV3)
      : state_{.no = no, .members = members, .kind = kind} {}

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
  // The traffic of v2 long polls and of v3 streams.
  const WatchCost& old_traffic() const { return state_.old_traffic; }
  const WatchCost& new_traffic() const { return state_.new_traffic; }
  const ExternalClients& external_clients() const { return state_.external_clients; }
  // Renumbers the only member of the client's own world, for display in a merged cluster.
  void stand_at(std::uint32_t member);
  // The number the next call will get.
  std::uint64_t next_call() const { return state_.next_call; }
  PendingClientWork take_pending_work() { return std::exchange(state_.pending_work, {}); }

  template <class F>
  void fields(F&& f) const {
    state_.fields(f);
  }
  friend bool operator==(const Client&, const Client&) = default;

 private:
  // The handlers of commands and messages. Each is defined in the file of its subject.
  static void begin(ClientContext& context, const BeginCall& command);
  static void begin(ClientContext& context, const BeginWatch& command);
  static void begin(ClientContext& context, const CancelWatch& command);
  static void begin(ClientContext& context, const AskProgress& command);
  static void begin(ClientContext& context, const PauseWatch& command);
  static void begin(ClientContext& context, const BeginPoll& command);
  static void begin(ClientContext& context, const BeginProgram& command);
  static void begin(ClientContext& context, const ExternalClientCommand& command);
  static void on(ClientContext& context, std::uint32_t from, const server::WatchAnswer& answer);
  static void on(ClientContext& context, std::uint32_t from, const server::DataFrame& frame);
  static void on(ClientContext& context, std::uint32_t from,
                 const v2watch::V2WatchResponse& answer);

  ClientState state_;
};

}  // namespace orrery::client

extern template class orrery::CopyOnWrite<orrery::client::Client>;
