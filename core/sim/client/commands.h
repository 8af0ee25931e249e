// Defines the commands that a user can give to a simulated client, as values that are stored in actions.
//   in: client_lookups.cc
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/blob.h"
#include "base/containers/tagged_union.h"
#include "base/field_reflection.h"
#include "proto/rpc/rpc.h"
#include "sim/client/connections/login.h"
#include "sim/client/etcdctl/call_plan.h"
#include "sim/client/external_clients.h"
#include "sim/client/print_style.h"
#include "sim/client/programs/program.h"

namespace orrery::client {

// Starts a unary call. In every command, `line` is the text as typed, for display and for saved runs.
struct BeginCall {
  std::string line;
  std::uint32_t via = 0;  // the member to call; 0 = try the endpoints in order, from n1
  rpc::Request request;
  Login login = {};
  // The endpoints that the call may use. Empty means all members that the client started with.
  std::vector<std::uint32_t> endpoints = {};
  bool each = false;  // sends the request to each of `endpoints` separately
  PrintStyle style = {};
  CallPlan plan = {};

  ORRERY_FIELDS(line, via, request, login, endpoints, each);
  friend bool operator==(const BeginCall&, const BeginCall&) = default;
};

struct BeginWatch {
  std::string line;
  std::uint32_t via = 0;
  std::string name;  // the handle, e.g. "w1"; unique per world
  rpc::WatchCreateRequest request;
  Login login = {};
  // The HTTP/2 stream window in bytes, if this watch opens the connection. 0 means the default.
  std::uint32_t window = 0;
  std::uint32_t frame = 0;  // the maximum frame size
  std::string shares = {};  // the name of another watch of this client, whose stream to share
  PrintStyle style = {};
  bool needs_leader = false;  // like `style`, it follows from `line` and so is not in digests
  std::vector<std::uint32_t> endpoints = {};  // as in BeginCall; it follows from `line`
  bool small_buffers = false;  // see WatchCall::small_buffers; it follows from `line`

  ORRERY_FIELDS(line, via, name, request, login, window, frame, shares);
  friend bool operator==(const BeginWatch&, const BeginWatch&) = default;
};

// Ends a watch, a poll or a program.
struct CancelWatch {
  std::string line;
  std::string name;
  // Its process is killed, and so cleans nothing up. It follows from `line` and so is not in digests.
  bool kills = false;

  ORRERY_FIELDS(line, name);
  friend bool operator==(const CancelWatch&, const CancelWatch&) = default;
};

// Requests a progress notification on a watch's stream.
struct AskProgress {
  std::string line;
  std::string name;

  ORRERY_FIELDS(line, name);
  friend bool operator==(const AskProgress&, const AskProgress&) = default;
};

// Makes a watch's reader stop or resume reading. Flow-control credit is returned only for bytes that were read.
struct PauseWatch {
  std::string line;
  std::string name;
  bool paused = true;
  bool app_only = false;  // see Watch::app_paused. It follows from `line` and so is not in digests

  ORRERY_FIELDS(line, name, paused);
  friend bool operator==(const PauseWatch&, const PauseWatch&) = default;
};

// Starts an etcd v2 watcher, which makes one long poll after another on its own connection.
struct BeginPoll {
  std::string line;
  std::uint32_t via = 0;
  std::string name;  // unique per world, among watches too
  Blob key;
  bool recursive = false;
  std::int64_t after = 0;  // watch from the index after this; 0 = from the next event

  ORRERY_FIELDS(line, via, name, key, recursive, after);
  friend bool operator==(const BeginPoll&, const BeginPoll&) = default;
};

// Starts a client program (program.h), which runs until it finishes or is canceled by name.
struct BeginProgram {
  std::string line;
  std::uint32_t via = 0;
  std::string name;  // unique per world, among watches too
  Login login = {};
  Work work;
  PrintStyle style = {};
  std::vector<std::uint32_t> endpoints = {};  // as in BeginCall; it follows from `line`

  ORRERY_FIELDS(line, via, name, login, work);
  friend bool operator==(const BeginProgram&, const BeginProgram&) = default;
};

using ClientCommand = OneOf<BeginCall, BeginWatch, CancelWatch, AskProgress, PauseWatch, BeginPoll,
                            BeginProgram, ExternalClientCommand>;
// The command as one line, without its client.
std::string line_of(const ClientCommand& command);
// The name of the watch, poll or program that the command starts, or null if it starts none.
const std::string* new_watch_name(const ClientCommand& command);

}  // namespace orrery::client
