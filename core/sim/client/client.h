// Client simulates an etcd client inside the world and records the history of its calls and watches. Each call or
// watch behaves like one etcdctl process: a call has a deadline, and a watch has its own stream unless it shares one.
// A request that was definitely not handled is retried at the next endpoint; one that may have been is retried only
// if it is repeatable. A watch whose connection breaks resumes after the last revision it saw. An authenticated call
// fetches a token first, unless the client keeps its token, and a new one if that is rejected.
//   invariant: a call's timestamps and response never change once set, so calls() is the client's history.
//   in: client.cc (calls), each_endpoint.cc, retry.cc, streams.cc (watches), flow_control.cc, v2_watch.cc,
//            programs.cc, external_clients.cc
//   from: etcd clientv3 retry.go, retry_interceptor.go, watch.go, client.go; etcdctl's --command-timeout
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/containers/copy_on_write.h"
#include "base/containers/ordered_map.h"
#include "base/field_reflection.h"
#include "server/effects.h"
#include "server/packet.h"
#include "sim/client/calls.h"
#include "sim/client/commands.h"
#include "sim/client/program.h"

namespace orrery::client {

// Identifies a client's timer, which wakes a program, resumes a watch or retries a call.
struct TimerId {
  enum class Kind : std::uint8_t { Program, Watch, Call };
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

// The error of a call whose deadline has passed, as Go's context package words it.
inline Error deadline_exceeded(const server::Effects& effects) {
  return {.code = Errc::Timeout,
          .detail = std::string(kContextDeadline),
          .hashes_prose = effects.settings().hashes_prose()};
}

class Client {
 public:
  Client() = default;
  Client(std::uint32_t no, std::uint32_t endpoints) : no_(no), endpoints_(endpoints) {}

  void submit(server::Effects& effects, const ClientCommand& command);
  void receive(server::Effects& effects, const server::Packet& packet);
  // The call's deadline has passed without an answer.
  void time_out(server::Effects& effects, std::uint64_t call);
  void wake(server::Effects& effects, TimerId timer);
  // A member has fallen silent or is no longer silent, as Effects::endpoints() shows.
  void endpoints_changed(server::Effects& effects);

  std::uint32_t no() const { return no_; }
  // All calls, including completed ones. Calls, watches, polls and programs are each numbered from 1.
  const OrderedMap<std::uint64_t, Call>& calls() const { return calls_; }
  // The numbers of the pending calls.
  const OrderedMap<std::uint64_t, bool>& open_calls() const { return open_; }
  const OrderedMap<std::uint64_t, Watch>& watches() const { return watches_; }
  const Watch* find_watch(std::string_view name) const;
  // The first watch on this stream, or null.
  const Watch* watch_on(std::uint64_t stream) const;
  const OrderedMap<std::uint64_t, Poll>& polls() const { return polls_; }
  const Poll* find_poll(std::string_view name) const;
  // Includes the programs that have ended.
  const OrderedMap<std::uint64_t, Program>& programs() const { return programs_; }
  const Program* find_program(std::string_view name) const;
  // Whether the client has a watch, a poll or a program with this name.
  bool has(std::string_view name) const;
  const OrderedMap<TimerId, Nanos>& timers() const { return timers_; }
  // The traffic of v2 long polls and of v3 streams.
  const WatchCost& old_traffic() const { return old_traffic_; }
  const WatchCost& new_traffic() const { return new_traffic_; }
  const ExternalClients& external_clients() const { return external_clients_; }
  // Renumbers the only member of the client's own world, for display in a merged cluster.
  void stand_at(std::uint32_t member);
  // The number the next call will get.
  std::uint64_t next_call() const { return next_call_; }
  PendingClientWork take_errands() { return std::exchange(errands_, {}); }

