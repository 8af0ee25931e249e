// Tests how external clients' requests are written as command lines.
#include "sim/client/external_clients.h"

#include <gtest/gtest.h>

namespace orrery::client {
namespace {

ExternalClientCommand read_back(const ExternalClientCommand& command) {
  const auto read = parse_external_client(to_text(command));
  EXPECT_TRUE(read) << to_text(command);
  return read.value_or(ExternalClientCommand());
}

TEST(ExternalClients, EveryCommandRoundTripsThroughText) {
  rpc::PutRequest put;
  put.key = Blob(std::string_view("a\0b", 3));
  put.value = Blob("two words");
  rpc::WatchCreateRequest create;
  create.key = Blob("k");
  create.start_revision = 5;
  const std::vector<ExternalClientCommand> commands = {
      ExternalClientRequest{.ticket = 17, .via = 2, .request = put, .token = ""},
      ExternalClientRequest{.ticket = 18, .via = 1, .request = put, .token = "abc.12"},
      ExternalClientRequest{.ticket = 19,
                            .via = 1,
                            .request = rpc::MaintenanceRequest(rpc::StatusRequest{}),
                            .token = ""},
      ExternalClientWatch{.ticket = 20, .via = 3, .request = create, .token = "t"},
      ExternalClientWatch{
          .ticket = 20, .via = 3, .request = rpc::WatchCancelRequest{.watch_id = 0}, .token = ""},
      ExternalClientRead{.ticket = 20, .bytes = 16'389},
      ExternalClientEnd{.ticket = 20},
      ExternalClientLeft{}};
  for (const ExternalClientCommand& command : commands) EXPECT_EQ(read_back(command), command);
}

TEST(ExternalClients, MalformedLinesAreRefused) {
  for (const char* line :
       {"", "guest", "guest x end", "guest 1", "guest 1 end 2", "guest 1 read", "guest 1 read -3",
        "guest 1 n1 ask /etcdserverpb.KV/Put", "guest 1 n1 ask /nothing/Put =",
        "guest 1 n1 ask /etcdserverpb.KV/Put !!!", "guest 1 1 watch =", "guest 1 n1 sing ="}) {
    EXPECT_FALSE(parse_external_client(line)) << line;
  }
}

}  // namespace
}  // namespace orrery::client
