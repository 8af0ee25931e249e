// TracedRequest is the record of one client call or watch: what was asked, the steps at which it passed each layer, and
// what the client was told. The record covers the whole branch, so its readers take the position that they look from.
//   units: a step is identified by the timeline position that it leads to; step 0 means "has not happened"
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"
#include "base/strong_types.h"
#include "proto/rpc/rpc.h"

namespace orrery::trace {

// Requests are numbered from 1, in the order in which they began. 0 means none.
using RequestNumber = std::uint32_t;

// The first and last key of a request, as etcd writes them: an empty `range_end` means the key alone, and "\0" every
// key from it on.
struct KeyRange {
  Blob key;
  Blob range_end;

  friend bool operator==(const KeyRange&, const KeyRange&) = default;
};

// A point that a request passed. The comments say what Milestone::number and Milestone::detail hold.
enum class TraceStage : std::uint8_t {
  Received,  // a handler or a watch stream took the request; a watch's ID, or -1 if it was refused
  Phase,     // the handler entered another phase; the CallPhase
  Proposed,  // the member that it knew as the leader; the request ID
  Appended,  // the entry's index
  Synced,    // the entry's index
  Overwritten,  // the entry's index
  Committed,    // on the leader, the voters that had the entry on disk; all voters
  Checked,  // the member evaluated the request; its auth revision, or 0 while authentication is off
  Notified,          // the number of watchers
  Written,           // the new revision
  Applied,           // the entry's index
  ReadIndexSent,     // the member that it knew as the leader
  ReadIndexKnown,    // the read index
  ReadIndexApplied,  // the read index
  Refused,           // a member decided on an error; the Errc
  Responded,         // the handler sent its response; the Errc, or -1; the message's number
  Delivered,         // the client received that response; the Errc, or -1
  Crashed,           // the member stopped while it had work for the request
  Placed,  // the watcher joined a group; the watch::Place; the first revision that it still needed
  Unwatched,  // the watcher was removed
  Events,     // the client received events; the revision of the last one; their count
  Paused,     // 1 if the client stopped reading, 0 if it resumed
};

struct Milestone {
  TraceStage stage = TraceStage::Received;
  std::uint32_t member = 0;  // 0 = at the client
  std::size_t step = 0;
  Nanos when = {};
  std::int64_t number = 0;
  std::uint64_t detail = 0;
  std::uint64_t handler = 0;  // its number on `member`; 0 = the milestone is not one handler's
};

// How far an attempt of a call has come, which is also what it waits for.
enum class AttemptProgress : std::uint8_t {
  InFlight,     // no member has received it
  Handling,     // its handler is in a phase that is not listed here
  Proposing,    // Raft has not taken it
  Forwarded,    // it was proposed, and no log has it
  Replicating,  // its entry is not committed
  Applying,     // its entry is committed
  ReadIndex,
  CatchingUp,  // the member has not applied the log up to the read index
  Responded,
  Delivered,
  Crashed,
};

// One RPC of a request. A request has several if its client logs in first, retries, or resumes a watch.
struct RpcAttempt {
  std::uint32_t member = 0;  // the endpoint
  std::size_t step = 0;      // at which the client sent it
  Nanos when;
  std::string aside;  // set if the RPC only prepares the request: "log in as alice"
  std::vector<Milestone> milestones;
  std::size_t effect_step = 0;  // at which it first changed the state of a member

  // The first one up to `position`, on any member if `on` is 0. Returns null if there is none.
  const Milestone* find(TraceStage stage, std::size_t position, std::uint32_t on = 0) const;
  const Milestone* find_last(TraceStage stage, std::size_t position, std::uint32_t on = 0) const;
  AttemptProgress progress_at(std::size_t position) const;
};

enum class RequestOutcome : std::uint8_t {
  Waiting,  // or, for a watch, still open
  Ok,
  CompareFailed,
  Error,
  TimedOut,  // the client or the member gave up, or the connection broke
};

struct TracedRequest {
  RequestNumber no = 0;
  std::uint32_t client = 0;  // 0 = the leader revokes an expired lease
  std::uint64_t call = 0;    // the client's number for the call or watch
  bool is_watch = false;
  bool is_external = false;   // of a real client of `orrery serve`
  bool is_program = false;    // of a client program such as `lock`, or the login of a watch
  std::string watch_name;     // "w1"
  std::string user;           // empty if there is none
  std::size_t user_step = 0;  // at which a member read a real client's user from its token
  std::string text;           // "put /jobs/17 done --lease L1"
  rpc::Request request;       // for a watch, a RangeRequest with its keys and start revision
  std::vector<KeyRange> keys;
  std::size_t first_step = 0;
  Nanos began;
  std::vector<RpcAttempt> attempts;

  // -- set when the client has its answer
  std::size_t last_step = 0;
  Nanos ended;
  RequestOutcome outcome = RequestOutcome::Waiting;
  std::optional<Error> error;
  std::string result;  // "revision 41", "compare failed", "permission denied"
  std::int64_t revision =
      0;  // in the response's header, or the one that canceled a watch by compaction

  // Makes it the record that the steps up to `position` give. requires: first_step <= position
  void forget_after(std::size_t position);
  // Empty until it is known.
  std::string_view user_at(std::size_t position) const {
    return user_step <= position ? std::string_view(user) : std::string_view();
  }
  bool has_ended(std::size_t position) const { return last_step != 0 && last_step <= position; }
  RequestOutcome outcome_at(std::size_t position) const {
    return has_ended(position) ? outcome : RequestOutcome::Waiting;
  }
  // `result`, or else what the request is doing: "waiting: ReadIndex", "synced".
  std::string result_at(std::size_t position) const;
  // The attempt that the client's answer came from, or else the latest one. Returns null if none was sent yet.
  const RpcAttempt* attempt_at(std::size_t position) const;
  // The log entry of that attempt, or 0.
  Index entry_at(std::size_t position) const;
};

// Whether a client that gets this error was not told what became of its request.
bool leaves_outcome_open(Errc code);

// "r12"
std::string request_name(RequestNumber no);
// The inverse. Returns 0 for any other word.
RequestNumber request_number(std::string_view name);

}  // namespace orrery::trace