  template <class F>
  void fields(F&& f) const {
    f("no", no_), f("endpoints", endpoints_), f("calls", calls_), f("open", open_);
    f("watches", watches_), f("named", named_), f("on_streams", on_streams_), f("polls", polls_),
        f("programs", programs_), f("timers", timers_);
    f("connections", connections_), f("errands", errands_), f("next_call", next_call_);
    f("next_stream", next_stream_), f("asked", create_count_), f("turns", turns_),
        f("old_traffic", old_traffic_);
    f("new_traffic", new_traffic_);
    // Visited only when there are external clients, so that the digests in older saved runs stay valid.
    if (!external_clients_.empty()) f("guests", external_clients_);
    if (!kept_tokens_.empty()) f("kept_tokens", kept_tokens_);
  }
  friend bool operator==(const Client&, const Client&) = default;

 private:
  friend class ProgramApi;  // what a program can do with its client: programs.cc

  void begin(server::Effects& effects, const BeginCall& command);
  void begin(server::Effects& effects, const BeginWatch& command);
  void begin(server::Effects& effects, const CancelWatch& command);
  void begin(server::Effects& effects, const AskProgress& command);
  void begin(server::Effects& effects, const PauseWatch& command);
  void begin(server::Effects& effects, const BeginPoll& command);
  void begin(server::Effects& effects, const BeginProgram& command);
  void begin(server::Effects& effects, const ExternalClientCommand& command);
  void on(server::Effects& effects, std::uint32_t from, const server::CallAnswer& answer);
  void on(server::Effects& effects, std::uint32_t from, const server::WatchAnswer& answer);
  void on(server::Effects& effects, std::uint32_t from, const server::DataFrame& frame);
  void on(server::Effects& effects, std::uint32_t from, const v2watch::V2WatchResponse& answer);
  void on(server::Effects& effects, std::uint32_t from, const server::ConnectionReset& reset);
  std::uint64_t open_call(server::Effects& effects, Call call, bool for_ever = false);
  void send_call(server::Effects& effects, std::uint64_t number);
  static bool goes_on(Call& call, const server::CallAnswer& answer);
  void logged_in(server::Effects& effects, std::uint64_t number, const server::CallAnswer& answer);
  void finish(server::Effects& effects, std::uint64_t number, server::CallAnswer answer);
  void login_failed(server::Effects& effects, std::uint64_t number, server::CallAnswer answer);
  // The token that the client has kept for this user, or nothing.
  std::string kept_token(const Login& login) const;
  void set_timer(TimerId id, std::optional<Nanos> due);

  // -- each_endpoint.cc
  static void begin_search(Call& call);
  // Handles the response to a request with which a call looks for its endpoints. Returns false for any other.
  bool searches_on(server::Effects& effects, std::uint64_t number,
                   const server::CallAnswer& answer);
  void take_part(server::Effects& effects, std::uint64_t number, server::CallAnswer answer);
  void time_out_part(server::Effects& effects, std::uint64_t number, server::CallAnswer answer);
  void restart_deadline(server::Effects& effects, std::uint64_t number);

  // -- retry.cc
  // The endpoint that follows `via` in round-robin order. An empty `among` means all endpoints.
  std::uint32_t endpoint_after(const std::vector<std::uint32_t>& among, std::uint32_t via) const;
  std::size_t endpoint_count(const std::vector<std::uint32_t>& among) const;
  // Moves `via` past the silent endpoints of `among`. Returns false if all are silent.
  bool skip_silent(const server::Effects& effects, const std::vector<std::uint32_t>& among,
                   std::uint32_t& via) const;
  void connection_lost(server::Effects& effects, std::uint64_t number, bool refused);
  void reconnect(server::Effects& effects, std::uint64_t number);
  void redial_later(server::Effects& effects, std::uint64_t number);
  bool tries_again(server::Effects& effects, std::uint64_t number,
                   const server::CallAnswer& answer);
  void try_next(server::Effects& effects, std::uint64_t number);

