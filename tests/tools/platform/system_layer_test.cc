// Tests the system layer. The Linux and the POSIX implementation must both pass (tests/run --full builds the second).
#include "platform/system_layer.h"

#include <fcntl.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <thread>

#include <gtest/gtest.h>

#include "platform/files.h"
#include "platform/poller.h"
#include "platform/sandbox/coprocess.h"
#include "platform/sandbox/sandbox.h"
#include "platform/sandbox/seccomp_filter.h"
#include "platform/system_calls.h"
#include "platform/temp_directory.h"

namespace orrery::platform {
namespace {

constexpr int kForever = -1;

bool closes_on_exec(const Descriptor& one) {
  return one.is_open() && (::fcntl(one.number(), F_GETFD) & FD_CLOEXEC) != 0;
}

bool would_block(const Descriptor& one) {
  return (::fcntl(one.number(), F_GETFL) & O_NONBLOCK) == 0;
}

TEST(SystemLayer, DescriptorsHaveTheRequestedFlags) {
  const Descriptor blocking = open_socket(AF_UNIX, SOCK_STREAM, SocketMode::Blocking);
  EXPECT_TRUE(closes_on_exec(blocking) && would_block(blocking));
  const Descriptor other = open_socket(AF_UNIX, SOCK_STREAM, SocketMode::NonBlocking);
  EXPECT_TRUE(closes_on_exec(other) && !would_block(other));
  for (const Descriptor& end : open_socket_pair())
    EXPECT_TRUE(closes_on_exec(end) && !would_block(end));
  for (const Descriptor& end : open_pipe(O_CLOEXEC))
    EXPECT_TRUE(closes_on_exec(end) && would_block(end));
  for (const Descriptor& end : open_pipe(O_NONBLOCK))
    EXPECT_TRUE(!closes_on_exec(end) && !would_block(end));
}

TEST(SystemLayer, CopiedBytesKeepTheirOffset) {
  const TempDirectory scratch;
  const std::string from = scratch.folder() + "/from";
  const std::string to = scratch.folder() + "/to";
  ASSERT_TRUE(write_file(from, "0123456789") && write_file(to, "abcdefghij"));
  const Descriptor source(::open(from.c_str(), O_RDONLY));
  const Descriptor target(::open(to.c_str(), O_WRONLY));

  EXPECT_EQ(copy_file_bytes(source.number(), target.number(), 2, 3), 3U);
  EXPECT_EQ(copy_file_bytes(source.number(), target.number(), 10, 3), 0U);

  EXPECT_TRUE(sync_data(target.number()));
  EXPECT_EQ(read_file(to).value_or(""), "ab234fghij");
}

TEST(SystemLayer, ABlockedSignalIsTakenOnce) {
  std::thread([] {
    sigset_t signals;
    sigemptyset(&signals);
    sigaddset(&signals, SIGUSR1);
    ::pthread_sigmask(SIG_BLOCK, &signals, nullptr);
    ::raise(SIGUSR1);
    EXPECT_EQ(wait_for_signal(signals, 1), SIGUSR1);
    EXPECT_EQ(wait_for_signal(signals, 1), 0);
  }).join();
}

TEST(SystemLayer, ThePollerReportsInputAndWantedOutputUntilTheSocketIsClosed) {
  Poller poller;
  auto ends = open_socket_pair();
  const int watched = ends[0].release();
  poller.add(watched, 7);
  EXPECT_TRUE(poller.wait(0).empty());

  poller.watch_output(watched, 7, true);
  auto ready = poller.wait(kForever);
  ASSERT_EQ(ready.size(), 1U);
  EXPECT_TRUE(ready[0].id == 7 && !ready[0].can_read);

  poller.watch_output(watched, 7, false);
  ASSERT_TRUE(write_all(ends[1].number(), "x"));
  ready = poller.wait(kForever);
  ASSERT_EQ(ready.size(), 1U);
  EXPECT_TRUE(ready[0].id == 7 && ready[0].can_read);

  poller.close(watched);
  EXPECT_TRUE(poller.wait(0).empty());
}

TEST(SystemLayer, AWaitingPollerNoticesAWakeAndASocketFromAnotherThread) {
  Poller poller;
  poller.wake();
  EXPECT_TRUE(poller.wait(kForever).empty());

  const auto ends = open_socket_pair();
  ASSERT_TRUE(write_all(ends[1].number(), "x"));
  const std::jthread adder([&] { poller.add(ends[0].number(), 1); });
  auto ready = poller.wait(kForever);
  if (ready.empty()) ready = poller.wait(kForever);
  EXPECT_EQ(ready.size(), 1U);
}

// The exit status has a bit for each way to start a program that worked.
int ways_that_start(bool is_allowed) {
  const pid_t child = ::fork();
  if (child != 0) return WEXITSTATUS(status_of(child));
  ::unsetenv("ORRERY_ALLOW_UNCONFINED");
  if (is_allowed) allow_unconfined();
  const auto ended = run_limited({"true"}, {}, {});
  ::_exit((ended && ended->status == 0 ? 1 : 0) + (Coprocess::start({"true"}, {}) ? 2 : 0));
}

TEST(SystemLayer, ProgramsStartOnlyWithASandboxOrTheUsersConsent) {
  EXPECT_EQ(ways_that_start(false), why_not_sandboxed().empty() ? 3 : 0);
  EXPECT_EQ(ways_that_start(true), 3);
}

}  // namespace
}  // namespace orrery::platform
