// StopReason says why a member's process ended by itself. Code decides by the reason, and only shows the message.
#pragma once

#include <cstdint>

#include "base/result.h"

namespace orrery::server {

enum class StopReason : std::uint8_t {
  Other,      // a panic that no code needs to tell from the rest, or the process has not stopped
  Failpoint,  // a failpoint's `panic` term
  Removed,    // the member is no longer in the cluster
  // -- a write failed
  DiskFull,
  DiskError,
  // -- stored data cannot be decoded
  UnreadableWal,
  UnreadableEntry,
  UnreadableMemberRecord,
  // -- the data directory does not fit the member
  AlreadyBootstrapped,  // it is empty, but the peers know that this member has run before
  OlderBinary,          // its cluster version is newer than this release
  // -- the cluster does not fit the member's flags or release (start_checks.h)
  NoPeerAnswers,
  NotListed,
  Incompatible,
  TooManyLearners,
};

// Returns DiskFull or DiskError if the disk reported this error, and else `otherwise`.
StopReason stop_reason_of(const Error& error, StopReason otherwise);

bool is_failed_write(StopReason reason);
// Reports whether the reason is one of the last group, with which etcd exits in order before it serves anything.
bool is_refusal_to_start(StopReason reason);
// Reports whether etcd logs a fatal error and exits for this reason, without a Go panic.
bool is_fatal_error(StopReason reason);

}  // namespace orrery::server