  // -- streams.cc
  void open_watch(server::Effects& effects, std::uint64_t number, const std::string& token);
  void put_on_stream(std::uint64_t number, Watch& watch, std::uint64_t stream);
  std::vector<std::uint64_t> watches_on(std::uint64_t stream) const;
  void log_in_for_watch(server::Effects& effects, std::uint64_t number);
  void begin_watch(server::Effects& effects, std::uint64_t number);
  void move_watch(server::Effects& effects, std::uint64_t number);
  std::uint64_t add_watch(server::Effects& effects, Watch watch);
  void send_watch_call(server::Effects& effects, const Watch& watch, server::WatchCall call);
  // Returns 0 if the response is for a canceled watch.
  std::uint64_t watch_for(std::uint32_t from, const server::WatchAnswer& answer) const;
  void cancel_watch(server::Effects& effects, std::uint64_t number);
  // Closes the watch's stream without a cancel request, as the end of its process does.
  void drop_stream(server::Effects& effects, std::uint64_t number);
  void send_cancel(server::Effects& effects, const Watch& watch);
  void leave(server::Effects& effects, Watch& watch, const rpc::WatchResponse& response);
  void watches_lost(server::Effects& effects, std::uint32_t from);
  void resume_stream(server::Effects& effects, std::uint64_t stream);
  void resume_watches(server::Effects& effects, std::vector<std::uint64_t> lost);
  void close_silent_connection(server::Effects& effects, std::uint64_t number);
  bool watches_again(server::Effects& effects, std::uint64_t number);
  void try_elsewhere(server::Effects& effects, std::uint64_t number);
  // Accounts for bytes received on a stream. They count toward the connection's flow-control credit at once, and toward
  // the stream's only when the program reads them.
  void take_bytes(server::Effects& effects, Watch& watch, std::uint64_t bytes);
  void give_credit(server::Effects& effects, const Watch& watch);
  void read_response(server::Effects& effects, std::uint64_t number,
                     const rpc::WatchResponse& response);
  void set_paused(server::Effects& effects, std::uint64_t number, bool paused);

  // -- v2_watch.cc
  void send_poll(server::Effects& effects, std::uint64_t number, const Poll& poll,
                 v2watch::V2Verb verb);
  void close_poll(server::Effects& effects, std::string_view name);
  void poll_connection_lost(server::Effects& effects, std::uint32_t from);

  // -- programs.cc
  void notify_program(server::Effects& effects, std::uint64_t number, const PendingInput& notice);
  void stop_program(server::Effects& effects, std::string_view name);
  void kill_program(server::Effects& effects, std::string_view name);
  void pause_program(server::Effects& effects, std::string_view name, bool paused);
  void after_program(std::uint64_t number);

  std::uint32_t no_ = 0;
  std::uint32_t endpoints_ = 0;  // members n1 .. n<endpoints>
  OrderedMap<std::uint64_t, Call> calls_;
  OrderedMap<std::uint64_t, bool> open_;
  OrderedMap<std::uint64_t, Watch> watches_;
  OrderedMap<std::string, std::uint64_t> named_;  // the first watch of each name
  // The set of (stream, watch) pairs.
  OrderedMap<std::pair<std::uint64_t, std::uint64_t>, bool> on_streams_;
  OrderedMap<std::uint64_t, Poll> polls_;
  OrderedMap<std::uint64_t, Program> programs_;
  OrderedMap<TimerId, Nanos> timers_;
  OrderedMap<std::uint32_t, WatchConnection> connections_;  // by member
  PendingClientWork errands_;
  std::uint64_t next_call_ = 1;
  std::uint64_t next_stream_ = 1;
  std::uint64_t create_count_ = 0;  // counts watch create requests, to put them in order
  std::uint64_t turns_ = 0;         // counts the programs' calls and watches, for the round robin
  WatchCost old_traffic_;
  WatchCost new_traffic_;
  ExternalClients external_clients_;
  OrderedMap<std::string, std::string> kept_tokens_;  // by user name
};

}  // namespace orrery::client

extern template class orrery::CopyOnWrite<orrery::client::Client>;
