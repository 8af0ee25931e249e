// Tests an in-process live server: snapshot reports, peer requests and startup failures.
#include "serve/server/live_server.h"

#include <chrono>
#include <filesystem>
#include <string>
#include <thread>

#include <gtest/gtest.h>

#include "base/text.h"
#include "proto/codec.h"
#include "proto/rpc/rpc.h"
#include "serve/peer/outgoing_connection.h"
#include "tests/tools/serve/callers.h"
#include "tests/tools/serve/http2_client.h"
#include "tests/tools/serve/programs.h"
#include "tests/tools/serve/reserved_port.h"
#include "tests/tools/serve/transport/socket_end.h"

namespace orrery::net {
namespace {

LiveServerOptions server_of_one() {
  LiveServerOptions out;
  out.config = testing::live_config(1, server::Version::V3_6);
  out.places.emplace_back();
  out.places.front().addresses.clients.emplace_back();
  return out;
}

// Serves as long as it lives.
class ServingThread {
 public:
  explicit ServingThread(const LiveServerOptions& options)
      : server_(LiveServer::open(options).value()),
        thread_([this] { EXPECT_TRUE(server_->run()); }) {}
  ServingThread(const ServingThread&) = delete;
  ServingThread& operator=(const ServingThread&) = delete;
  ~ServingThread() {
    server_->stop();
    thread_.join();
  }

  LiveServer& server() const { return *server_; }

 private:
  std::unique_ptr<LiveServer> server_;
  std::thread thread_;
};

TEST(LiveServer, ANewSnapshotsIndexIsPassedToTheCallback) {
  Mailbox<Index> notifications;
  LiveServerOptions options = server_of_one();
  options.config.settings.snapshots.count = 10;
  options.on_snapshot = [&](Index newest) { notifications.put(newest); };
  const ServingThread serving(options);

  serving.server().post([](LiveWorld& live) {
    rpc::PutRequest put;
    put.key = Blob("a");
    for (int i = 0; i < 20; ++i) {
      live.submit({RpcRequest{.call_id = new_call_id(), .caller = {}, .request = put}},
                  live.world().now());
    }
  });

  const auto snapshots = notifications.take(seconds(5));
  ASSERT_FALSE(snapshots.empty());
  EXPECT_GT(snapshots.front(), Index(10));
}

TEST(LiveServer, ThePeerPortServesTheVersionAndHashKvEndpoints) {
  const testing::TempDirectory folder;
  std::filesystem::create_directories(folder.path());
  const std::string file = folder.path() + "/peers";
  LiveServerOptions options = server_of_one();
  options.config.settings.members.others_outside = true;
  options.others = LiveServerOptions::Others{};
  options.others->listen = {{.host = "unix:" + file}};
  options.others->urls = {"unix://" + file};
  const ServingThread serving(options);
  const auto ask = [&](std::string_view path, std::string_view body) {
    const std::string request =
        text("GET {} HTTP/1.1\r\nContent-Length: {}\r\n\r\n{}", path, body.size(), body);
    return wait_for_answer({.url = "unix://" + file}, request, std::chrono::seconds(5));
  };

  const PeerAnswer version = ask("/version", "");
  EXPECT_EQ(version.status, 200);
  EXPECT_TRUE(version.body.starts_with(R"({"etcdserver":"3.6.)")) << version.body;

  const PeerAnswer hash = ask("/members/hashkv", R"({"revision":0})");
  EXPECT_EQ(hash.status, 200);
  EXPECT_NE(hash.body.find(R"("hash":)"), std::string::npos) << hash.body;
}

TEST(LiveServer, JoiningAnUnreachableClusterFailsTheStart) {
  const std::string own = testing::reserve_address();
  const std::string other = testing::reserve_address();
  LiveServerOptions options = server_of_one();
  options.config.settings.members.others_outside = true;
  options.others = LiveServerOptions::Others{};
  options.others->listen = {{.host = "127.0.0.1"}};
  options.others->joins = true;
  options.others->name = "a";
  options.others->cluster = {{"a", {"http://" + own}}, {"b", {"http://" + other}}};

  const auto opened = LiveServer::open(options);

  ASSERT_FALSE(opened);
  EXPECT_EQ(opened.error().detail,
            "cannot fetch cluster info from peer urls: could not retrieve cluster information from "
            "the given URLs");
}

TEST(Endpoints, OnlyRequireLeaderStreamsEndWhenThereIsNoLeader) {
  Endpoints endpoints;
  ASSERT_TRUE(endpoints.listen(testing::live_config(1, server::Version::V3_6),
                               {{.clients = {SocketAddress{}}, .metrics = {}}}));
  endpoints.open();
  testing::Http2Client client(testing::connect_to(endpoints.addresses_of(1).clients.front().port));
  const std::string path = "/etcdserverpb.Watch/Watch";
  const std::string request =
      testing::message(rpc::encode(rpc::WatchRequest(rpc::WatchCreateRequest())));
  const auto strict = client.ask(path, request, true, {{"hasleader", "true"}});
  const auto patient = client.ask(path, request, true);
  std::size_t request_count = 0;
  for (int i = 0; i < 100 && request_count < 2; ++i) {
    (void)client.read(std::chrono::milliseconds(1));
    request_count += endpoints.take(millis(50)).size();
  }
  ASSERT_EQ(request_count, 2U);

  endpoints.grpc().end_leaderless(1);

  while (!client.received(strict).headers.contains("grpc-message") &&
         client.read(std::chrono::seconds(5))) {
  }
  EXPECT_EQ(client.received(strict).headers.at("grpc-message"), "etcdserver: no leader");
  EXPECT_TRUE(client.received(patient).headers.empty());
}

}  // namespace
}  // namespace orrery::net
