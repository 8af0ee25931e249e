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
#include "sim/client/call_plan.h"
#include "sim/client/decision.h"
#include "sim/client/login.h"
#include "sim/client/print_style.h"
#include "sim/client/process.h"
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

struct Call {
  std::string line;
  rpc::Request request;
  std::uint32_t via = 0;  // the member that it was last sent to, or else the one to try next
  bool fixed_via = false;
  // The endpoints that the call may use. Empty means all that the client knows.
  std::vector<std::uint32_t> among;
  bool each = false;  // it goes to each endpoint in turn, and `parts` has the responses
  std::vector<CallPart> parts;
  Nanos asked;                 // when the pending request was sent
  std::uint32_t attempts = 1;  // the first, and one for each retry
  // Auxiliary requests that etcdctl sends, one by one, before the call itself.
  std::vector<rpc::Request> asides;
  std::vector<rpc::AlarmMember> alarms;  // the alarms disarmed so far
  Login login = {};
  bool logging_in = false;       // an Authenticate request is pending
  std::string token;             // the auth token from the last Authenticate
  bool login_failed = false;     // `answer` is the error from Authenticate
  std::uint64_t watches_on = 0;  // the watch that the token is for; 0 = none
  std::uint64_t program = 0;     // the program that made the call; 0 = the user
  Nanos invoked;
  Nanos deadline;
  std::optional<Nanos> returned;
  std::optional<server::CallAnswer> answer;  // set together with `returned`
  Sequence<Blob> chunks;                     // the snapshot chunks received so far
  PrintStyle style;
  CallPlan plan;  // what is left of it
  // The pending request was sent ahead of a handshake that is still incomplete, so no member has handled it.
  bool is_connecting = false;
  std::vector<Error> token_rejections;  // the errors after which it logged in again
  std::uint64_t process = 0;
  SendState progress = SendState::Sent;
  std::optional<Setback> setback;  // why its last attempt failed, until it makes the next
  bool has_deadline = true;        // if not, `deadline` is far in the future, and never passes
  bool is_first_login = false;     // etcdctl has yet to log in, for which it allows --dial-timeout
  bool is_keep_alive = false;      // it belongs to its program's keep-alive stream

  // Whether it is at one of the endpoints that it visits in turn, and cannot use another instead.
  bool is_visiting() const {
    const bool logs_in_once = logging_in && plan.logins == CallPlan::Logins::Once;
    return each && plan.lists_members_at.empty() && !logs_in_once;
  }

  ORRERY_FIELDS(line, request, via, fixed_via, among, each, parts, asked, attempts, asides, alarms,
                login, logging_in, token, login_failed, watches_on, program, invoked, deadline,
                returned, answer, chunks);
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
  bool needs_leader = false;  // see BeginWatch::needs_leader
  // Only the application has stopped. etcd's Go client then keeps reading the stream into a buffer that has no bound
  // (watcherStream.buf), so the member sees no backpressure.
  bool app_paused = false;
  Sequence<rpc::WatchResponse> buffered;
  std::uint64_t buffered_events = 0;
  std::uint64_t buffered_bytes = 0;  // as encoded on the wire
  std::vector<std::uint32_t> among;  // as in Call
  std::uint64_t process = 0;
  SendState progress = SendState::Sent;
  std::optional<Setback> setback;  // why its last stream ended, until it opens the next
  bool awaits_ping = false;        // only for old_client.h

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
    if (!among.empty()) f("among", among);
    if (awaits_ping) f("awaits_ping", awaits_ping);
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
