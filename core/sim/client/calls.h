// Defines a simulated client's records of its calls, watches and v2 polls: each request and the responses received so
// far.
//   invariant: a call's timestamps and response never change once set.
//   in: unary_call.cc, watch_stream.cc, watch_responses.cc, v2_watch.cc
//   from: etcd clientv3 watch.go (watcherStream: nextRev), retry.go
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/containers/sequence.h"
#include "base/field_reflection.h"
#include "proto/rpc/rpc.h"
#include "server/simulator/packet.h"
#include "sim/client/connections/login.h"
#include "sim/client/connections/process.h"
#include "sim/client/decision.h"
#include "sim/client/etcdctl/call_plan.h"
#include "sim/client/etcdctl/print_style.h"
#include "v2watch/messages.h"

namespace orrery::client {

// One endpoint's response to a call that goes to each endpoint separately.
struct CallPart {
  enum class Stage : std::uint8_t { Request, Login, Alarms };
  std::uint32_t via = 0;
  Nanos took;
  server::CallAnswer answer;
  Stage stage = Stage::Request;  // what `answer` responds to

  ORRERY_FIELDS(via, took, answer);
  friend bool operator==(const CallPart&, const CallPart&) = default;
};

// A call's way to its auth token.
struct CallAuth {
  std::string token;              // from the last Authenticate
  bool is_pending = false;        // an Authenticate request is under way
  bool is_first = false;          // the process is making its client, which --dial-timeout limits
  bool has_failed = false;        // the call's answer is the error from Authenticate
  std::vector<Error> rejections;  // the errors after which the call logged in again

  friend bool operator==(const CallAuth&, const CallAuth&) = default;
};

struct Call {
  // -- What was asked, and by whom
  std::string line;
  rpc::Request request;
  Login login = {};
  std::uint64_t process = 0;
  std::uint64_t program = 0;          // the program that made the call; 0 = the user
  std::uint64_t login_for_watch = 0;  // the watch that the token is for; 0 = none
  bool is_keep_alive = false;         // it belongs to its program's keep-alive stream

  // -- Connections and retries
  std::vector<std::uint32_t> endpoints;  // those that it may use; empty = all
  std::uint32_t via = 0;  // the member that it was last sent to, or else the one to try next
  bool fixed_via = false;
  std::uint32_t attempts = 1;  // the first, and one for each retry
  SendState progress = SendState::Sent;
  Nanos asked;  // when the pending request was sent
  // The pending request was sent ahead of a handshake that is still incomplete, so no member has handled it.
  bool is_connecting = false;
  std::optional<Setback> setback;  // why its last attempt failed, until it makes the next
  CallAuth auth;

  // -- Its times and its result
  Nanos invoked;
  Nanos deadline;
  bool has_deadline = true;  // if not, `deadline` is far in the future, and never passes
  std::optional<Nanos> returned;
  std::optional<server::CallAnswer> answer;  // set together with `returned`
  Sequence<Blob> chunks;                     // the snapshot chunks received so far

  // -- etcdctl, whose commands can take several requests
  PrintStyle style;
  CallPlan plan;      // what is left of it
  bool each = false;  // it goes to each endpoint in turn, and `parts` has the responses
  std::vector<CallPart> parts;
  std::vector<rpc::Request> auxiliary;   // the requests to send, one by one, before `request`
  std::vector<rpc::AlarmMember> alarms;  // the alarms disarmed so far

  bool hashes_all = false;  // not state: see digests_omit_client_progress()

  // The request that the call is busy with, once it has logged in.
  const rpc::Request& pending_request() const {
    return auxiliary.empty() ? request : auxiliary.front();
  }
  // Whether it goes to each endpoint in turn and is at one of them now, so that no other will do.
  bool is_at_own_endpoint() const {
    const bool logs_in_once = auth.is_pending && plan.logins == CallPlan::Logins::Once;
    return each && plan.lists_members_at.empty() && !logs_in_once;
  }

