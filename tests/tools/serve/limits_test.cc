// Tests the flags of etcd's gRPC server on the running program.
#include <arpa/inet.h>
#include <netinet/in.h>

#include <gtest/gtest.h>

#include "base/strings/go_duration.h"
#include "http2_client.h"
#include "programs.h"
#include "serve/etcd/serving/grpc_flags.h"

namespace orrery::net {
namespace {

using testing::Http2Client;
using testing::Output;

int connect_to(const std::string& endpoint) {
  const std::size_t colon = endpoint.rfind(':');
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(static_cast<std::uint16_t>(std::stoi(endpoint.substr(colon + 1))));
  ::inet_pton(AF_INET, endpoint.substr(0, colon).c_str(), &address.sin_addr);
  const int socket = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  EXPECT_EQ(::connect(socket, reinterpret_cast<sockaddr*>(&address), sizeof address), 0);
  return socket;
}

TEST(GrpcFlags, DurationsAreParsedInGoSyntax) {
  EXPECT_EQ(parse_go_duration("5s"), Nanos(5'000'000'000));
  EXPECT_EQ(parse_go_duration("2h0m0s"), seconds(7'200));
  EXPECT_EQ(parse_go_duration("1.5s"), millis(1'500));
  EXPECT_EQ(parse_go_duration("1m30s"), seconds(90));
  EXPECT_EQ(parse_go_duration("300ms"), millis(300));
  EXPECT_EQ(parse_go_duration("0"), Nanos(0));
  EXPECT_EQ(parse_go_duration("1\u00b5s"), Nanos(1'000)) << "as Go prints it";
  EXPECT_EQ(parse_go_duration("-1s"), seconds(-1));
  for (const char* bad : {"", "5", "s", "5 s", "-", "--1s", "1d", "1s2", "9999999h"}) {
    EXPECT_FALSE(parse_go_duration(bad)) << bad;
  }
}

TEST(GrpcFlags, ZeroSelectsGrpcsDefault) {
  const auto options =
      etcd::grpc_options_of({.keepalive_min_time = "0", .keepalive_interval = "0"});
  ASSERT_TRUE(options);
  EXPECT_EQ(options->keepalive_min_time, std::chrono::minutes(5));
  EXPECT_EQ(options->keepalive_interval, std::chrono::hours(2));
}

TEST(GrpcFlags, AnInvalidDurationIsRefusedByBothCommands) {
  for (const char* command : {"serve", "etcd"}) {
    const Output result = testing::shell(std::string("'") + ORRERY_PROGRAM + "' " + command +
                                         " --grpc-keepalive-min-time soon");
    EXPECT_EQ(result.status, 2) << command;
    EXPECT_NE(result.output.find("invalid value \"soon\" for flag -grpc-keepalive-min-time"),
              std::string::npos)
        << result.output;
  }
}

TEST(GrpcFlags, StreamAndPingLimitsAreEnforced) {
  const testing::Serving serving(
      "--listen-client-port 0 --max-concurrent-streams 3 --grpc-keepalive-min-time 1h");
  Http2Client client(connect_to(serving.endpoints()));
  while (client.setting(NGHTTP2_SETTINGS_MAX_CONCURRENT_STREAMS) != 3U) {
    ASSERT_TRUE(client.read(std::chrono::seconds(5)));
  }
  (void)client.ask("/etcdserverpb.Watch/Watch", "", true);
  for (int i = 0; i < 4; ++i) client.ping();
  while (client.read(std::chrono::seconds(5))) {
  }
  EXPECT_EQ(client.goodbye, "too_many_pings");
}

}  // namespace
}  // namespace orrery::net
