// RequestTrace answers "what happened to my request?" as of one position: its spans across the members, one sentence
// with the cause of its outcome, and the permission check and transaction behind that.
//   invariant: spans begin and end at steps of the branch, up to the position, and none begins before its parent.
//   in: request_trace.cc, request_spans.cc
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/timeline.h"
#include "trace/blocker.h"
#include "trace/permission_check.h"
#include "trace/request.h"
#include "trace/txn_explanation.h"

namespace orrery::trace {

struct Span {
  enum class Kind : std::uint8_t {
    Send,  // from the client to a member
    Handle,
    Propose,
    Forward,
    Append,
    Fsync,
    Commit,
    Apply,
    Check,
    Write,
    Notify,
    ReadIndex,
    WaitApplied,
    Serve,
    Respond,  // from a member to the client, or the client gives up
    Watcher,  // the time that a watcher spends in one group
    Client,   // the client logs in, pauses or receives events
  };
  enum class State : std::uint8_t { Done, Open, Failed, NotReached };
  Kind kind = Kind::Send;
  State state = State::Done;
  std::uint32_t member = 0;  // 0 = at the client
  int depth = 0;  // its parent, which caused it, is the last span before it with a smaller depth
  std::string place;  // "n1", "c1 -> n1"
  std::string label;  // "append entry 58"
  // An open span ends at the position of the trace. A span that was not reached has neither steps nor times.
  std::size_t first_step = 0;
  std::size_t last_step = 0;
  Nanos began;
  Nanos ended;
};

// Whether the request has changed the cluster's state, whatever its client was told.
enum class WriteEffect : std::uint8_t {
  None,      // it only reads
  Taken,     // a member has applied it, and it changed something
  Possible,  // it may still take effect
  Never,     // it was rejected, it changed nothing, or every copy of it is lost
};

struct RequestTrace {
  RequestNumber request = 0;
  RequestOutcome outcome = RequestOutcome::Waiting;
  WriteEffect effect = WriteEffect::None;
  Index entry;                // 0 = none
  std::int64_t revision = 0;  // the one that it made; 0 = none
  std::vector<Span> spans;
  // Names the deciding fact of an error or a failed compare, what the request waits for, or else its result.
  std::string cause;
  std::size_t deciding_step = 0;  // 0 = no single step decided it
  // The faults that `cause` names. They are in force at the position `blocked_at`.
  std::vector<Blocker> blockers;
  std::size_t blocked_at = 0;
  // What follows, if that is not obvious: "It may still take effect.", "A denied write is still replicated: ..."
  std::string note;
  std::optional<PermissionCheck>
      permissions;  // set once a member has checked it with authentication on
  std::optional<TxnExplanation> txn;
};

// Replays the steps since the last checkpoint for up to four worlds, so keep the result until the position changes.
// requires: request.first_step <= position <= the length of the timeline's branch
RequestTrace trace_request(const TracedRequest& request, const sim::Timeline& timeline,
                           std::size_t position);

// The fact behind an outcome, and the step in which it was decided (0 if no single step did).
struct DecidingFact {
  std::string sentence;
  std::size_t step = 0;
  std::vector<Blocker> blockers = {};  // as in RequestTrace
  std::size_t blocked_at = 0;
};
// Why a member refused this attempt of a call. Returns nothing if none had by `position`.
std::optional<DecidingFact> refusal_of(const TracedRequest& request, const RpcAttempt& attempt,
                                       sim::Timeline& timeline, std::size_t position);

// Only the spans, which need no replay. `now` is the time at `position`.
std::vector<Span> spans_of(const TracedRequest& request, std::size_t position, Nanos now);

}  // namespace orrery::trace
