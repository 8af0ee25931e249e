// Tests notifying the service manager, raising the open-file limit, and handling Ctrl-C.
#include "platform/parent_process.h"

#include <array>
#include <csignal>
#include <cstdlib>
#include <string>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/un.h>

#include <gtest/gtest.h>

#include "platform/file_descriptor.h"
#include "platform/interrupt.h"
#include "platform/temp_directory.h"

namespace orrery::platform {
namespace {

// In a folder of the test's own.
void listen_at(const std::string& path, const Descriptor& socket) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  path.copy(address.sun_path, sizeof address.sun_path - 1);
  const auto* named = reinterpret_cast<const sockaddr*>(&address);
  EXPECT_EQ(::bind(socket.number(), named, sizeof address), 0);
}

TEST(ProcessEnvironment, SystemdIsNotifiedOnItsSocket) {
  const TempDirectory scratch;
  const std::string path = scratch.folder() + "/notify";
  const Descriptor manager(::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
  listen_at(path, manager);

  ::unsetenv("NOTIFY_SOCKET");
  EXPECT_FALSE(notify_service_manager("READY=1"));
  ::setenv("NOTIFY_SOCKET", path.c_str(), 1);
  EXPECT_TRUE(notify_service_manager("READY=1"));
  ::unsetenv("NOTIFY_SOCKET");

  std::array<char, 64> received{};
  EXPECT_EQ(::recv(manager.number(), received.data(), received.size(), 0), 7);
  EXPECT_STREQ(received.data(), "READY=1");
}

TEST(ProcessEnvironment, TheOpenFileLimitIsRaisedToTheHardLimit) {
  rlimit before{};
  ASSERT_EQ(::getrlimit(RLIMIT_NOFILE, &before), 0);
  const rlimit fewer{.rlim_cur = 100, .rlim_max = before.rlim_max};
  ASSERT_EQ(::setrlimit(RLIMIT_NOFILE, &fewer), 0);

  raise_open_file_limit();

  rlimit after{};
  ::getrlimit(RLIMIT_NOFILE, &after);
  EXPECT_EQ(after.rlim_cur, before.rlim_max);
  ::setrlimit(RLIMIT_NOFILE, &before);
}

TEST(Interrupt, SigintSetsAFlagAndDoesNotEndTheProcess) {
  const Interrupt interrupt;
  EXPECT_FALSE(Interrupt::came());

  std::raise(SIGINT);

  EXPECT_TRUE(Interrupt::came());
}

}  // namespace
}  // namespace orrery::platform
