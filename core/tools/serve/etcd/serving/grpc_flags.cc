#include "serve/etcd/serving/grpc_flags.h"

#include "base/strings/go_duration.h"
#include "base/text.h"

namespace orrery::etcd {

namespace {

Result<std::chrono::nanoseconds> time_of(std::string_view flag, const std::string& value,
                                         std::chrono::nanoseconds by_itself) {
  const auto time = parse_go_duration(value);
  if (!time) {
    return fail(Errc::InvalidArgument,
                text("invalid value {} for flag -{}: parse error", quoted(value), flag));
  }
  return *time <= Nanos(0) ? by_itself : std::chrono::nanoseconds(time->value());
}

}  // namespace

Result<net::GrpcOptions> grpc_options_of(const GrpcFlags& flags) {
  const auto least =
      time_of("grpc-keepalive-min-time", flags.keepalive_min_time, std::chrono::minutes(5));
  if (!least) return fail(least.error());
  const auto interval =
      time_of("grpc-keepalive-interval", flags.keepalive_interval, std::chrono::hours(2));
  if (!interval) return fail(interval.error());
  const auto timeout =
      time_of("grpc-keepalive-timeout", flags.keepalive_timeout, std::chrono::seconds(20));
  if (!timeout) return fail(timeout.error());
  net::GrpcOptions out;
  out.max_concurrent_streams = flags.max_concurrent_streams;
  out.keepalive_min_time = *least;
  out.keepalive_interval = *interval;
  out.keepalive_timeout = *timeout;
  return out;
}

}  // namespace orrery::etcd
