// Defines gRPC status codes and error messages, worded as in grpc-go.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/result.h"
#include "base/text.h"
#include "compat/version.h"
#include "proto/rpc/methods.h"
#include "serve/api/lock_election_messages.h"

namespace orrery::net {

// The gRPC status codes that the transport itself returns.
enum class GrpcCode : std::uint8_t {
  Ok = 0,
  Cancelled = 1,
  Unknown = 2,
  InvalidArgument = 3,
  DeadlineExceeded = 4,
  NotFound = 5,
  ResourceExhausted = 8,
  Unimplemented = 12,
  Internal = 13,
  Unavailable = 14
};

struct GrpcStatus {
  int code = 0;
  std::string message = {};

  GrpcStatus() = default;
  GrpcStatus(int number, std::string status_message)
      : code(number), message(std::move(status_message)) {}
  GrpcStatus(GrpcCode known, std::string status_message)
      : code(static_cast<int>(known)), message(std::move(status_message)) {}
};

// Maps an error to its gRPC status. An undecodable message is Internal, as in grpc-go.
// from: etcd api/v3rpc/rpctypes/error.go: until 3.5 clients were to try again elsewhere
inline GrpcStatus status_of(const Error& error, server::Version version = server::Version::V3_6) {
  if (error.code == Errc::Corrupt) {
    return {GrpcCode::Internal, "grpc: error unmarshalling request: " + error.detail};
  }
  if (error.code == Errc::Timeout && error.detail == kContextDeadline)
    return {GrpcCode::DeadlineExceeded, error.detail};
  const bool is_retried = error.code == Errc::NotForLearner || error.code == Errc::NotCapable;
  if (is_retried && version < server::Version::V3_6) {
    return {GrpcCode::Unavailable, error.detail};
  }
  return {grpc_code(error.code), error.detail};
}

// Returns grpc-go's status for an unknown service or method.
inline GrpcStatus unknown(std::string_view path) {
  const std::size_t slash = path.rfind('/');
  if (slash == 0 || slash == std::string_view::npos) {
    return {GrpcCode::Unimplemented, text("malformed method name: {}", quoted(path))};
  }
  const std::string_view service = path.substr(1, slash - 1);
  const bool is_ours = std::ranges::any_of(rpc::methods(), [&](const rpc::Method& method) {
    return method.path.starts_with(path.substr(0, slash + 1));
  });
  if (is_ours || is_extra_service(service)) {
    return {GrpcCode::Unimplemented,
            text("unknown method {} for service {}", path.substr(slash + 1), service)};
  }
  return {GrpcCode::Unimplemented, text("unknown service {}", service)};
}

}  // namespace orrery::net
