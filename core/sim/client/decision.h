// A ClientDecision records something that a client decided by itself, and why. clientv3 hides these decisions from its
// caller, which sees only a slow response or an error. Yet they often explain the outcome, so the run narrates them,
// and Why? cites them.
//   invariant: a client's decisions are in the order in which it made them, and never change.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/field_reflection.h"
#include "base/result.h"
#include "base/strong_types.h"

namespace orrery::client {

// What went wrong at a member.
struct Setback {
  enum class Kind : std::uint8_t {
    Refused,          // its port is closed
    NoHandshake,      // it is paused, still starting, or partitioned from the client
    ConnectionBroke,  // its process ended while the connection was open
    PingTimedOut,     // it was silent for so long that the client closed the connection
    NoLeader,         // it refused or ended a stream that requires a leader
    ErrorResponse,    // it responded with `error`
    NoResponse,       // it did not respond in time
    LeaseNotFound,    // it responded that the lease no longer exists
    NotAcknowledged,  // TCP heard nothing of what it had sent, so the kernel closed the connection
  };
  Kind kind = Kind::Refused;
  std::uint32_t member = 0;
  std::optional<Error> error = {};

  ORRERY_FIELDS(kind, member, error);
  friend bool operator==(const Setback&, const Setback&) = default;
};

struct ClientDecision {
  enum class Kind : std::uint8_t {
    Moved,             // it sent the request or opened the stream at another member, `to`
    Retried,           // it did so at the same member again
    Waits,             // it will try again after `wait`, or when a handshake completes if that is 0
    DidNotRetry,       // it reported the failure, because the request may have taken effect
    LoggedInAgain,     // it asked for a new auth token
    ClosedConnection,  // its ping or its data went unanswered
    GaveUpLease,       // it stopped renewing `lease`
  };
  // What the decision is about. A number is 0 if it does not apply. A program's call or watch has both numbers, and
  // its keep-alive stream has the program's number and the lease.
  struct Subject {
    std::uint64_t call = 0;
    std::uint64_t watch = 0;
    std::uint64_t program = 0;
    LeaseId lease = {};

    ORRERY_FIELDS(call, watch, program, lease);
    friend bool operator==(const Subject&, const Subject&) = default;
  };
  Kind kind = Kind::Moved;
  Subject about = {};
  Setback reason = {};
  std::uint32_t to = 0;
  Nanos wait = {};
  Nanos time = {};

  ORRERY_FIELDS(kind, about, reason, to, wait, time);
  friend bool operator==(const ClientDecision&, const ClientDecision&) = default;
};

// Returns "request", "watch" or "keep-alive stream".
std::string_view to_text(const ClientDecision::Subject& about);
// Returns "25 ms" or "1.6 s".
std::string wait_text(Nanos wait);
// Returns a clause such as "n1 refused the connection".
std::string to_text(const Setback& setback);
// Returns a clause that lacks only its subject, such as "moves its watch to n2". It does not give the reason.
std::string to_text(const ClientDecision& decision);

}  // namespace orrery::client
