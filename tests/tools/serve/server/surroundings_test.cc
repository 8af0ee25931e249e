// Tests `orrery etcd` under a service manager, at a terminal and on a full disk, and where it writes its log.
#include <algorithm>
#include <array>
#include <chrono>
#include <cstdlib>
#include <memory>
#include <string>
#include <sys/socket.h>
#include <sys/un.h>
#include <thread>
#include <unistd.h>
#include <vector>

#include <gtest/gtest.h>

#include "platform/files.h"
#include "tests/tools/serve/etcd_process.h"
#include "tests/tools/serve/with_etcdctl.h"

namespace orrery::net {
namespace {

using testing::answer;
using testing::Etcd;
using testing::kAnyPort;
using testing::kReady;
using testing::Line;
using testing::TempDirectory;
using testing::Terminal;

TEST(ProcessEnvironment, NotifiesSystemdWhenReady) {
  const TempDirectory folder;
  std::filesystem::create_directories(folder.path());
  const std::string path = folder.path() + "/notify";
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  path.copy(address.sun_path, sizeof address.sun_path - 1);
  const int socket = ::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  ASSERT_EQ(::bind(socket, reinterpret_cast<const sockaddr*>(&address), sizeof address), 0);
  const timeval time_limit{.tv_sec = 20, .tv_usec = 0};
  ::setsockopt(socket, SOL_SOCKET, SO_RCVTIMEO, &time_limit, sizeof time_limit);

  const Etcd etcd(folder.path(), kAnyPort, "NOTIFY_SOCKET='" + path + "'");

  std::array<char, 64> received{};
  const ssize_t size = ::recv(socket, received.data(), received.size(), 0);
  EXPECT_EQ(std::string(received.data(), static_cast<std::size_t>(std::max<ssize_t>(size, 0))),
            "READY=1");
  ::close(socket);
}

// No machine has this address (RFC 5737): who believes the flag is refused by the system.
const std::string kElsewhere =
    "--listen-client-urls http://192.0.2.1:2379 --advertise-client-urls http://192.0.2.1:2379 ";

TEST(ProcessEnvironment, ANonLoopbackAddressNeedsListenAnyOnlyAtATerminal) {
  const TempDirectory folder;
  const Etcd started(folder.path(), kElsewhere);
  EXPECT_TRUE(started.says("tcp 192.0.2.1:2379")) << started.output();

  const bool is_container = ::access("/.dockerenv", F_OK) == 0 ||
                            ::access("/run/.containerenv", F_OK) == 0 ||
                            std::getenv("KUBERNETES_SERVICE_HOST") != nullptr;
  if (is_container) GTEST_SKIP() << "in a container nobody is asked";
  Terminal typed(std::string("'") + ORRERY_PROGRAM + "' etcd --data-dir '" + folder.path() +
                 "/typed' " + kElsewhere);
  EXPECT_TRUE(typed.shows("pass --listen-any or set ORRERY_LISTEN_ANY=1 to allow this"))
      << typed.shown();
  EXPECT_EQ(typed.end(), 2);
}

class SeparateWalDir : public testing::WithEtcdctl {};

TEST_F(SeparateWalDir, AMemberRecoversFromASeparateWalDirAfterAKill) {
  const TempDirectory folder;
  const std::string flags = kAnyPort + "--data-dir data --wal-dir log ";
  {
    Etcd first(folder.path(), flags);
    EXPECT_EQ(ctl(first.endpoint(), "put a 1").output, "OK\n") << first.output();
    (void)first.end(SIGKILL);
  }
  EXPECT_TRUE(std::ranges::any_of(platform::names_in(folder.path() + "/log"),
                                  [](const auto& name) { return name.ends_with(".wal"); }));

  const Etcd again(folder.path(), flags);

  EXPECT_EQ(ctl(again.endpoint(), "get a").output, "a\n1\n") << again.output();
}

double figure_of(const std::string& page, const std::string& name) {
  const std::size_t at = page.find("\n" + name + " ");
  return at == std::string::npos ? -1 : std::strtod(page.c_str() + at + name.size() + 2, nullptr);
}

double cpu_seconds_of(const std::string& page) {
  return figure_of(page, "process_cpu_seconds_total");
}

TEST(ProcessEnvironment, TheServerRaisesItsLimitOfOpenFiles) {
  const TempDirectory folder;
  const Etcd etcd(folder.path(), kAnyPort, "ulimit -Sn 48; ulimit -Hn 200;");

  const std::string page = answer(etcd.endpoint(), "GET /metrics");

  EXPECT_EQ(figure_of(page, "process_max_fds"), 200) << page;
}

TEST(ProcessEnvironment, AServerOutOfFileDescriptorsWaitsInsteadOfSpinning) {
  const TempDirectory folder;
  const Etcd etcd(folder.path(), kAnyPort, "ulimit -n 48;");
  const std::string at = etcd.endpoint();
  const double before = cpu_seconds_of(answer(at, "GET /metrics"));
  {
    std::vector<std::unique_ptr<Line>> lines;
    for (int i = 0; i < 60; ++i) {
      lines.push_back(std::make_unique<Line>(at));
      lines.back()->say("GET /version HTTP/1.1\r\n");  // and never says more
    }
    std::this_thread::sleep_for(std::chrono::seconds(2));
  }

  const std::string after = answer(at, "GET /metrics");

  ASSERT_TRUE(after.starts_with("200 ")) << after;
  EXPECT_LT(cpu_seconds_of(after) - before, 1.0);
}

}  // namespace
}  // namespace orrery::net
