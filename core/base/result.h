// Result<T> holds either a value or an Error, for expected failures; internal bugs use assert.h. Errc follows etcd's
// list of client errors, so the error text and gRPC code derive from it alone. Its remaining values are Orrery's own
// kinds of bad input.
//   from: etcd api/v3rpc/rpctypes/error.go
#pragma once

#include <cstdint>
#include <expected>
#include <string>
#include <string_view>
#include <utility>

#include "base/field_reflection.h"

namespace orrery {

// The first group of errors is determined by the log and state, so every replica returns the same. The second depends
// on the member that responds, and the third is Orrery's own.
enum class Errc : std::uint8_t {
  // -- the same on every replica
  EmptyKey,
  KeyNotFound,
  ValueProvided,
  LeaseProvided,
  TooManyOps,
  DuplicateKey,
  InvalidSortOption,
  Compacted,
  FutureRev,
  LeaseNotFound,
  LeaseExist,
  LeaseTtlTooLarge,
  NoSpace,
  UserEmpty,
  RoleEmpty,
  AuthFailed,
  PermissionNotGiven,
  InvalidAuthMgmt,
  AuthOldRevision,
  RootUserNotExist,
  RootRoleNotExist,
  UserAlreadyExist,
  UserNotFound,
  RoleAlreadyExist,
  RoleNotFound,
  RoleNotGranted,
  PermissionNotGranted,
  AuthNotEnabled,
  PermissionDenied,
  CorruptCluster,
  MemberUrlsInvalid,
  MemberNotFound,
  MemberExists,
  PeerUrlExists,
  MemberNotLearner,
  TooManyLearners,
  // -- dependent on the member that answers, and on timing
  InvalidAuthToken,
  NotEnoughStarted,
  LearnerNotReady,
  UnhealthyCluster,
  BadLeaderTransferee,
  LeaderTransferTimeout,
  NotCapable,
  NotForLearner,
  DowngradeTargetFormat,
  DowngradeTargetInvalid,
  DowngradeInProcess,
  NoInflightDowngrade,
  RequestTooLarge,
  TooManyRequests,
  NoLeader,
  LeaderChanged,
  NotLeader,
  Timeout,
  TimeoutLeaderFail,
  TimeoutConnectionLost,
  TimeoutWaitApplied,
  Stopped,
  ProposalDropped,
  Unavailable,
  Canceled,
  Unmapped,  // an internal error that etcd passes to the client untranslated
  // -- Orrery's own
  Corrupt,          // bytes that violate their format
  Torn,             // bytes that end too early: an unexpected end of file
  OutOfRange,       // a position that does not exist
  Io,               // the disk refused: full, failed fsync, missing file
  Syntax,           // a command or script that cannot be read
  InvalidArgument,  // an argument or input that is not acceptable; its value is hashed in state digests
  Expectation,      // an `expect` that did not hold
  Budget,           // no answer within the steps allowed
  NotFound,         // no such member, branch, lab, bug or message
  InvalidState,   // well-formed, but not possible now: already down, link already cut
  Unsupported,    // something that Orrery does not do, or not in this mode
  LimitExceeded,  // too large, too deep or too many
  Internal,       // a broken assertion or invariant of Orrery's own
};

// Whether Orrery could not carry out a well-formed request. Includes Internal, which is reported in the same way.
constexpr bool is_usage_error(Errc code) {
  return code == Errc::InvalidArgument || code == Errc::NotFound || code == Errc::InvalidState ||
         code == Errc::Unsupported || code == Errc::LimitExceeded || code == Errc::Internal;
}

struct Error {
  Errc code = Errc::InvalidArgument;
  std::string detail;         // the full message; for the first two groups of codes, etcd's own
  bool hashes_prose = false;  // not state: set only in runs of old server models (compat/legacy)

  ORRERY_FIELDS(code, detail);
  // Depends only on the code, so that rewording a message changes no saved run.
  std::uint64_t digest() const;
  friend bool operator==(const Error& a, const Error& b) {
    return a.code == b.code && a.detail == b.detail;
  }
};

template <class T>
using Result = std::expected<T, Error>;

// Returns etcd's error message, such as "etcdserver: key is not provided", or nothing for Orrery's own codes.
std::string_view wire_text(Errc code);
// The message of Go's context.DeadlineExceeded.
inline constexpr std::string_view kContextDeadline = "context deadline exceeded";
// The gRPC status code etcd gives it (google.rpc.Code numbers); 2 (Unknown) where etcd maps none.
int grpc_code(Errc code);
// The exit status for this error: 1 if an expectation or invariant failed, 2 for wrong usage or unreadable input, 3
// if the budget ran out.
int exit_status(const Error& error);

// Returns an error with etcd's own message, for the first two groups of codes.
inline std::unexpected<Error> fail(Errc code) {
  return std::unexpected<Error>(Error{code, std::string(wire_text(code))});
}

inline std::unexpected<Error> fail(Errc code, std::string detail) {
  return std::unexpected<Error>(Error{code, std::move(detail)});
}

inline std::unexpected<Error> fail(Error error) {
  return std::unexpected<Error>(std::move(error));
}

}  // namespace orrery
