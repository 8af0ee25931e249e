// Tests a member's HTTP endpoints for probes, browsers and scripts, for each release.
#include <chrono>
#include <string>
#include <string_view>
#include <thread>

#include <gtest/gtest.h>

#include "tests/tools/serve/etcd_process.h"

namespace orrery::net {
namespace {

using testing::answer;
using testing::ask;
using testing::Etcd;
using testing::kAnyPort;
using testing::Line;
using testing::TempDirectory;

constexpr const char* kOk = "200 ok\n";

TEST(Pages, HealthAndVersionResponsesMatchTheRelease) {
  const TempDirectory folder;
  const Etcd old(folder.path(), kAnyPort + "--data-dir a --as v3.4.23");
  const Etcd now(folder.path(), kAnyPort + "--data-dir b");
  ASSERT_TRUE(old.says("serving insecure client requests on ")) << old.output();
  const std::string output = old.output();
  const std::size_t at = output.find("requests on ") + 12;
  const std::string before = output.substr(at, output.find(',', at) - at);
  const std::string after = now.endpoint();

  EXPECT_EQ(answer(before, "GET /health"), R"(200 {"health":"true"})");
  EXPECT_EQ(answer(before, "GET /livez"), "404 404 page not found\n");
  EXPECT_EQ(answer(before, "GET /version"), R"(200 {"etcdserver":"3.4.23","etcdcluster":"3.4.0"})");

  EXPECT_EQ(answer(after, "GET /health?exclude=NOSPACE&serializable=true"),
            R"(200 {"health":"true","reason":""})");
  EXPECT_EQ(answer(after, "POST /health"), "405 Method Not Allowed\n");
  EXPECT_EQ(answer(after, "GET /version"),
            R"(200 {"etcdserver":"3.6.14","etcdcluster":"3.6.0","storage":"3.6.0"})");
  for (const char* path : {"/livez", "/readyz", "/livez/serializable_read",
                           "/readyz/linearizable_read", "/readyz/non_learner"}) {
    EXPECT_EQ(answer(after, std::string("GET ") + path), kOk) << path;
  }
  EXPECT_EQ(answer(after, "GET /readyz?verbose&exclude=linearizable_read"),
            "200 [+]data_corruption ok\n[+]serializable_read ok\n[+]non_learner ok\nok\n");
  EXPECT_EQ(answer(after, "GET /livez/non_learner"), "404 404 page not found\n");
}

TEST(Pages, AFullStoreIsUnhealthyUnlessTheAlarmIsExcluded) {
  const TempDirectory folder;
  const Etcd etcd(folder.path(), kAnyPort + "--quota-backend-bytes=60000");
  const std::string at = etcd.endpoint();
  const std::string put = R"({"key":"YQ==","value":")" + std::string(16'000, 'A') + R"("})";
  // What was written counts when it is committed, a tenth of a second later: a fast machine puts many times until then.
  std::string response;
  for (int i = 0; i < 500 && response.find("space exceeded") == std::string::npos; ++i) {
    response = answer(at, "POST /v3/kv/put", "", put);
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
  ASSERT_NE(response.find("space exceeded"), std::string::npos) << response;

  // The alarm is raised behind the answer, by an entry of its own.
  const std::string_view ill = "503 {\"health\":\"false\",\"reason\":\"ALARM NOSPACE\"}\n";
  for (int i = 0; i < 200 && answer(at, "GET /health") != ill; ++i) {
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
  EXPECT_EQ(answer(at, "GET /health"), ill);
  EXPECT_EQ(answer(at, "GET /health?exclude=NOSPACE"), R"(200 {"health":"true","reason":""})");
  EXPECT_EQ(answer(at, "GET /readyz"), kOk);
}

TEST(Pages, TheHostWhitelistAndCorsFlagsRestrictHostsAndOrigins) {
  const TempDirectory folder;
  const Etcd etcd(folder.path(),
                  kAnyPort + "--host-whitelist=localhost,good --cors=http://good:80");
  const std::string at = etcd.endpoint();

  EXPECT_TRUE(answer(at, "GET /version", "Host: good:2379\r\n").starts_with("200 "));
  const std::string refused = answer(at, "GET /version", "Host: evil.example:2379\r\n");
  EXPECT_TRUE(refused.starts_with("421 ")) << refused;
  EXPECT_NE(refused.find("etcd --host-whitelist \"evil.example\""), std::string::npos) << refused;
  EXPECT_TRUE(answer(at, "POST /v3/kv/range", "Host: evil\r\n", "{}").starts_with("421 "));

  const std::string mine = ask(at, "GET /version", "Origin: http://good:80\r\n");
  EXPECT_NE(mine.find("Access-Control-Allow-Origin: http://good:80\r\n"), std::string::npos);
  const std::string other = ask(at, "GET /version", "Origin: http://evil:80\r\n");
  EXPECT_EQ(other.find("Access-Control-Allow-Origin"), std::string::npos) << other;
}

TEST(Pages, DebugVarsShowTheCommandLine) {
  const TempDirectory folder;
  const Etcd etcd(folder.path(), kAnyPort + "--name 'a \"b\"'");

  const std::string response = answer(etcd.endpoint(), "GET /debug/vars");

  EXPECT_NE(response.find(R"("--name","a \"b\""])"), std::string::npos) << response;
}

TEST(Pages, DebugVarsShowTheRaftStatus) {
  const TempDirectory folder;
  const Etcd etcd(folder.path(), kAnyPort);

  const std::string response = answer(etcd.endpoint(), "GET /debug/vars");

  EXPECT_NE(response.find(R"("raftState":"StateLeader")"), std::string::npos) << response;
  EXPECT_NE(response.find(R"("state":"StateReplicate"}},"leadtransferee":"0"})"), std::string::npos)
      << response;
}

TEST(Pages, TheGatewayAlsoServesV3betaAndReturns404WhenDisabled) {
  const TempDirectory folder;
  const Etcd with(folder.path(), kAnyPort + "--data-dir a");
  const Etcd without(folder.path(), kAnyPort + "--data-dir b --enable-grpc-gateway=false");
  const std::string body = R"({"key":"YQ=="})";

  EXPECT_TRUE(answer(with.endpoint(), "POST /v3beta/kv/range", "", body).starts_with("200 "));
  EXPECT_EQ(answer(without.endpoint(), "POST /v3/kv/range", "", body), "404 404 page not found\n");
  EXPECT_EQ(answer(without.endpoint(), "GET /v3/kv/range"), "404 404 page not found\n");
}

TEST(Pages, HttpCanHaveItsOwnListenUrls) {
  const TempDirectory folder;
  const Etcd etcd(folder.path(), kAnyPort + "--listen-client-http-urls http://127.0.0.1:0");
  ASSERT_TRUE(etcd.says(R"("traffic":"grpc",)")) << etcd.output();
  const std::string output = etcd.output();
  const auto address_of = [&](const std::string& traffic) {
    const std::string before = R"("traffic":")" + traffic + R"(","address":")";
    const std::size_t at = output.find(before) + before.size();
    return output.substr(at, output.find('"', at) - at);
  };

  EXPECT_TRUE(answer(address_of("http"), "GET /version").starts_with("200 "));
  EXPECT_TRUE(answer(address_of("http"), "POST /v3/kv/range", "", "{}").starts_with("400 "));
  EXPECT_EQ(ask(address_of("grpc"), "GET /version"), "");
}

// A frame of a client's: masked, here with zeros.
std::string frame(const std::string& payload) {
  std::string out("\x81", 1);
  out += static_cast<char>(0x80U | payload.size());
  return out + std::string(4, '\0') + payload;
}

TEST(Pages, AWatchWorksOverAWebSocket) {
  const TempDirectory folder;
  const Etcd etcd(folder.path(), kAnyPort);
  const std::string at = etcd.endpoint();
  const Line line(at);
  line.say(
      "GET /v3/watch HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
      "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n");
  const std::string head = line.receive();
  ASSERT_TRUE(head.starts_with("HTTP/1.1 101 ")) << head;
  // RFC 6455 1.3 has this pair as its example.
  EXPECT_NE(head.find("Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo="), std::string::npos);

  line.say(frame(R"({"create_request":{"key":"YQ=="}})"));
  std::string response = line.receive();
  EXPECT_EQ(response.substr(0, 1), "\x81");
  EXPECT_NE(response.find(R"("created":true)"), std::string::npos) << response;
  (void)answer(at, "POST /v3/kv/put", "", R"({"key":"YQ==","value":"Yg=="})");
  response = line.receive();
  EXPECT_NE(response.find(R"("value":"Yg==")"), std::string::npos) << response;

  EXPECT_TRUE(answer(at, "GET /v3/watch").starts_with("501 "));
}

// The gateway of 3.6 says in JSON what those before it say as text.
TEST(Pages, TheGatewayRefusesUnknownPathsAsItsReleaseDoes) {
  const TempDirectory folder;
  const Etcd older(folder.path(), kAnyPort + "--data-dir a --as v3.5.21");
  const Etcd newer(folder.path(), kAnyPort + "--data-dir b --as v3.6.4");

  EXPECT_EQ(answer(older.endpoint(), "GET /v3/kv/range"), "405 Method Not Allowed\n");
  EXPECT_EQ(answer(older.endpoint(), "GET /v3/nosuch"), "404 Not Found\n");
  EXPECT_EQ(answer(older.endpoint(), "POST /v3/nosuch", "", "{}"), "404 Not Found\n");
  EXPECT_EQ(answer(newer.endpoint(), "GET /v3/kv/range"),
            R"(501 {"code":12,"message":"Method Not Allowed"})");
  const std::string unknown = R"(404 {"code":5,"message":"Not Found"})";
  EXPECT_EQ(answer(newer.endpoint(), "GET /v3/nosuch"), unknown);
  EXPECT_EQ(answer(newer.endpoint(), "POST /v3/nosuch", "", "{}"), unknown);
}

}  // namespace
}  // namespace orrery::net
