// The variables of a watch, which are also the history's record of it. They come in three parts, one for each file
// that works on them:
//
//   Watch        watch_stream.h      what it watches, at which member, and where it would resume
//   WatchReader  watch_responses.h   what has arrived, and how much of that the application has taken
//   WatchWindow  flow_control.h      how many bytes the member may still send
//
//   in: watch_stream.cc, flow_control.cc, legacy/digests.cc
//   from: etcd client/v3/watch.go (watcherStream)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/containers/sequence.h"
#include "base/digest.h"
#include "base/field_reflection.h"
#include "proto/rpc/rpc.h"
#include "sim/client/connections/login.h"
#include "sim/client/decision.h"
#include "sim/client/print_style.h"
#include "sim/client/streams/stream_phase.h"

namespace orrery::client {

struct WatchReader {
  Sequence<rpc::WatchResponse> responses;  // those that the application has taken
  std::uint64_t events = 0;                // in them

  // Nothing reads the stream, as in a stalled process. The responses stay in gRPC's buffer.
  bool paused = false;
  Sequence<rpc::WatchResponse> unread;

  // Only the application has stopped. clientv3 keeps reading the stream, into a buffer that has no bound.
  bool app_paused = false;
  Sequence<rpc::WatchResponse> buffered;
  std::uint64_t buffered_events = 0;
  std::uint64_t buffered_bytes = 0;  // as encoded on the wire

  bool is_read() const { return !paused && !app_paused; }

  ORRERY_FIELDS(responses, events, paused, unread, app_paused, buffered);
  friend bool operator==(const WatchReader&, const WatchReader&) = default;
};

struct WatchWindow {
  std::uint32_t window = 65'535;  // the flow-control window of the connection that the watch opens
  std::uint32_t frame = 0;        // that connection's maximum frame size
  bool small_buffers = false;     // see server::WatchCall::small_buffers
  std::uint64_t held_bytes = 0;   // received on the stream, but not read yet
  std::uint64_t read_bytes = 0;   // read, but their credit has not been returned yet

  ORRERY_FIELDS(window, frame, small_buffers, held_bytes, read_bytes);
  friend bool operator==(const WatchWindow&, const WatchWindow&) = default;
};

// The ID of a watch until its create response arrives.
inline constexpr std::int64_t kNoWatchId = -1;

// `state` is how far the watch has come, and `phase` is how far the stream below it has (stream_phase.h). `canceling`
// marks a watch whose end has been asked for:
//
//   moment                                    state      phase                                    canceling
//   on its way to a member                    Opening    AwaitConnection, AwaitLogin or BackOff   no
//   its create request is sent                Opening    Open                                     no
//   the member has created it                 Open       Open                                     no
//   its stream has broken                     Resuming   any, as for Opening                      no
//   canceled before the create response       Leaving    as before                                no
//   canceled later, and not yet confirmed     Open       Open                                     yes
struct Watch : WatchReader, WatchWindow {
  // What its reader would say of it.
  enum class State : std::uint8_t {
    Opening,   // no member has created it yet
    Open,      // a member sends it events
    Resuming,  // its stream has ended, and it will ask for the revisions that it has not seen
    Leaving,   // it was canceled while its create request was pending
    Canceled
  };

  // -- What was asked, and by whom
  std::string line;  // the command as it was typed
  std::string name;  // empty if a program owns the watch
  rpc::WatchCreateRequest request;
  Login login;
  PrintStyle style;
  bool needs_leader = false;             // a member without a leader is to end its stream
  std::vector<std::uint32_t> endpoints;  // those that it was given; empty = all
  bool fixed_via = false;                // it was given only `via`
  std::uint64_t process = 0;
  std::uint64_t program = 0;  // the program that gets the responses; 0 = the user

  // -- The watch
  State state = State::Opening;
  std::int64_t next_revision = 0;  // the revision to resume from; 0 until the first response
  std::uint64_t resumed = 0;       // the number of times that it has resumed
  std::uint64_t create_order = 0;  // its turn among the pending creations; 0 = not pending
  std::int64_t watch_id = 0;       // the member's number for it, from the create response
  bool canceling = false;          // it is still Open, but its cancel request has been sent

  // -- Its stream, which several watches may share
  std::uint64_t stream = 0;
  StreamPhase phase = StreamPhase::Open;
  std::uint32_t via = 0;           // the stream's member, or else the one to try next
  std::uint32_t attempts = 1;      // streams opened since the last response
  std::optional<Setback> setback;  // why its last stream ended, until it opens the next

  bool awaits_ping = false;  // only for the simple client
  bool hashes_all = false;   // not state: see digests_omit_client_progress()

  template <class F>
  void fields(F&& f) const {
    f("line", line), f("name", name), f("request", request), f("login", login);
    f("needs_leader", needs_leader), f("endpoints", endpoints), f("fixed_via", fixed_via);
    f("process", process), f("program", program), f("state", state);
    f("next_revision", next_revision), f("resumed", resumed), f("create_order", create_order);
    f("watch_id", watch_id), f("canceling", canceling), f("stream", stream), f("phase", phase);
    f("via", via), f("attempts", attempts), f("setback", setback), f("awaits_ping", awaits_ping);
    WatchReader::fields(f), WatchWindow::fields(f);
  }
  Digest digest() const;
  friend bool operator==(const Watch&, const Watch&) = default;
};
std::string_view to_text(Watch::State state);

// The flow control of the connection that carries a client's watch streams to one member.
struct WatchConnection {
  bool open = false;
  std::uint64_t taken = 0;        // bytes received whose credit has not been returned yet
  std::uint32_t window = 65'535;  // the stream window, from the watch that opened it
  std::uint32_t frame = 0;        // the maximum frame size, from the same watch

  ORRERY_FIELDS(open, taken, window, frame);
  friend bool operator==(const WatchConnection&, const WatchConnection&) = default;
};

// A client's traffic for one version of the watch API. It is only counted, so that a user can compare v2 with v3.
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

}  // namespace orrery::client
