// A ClientRecording is what real clients asked and were told during a run, with the faults in between, in order. The
// world forgets a real client's call once it has ended, so reading one means playing the run.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/progress_callback.h"
#include "script/console/syntax/request_parts.h"
#include "sim/timeline.h"

namespace orrery::scenario {

// What a client was told. It has neither if the client gave up or lost its connection first.
struct AttemptResult {
  std::optional<Error> error = {};
  std::optional<rpc::Response> response = {};
};

// One attempt of a request at one member, or one watch on one stream.
struct RecordedAttempt {
  std::uint32_t client = 0;
  std::uint32_t via = 0;
  rpc::Request request = {};
  std::string user = {};  // NAME:PASSWORD
  Nanos sent = {};
  std::optional<Nanos> ended = {};  // of a watch: when it was created
  AttemptResult result = {};

  // -- of a watch
  std::optional<rpc::WatchCreateRequest> watch = {};
  std::vector<rpc::WatchResponse> updates = {};
  std::optional<std::size_t> shares = {};  // another watch that was open on its stream

  // -- its line
  std::string name = {};
  bool is_referred_to = false;
  std::string command = {};   // without the flags that all lines have
  std::string left_out = {};  // why no line can say it
  // A member rejected its token, and the program logged in and sent it again. The line of that attempt does the same.
  bool is_repeated = false;
};

struct RecordingEvent {
  enum class Kind : std::uint8_t { Send, Result, Update, Line, OfWatch };
  Kind kind = Kind::Send;
  std::size_t attempt = 0;
  // A Line is a fault, or a command of a simulated client. That of OfWatch has {} in the place of the watch's name.
  std::string line = {};
  Nanos time = {};
  Nanos last_timer = {};  // when the cluster last did something by itself
  bool follows_steps =
      false;  // the cluster has taken steps since the last thing that was done to it
};

struct ClientRecording {
  std::vector<RecordedAttempt> attempts;
  std::vector<RecordingEvent> events;  // the last is an empty Line, at the end of the run
  script::ForeignIds ids;
  std::vector<std::vector<Nanos>> stops_and_starts;  // of each member, n1 first

  bool is_down(std::uint32_t member, Nanos time) const;
};

// Whether real clients took part in the current branch, and nothing else came from outside the simulator.
bool is_recording(const sim::Timeline& timeline);
// requires: is_recording(). Errors: Budget, if it was canceled.
Result<ClientRecording> read_recording(const sim::Timeline& timeline,
                                       const ProgressCallback& progress);

// Null unless the request renews a lease.
const rpc::LeaseKeepAliveRequest* renewal_in(const rpc::Request& request);

}  // namespace orrery::scenario