  // Digests fix this order. `style` follows from `line`.
  template <class F>
  void fields(F&& f) const {
    f("line", line), f("request", request), f("via", via), f("fixed_via", fixed_via);
    f("endpoints", endpoints), f("each", each), f("parts", parts), f("asked", asked);
    f("attempts", attempts), f("auxiliary", auxiliary), f("alarms", alarms), f("login", login);
    f("logging_in", auth.is_pending), f("token", auth.token), f("login_failed", auth.has_failed);
    f("login_for_watch", login_for_watch), f("program", program), f("invoked", invoked);
    f("deadline", deadline), f("returned", returned), f("answer", answer), f("chunks", chunks);
    if (!hashes_all) return;
    f("process", process), f("is_keep_alive", is_keep_alive), f("progress", progress);
    f("is_connecting", is_connecting), f("setback", setback), f("is_first_login", auth.is_first);
    f("token_rejections", auth.rejections), f("keeps_token", login.keeps_token);
    f("has_deadline", has_deadline), f("plan", plan);
  }
  friend bool operator==(const Call&, const Call&) = default;
};

struct Watch {
  // Resuming: its connection broke, and it will ask for the revisions that it has not seen.
  // Leaving: it was canceled while its create request was pending.
  enum class State : std::uint8_t { Opening, Open, Resuming, Leaving, Canceled };
  std::string line;
  std::string name;           // empty if a program owns the watch
  std::uint64_t stream = 0;   // several watches may share one
  std::uint64_t program = 0;  // the program that gets the response; 0 = the user
  std::uint32_t via = 0;
  bool fixed_via = false;
  std::uint32_t attempts = 1;      // streams opened since the last response
  std::uint64_t resumed = 0;       // the number of times that it has resumed
  std::int64_t next_revision = 0;  // the revision to resume from; 0 until the first response
  Login login;
  rpc::WatchCreateRequest request;
  State state = State::Opening;
  bool canceling = false;  // it is still Open, but its cancel request has been sent
  std::uint64_t create_order =
      0;                      // its position among the stream's pending creations; 0 = not pending
  std::int64_t watch_id = 0;  // from the created response
  Sequence<rpc::WatchResponse> responses;
  std::uint64_t events = 0;  // delivered so far
  bool paused = false;       // a stalled process or raw gRPC client: nothing reads the stream
  Sequence<rpc::WatchResponse> unread;  // arrived while paused
  std::uint64_t held_bytes = 0;         // bytes received on the stream but not read yet
  std::uint64_t read_bytes = 0;   // bytes read whose flow-control credit has not been returned yet
  std::uint32_t window = 65'535;  // the flow-control window of the connection that it opens
  std::uint32_t frame = 0;        // that connection's maximum frame size
  PrintStyle style;
  bool needs_leader = false;   // see BeginWatch::needs_leader
  bool small_buffers = false;  // see WatchCall::small_buffers
  // Only the application has stopped. etcd's Go client then keeps reading the stream into a buffer that has no bound
  // (watcherStream.buf), so the member sees no backpressure.
  bool app_paused = false;
  Sequence<rpc::WatchResponse> buffered;
  std::uint64_t buffered_events = 0;
  std::uint64_t buffered_bytes = 0;      // as encoded on the wire
  std::vector<std::uint32_t> endpoints;  // as in Call
  std::uint64_t process = 0;
  SendState progress = SendState::Sent;
  std::optional<Setback> setback;  // why its last stream ended, until it opens the next
  bool awaits_ping = false;        // only for the simple client
  bool hashes_all = false;         // not state: see digests_omit_client_progress()

  bool is_read() const { return !paused && !app_paused; }

  template <class F>
  void fields(F&& f) const {
    f("line", line), f("name", name), f("stream", stream), f("program", program), f("via", via);
    f("fixed_via", fixed_via), f("attempts", attempts), f("resumed", resumed);
    f("next_revision", next_revision), f("login", login), f("request", request), f("state", state);
    f("canceling", canceling), f("asked", create_order), f("watch_id", watch_id);
    f("responses", responses), f("events", events), f("paused", paused), f("unread", unread);
    f("held_bytes", held_bytes), f("read_bytes", read_bytes), f("window", window),
        f("frame", frame);
    // Visited only when set, so that the digests in older saved runs stay valid.
    if (app_paused) f("app_paused", app_paused), f("buffered", buffered);
    if (!endpoints.empty()) f("endpoints", endpoints);
    if (awaits_ping) f("awaits_ping", awaits_ping);
    if (small_buffers) f("small_buffers", small_buffers);
    if (!hashes_all) return;
    f("process", process), f("progress", progress), f("setback", setback);
    f("needs_leader", needs_leader);
  }
  friend bool operator==(const Watch&, const Watch&) = default;
};
std::string_view to_text(Watch::State state);

// A connection to a member that carries watch streams.
struct WatchConnection {
  bool open = false;
  std::uint64_t taken = 0;  // bytes received whose flow-control credit has not been returned yet
  std::uint32_t window = 65'535;  // the stream window, from the watch that opened it
  std::uint32_t frame = 0;        // the maximum frame size, from the same watch

  ORRERY_FIELDS(open, taken, window, frame);
  friend bool operator==(const WatchConnection&, const WatchConnection&) = default;
};

// A client's traffic for one version of the watch API.
struct WatchCost {
  std::uint64_t connections = 0;  // the connections that are open now
  std::uint64_t opened = 0;       // all connections ever opened
  std::uint64_t requests = 0;
  std::uint64_t bytes_sent = 0;
  std::uint64_t bytes_received = 0;
  std::uint64_t events = 0;
  std::uint64_t lost = 0;  // the revisions or v2 indexes missed because the history was gone

  WatchCost& operator+=(const WatchCost& other);

  ORRERY_FIELDS(connections, opened, requests, bytes_sent, bytes_received, events, lost);
  friend bool operator==(const WatchCost&, const WatchCost&) = default;
};

struct Poll {
  enum class State : std::uint8_t { Waiting, Closed, Broken };
  std::string line;
  std::string name;
  std::uint32_t via = 0;
  std::uint32_t attempts = 1;  // endpoints tried since the last answer
  Blob key;
  bool recursive = false;
  State state = State::Waiting;
  std::int64_t next_index = 0;  // the next index wanted; 0 = the next event
  Sequence<v2watch::V2WatchResponse> answers;
  std::uint64_t events = 0;
  std::uint64_t lost = 0;     // the indexes missed because they had left v2's event history
  std::uint64_t rereads = 0;  // full rereads after error 401

  ORRERY_FIELDS(line, name, via, attempts, key, recursive, state, next_index, answers, events, lost,
                rereads);
  friend bool operator==(const Poll&, const Poll&) = default;
};
std::string_view to_text(Poll::State state);

}  // namespace orrery::client
