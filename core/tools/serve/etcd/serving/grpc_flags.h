// Defines the gRPC server flags that `serve` and `etcd` share.
//   from: etcd server/embed/config.go (AddFlags)
#pragma once

#include <cstdint>
#include <string>

#include "base/result.h"
#include "serve/transport/grpc_call.h"

namespace orrery::etcd {

struct GrpcFlags {
  std::uint32_t max_concurrent_streams = 0xffff'ffffU;
  std::string keepalive_min_time = "5s";
  std::string keepalive_interval = "2h";
  std::string keepalive_timeout = "20s";
};

// A duration of 0 selects grpc-go's default. Errors: InvalidArgument.
Result<net::GrpcOptions> grpc_options_of(const GrpcFlags& flags);

}  // namespace orrery::etcd
