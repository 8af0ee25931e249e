// Tests that a submission's build steps and nodes cannot touch the teacher's files and processes, on any Landlock
// version.
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <fcntl.h>
#include <functional>
#include <seccomp.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <sys/xattr.h>

#include <gtest/gtest.h>

#include "platform/files.h"
#include "platform/linux_abi.h"
#include "platform/sandbox/sandbox.h"
#include "platform/sandbox/seccomp_filter.h"
#include "platform/temp_directory.h"

namespace orrery::platform {
namespace {

using Policy = SyscallFilter::Policy;

// Runs `what` in a new process, because restrictions are permanent.
bool holds_in_child(const std::function<bool()>& what) {
  const pid_t child = ::fork();
  if (child == 0) ::_exit(what() ? 0 : 1);
  int status = 0;
  ::waitpid(child, &status, 0);
  return WIFEXITED(status) && WEXITSTATUS(status) == 0;
}

bool hide_landlock() {
  void* const filter = ::seccomp_init(SCMP_ACT_ALLOW);
  ::seccomp_rule_add_array(filter, SCMP_ACT_ERRNO(ENOSYS), linux_abi::kLandlockCreateRuleset, 0,
                           nullptr);
  const bool is_hidden = ::seccomp_load(filter) == 0;
  ::seccomp_release(filter);
  return is_hidden;
}

class Confinement : public testing::Test {
 protected:
  Confinement() {
    EXPECT_TRUE(write_file(grades_, "grades"));
    EXPECT_EQ(::chmod(grades_.c_str(), 0644), 0);
  }

  SandboxPaths paths() const {
    return {.own = own_.folder(),
            .readable = {teachers_.folder()},
            .runnable = {"/usr", "/bin", "/lib", "/lib64"}};
  }

  Result<Ended> build(const std::string& script, const Limits& limits = {}) const {
    return run_limited({"/bin/sh", "-c", "cd " + own_.folder() + "; " + script}, limits, paths());
  }

  // Tries every way to change the teacher's file. Returns whether the process's own files still work.
  bool vandalize() const {
    const char* const file = grades_.c_str();
    const std::string own = own_.folder() + "/file";
    const Descriptor readable(::open(file, O_RDONLY));
    const std::array<timespec, 2> long_ago{};
    (void)!::truncate(file, 0);
    (void)!::ftruncate(readable.number(), 0);
    for (const int flags : {O_RDONLY, O_WRONLY, O_RDWR, O_ACCMODE})
      ::close(::open(file, flags | O_TRUNC));
    ::chmod(file, 0);
    ::fchmod(readable.number(), 0);
    (void)!::chown(file, 1, 1);
    ::utimensat(AT_FDCWD, file, long_ago.data(), 0);
    ::setxattr(file, "user.mark", "x", 1, 0);
    (void)!::link(file, (own + "-link").c_str());
    ::close(::open((own + "-link").c_str(), O_WRONLY | O_TRUNC));
    ::rename(file, (own + "-moved").c_str());
    ::unlink(file);
    return write_file(own, "x").has_value() && ::open(own.c_str(), O_WRONLY | O_TRUNC) >= 0;
  }

  void expect_grades_untouched() const {
    struct stat facts = {};
    ASSERT_EQ(::stat(grades_.c_str(), &facts), 0);
    EXPECT_EQ(read_file(grades_), "grades");
    EXPECT_EQ(facts.st_mode & 0777U, 0644U);
    EXPECT_EQ(facts.st_uid, ::geteuid());
    EXPECT_NE(facts.st_mtime, 0);
    EXPECT_LT(::getxattr(grades_.c_str(), "user.mark", nullptr, 0), 0);
  }

  TempDirectory own_;
  TempDirectory teachers_;
  std::string grades_ = teachers_.folder() + "/grades";
};

TEST_F(Confinement, ABuildStepChangesNoOtherFileOnAnyLandlockVersion) {
  ASSERT_GT(landlock_abi(), 0);
  auto filter = SyscallFilter::of(Policy::Build);
  ASSERT_TRUE(filter) << filter.error().detail;
  for (int abi = 1; abi <= landlock_abi(); ++abi) {
    SCOPED_TRACE(abi);
    const auto rules = rules_for(paths(), abi);
    ASSERT_TRUE(rules) << rules.error().detail;
    EXPECT_TRUE(
        holds_in_child([&] { return enter(rules->number()) && filter->install() && vandalize(); }));
    expect_grades_untouched();
  }
}

TEST_F(Confinement, ASandboxedNodeProgramChangesNoFileEvenWithoutLandlock) {
  auto filter = SyscallFilter::of(Policy::Threaded);
  ASSERT_TRUE(filter);
  EXPECT_TRUE(holds_in_child([&] { return filter->install() && !vandalize(); }));
  expect_grades_untouched();
}

// Signal 0 only tests for permission.
TEST_F(Confinement, SignalsAndSocketsReachNoOtherProcess) {
  const pid_t other = ::getpid();
  for (const Policy policy : {Policy::Threaded, Policy::Build}) {
    auto filter = SyscallFilter::of(policy);
    ASSERT_TRUE(filter);
    EXPECT_TRUE(holds_in_child([&] {
      return filter->install() && ::kill(other, 0) != 0 && ::syscall(__NR_tkill, other, 0) != 0 &&
             ::syscall(__NR_tgkill, other, other, 0) != 0 && ::sigqueue(other, 0, {}) != 0 &&
             ::syscall(linux_abi::kPidfdOpen, other, 0) < 0 &&
             ::fcntl(STDERR_FILENO, F_SETOWN, other) != 0 && ::socket(AF_UNIX, SOCK_DGRAM, 0) < 0 &&
             ::syscall(__NR_tgkill, ::getpid(), ::getpid(), 0) == 0;
    }));
  }
}

TEST_F(Confinement, WithoutLandlockNothingRunsUnlessAllowUnconfinedIsSet) {
  const std::string mark = own_.folder() + "/mark";
  EXPECT_TRUE(holds_in_child([&] {
    ::unsetenv("ORRERY_ALLOW_UNCONFINED");
    if (!hide_landlock()) return false;
    const auto refused = build("echo > mark");
    const auto on_thread = do_within(paths(), [&] { (void)write_file(mark, ""); });
    return !refused && !on_thread && !run_sandboxed({"/bin/true"}, {}, paths()) &&
           refused.error().detail.find("--allow-unconfined") != std::string::npos;
  }));
  EXPECT_FALSE(file_exists(mark));
  EXPECT_TRUE(holds_in_child([&] {
    allow_unconfined();
    return hide_landlock() && build("echo > mark").has_value();
  }));
  EXPECT_TRUE(file_exists(mark));
}

TEST_F(Confinement, AnInheritedDescriptorIsClosed) {
  const Descriptor file(::open(grades_.c_str(), O_WRONLY | O_CLOEXEC));
  const Descriptor inherited(::fcntl(file.number(), F_DUPFD, 7));
  ASSERT_TRUE(build(text("echo changed >&{}", inherited.number())));
  expect_grades_untouched();
}

TEST_F(Confinement, WhatABuildStepWritesCanBeExecuted) {
  const auto ended = build("cat /bin/true > made && chmod +x made && echo > /dev/null");
  ASSERT_TRUE(ended);
  EXPECT_EQ(ended->status, 0) << ended->printed;
  EXPECT_EQ(::access((own_.folder() + "/made").c_str(), X_OK), 0);
}

// The parent only waits, so it would be stopped as idle if the child's time were not counted.
TEST_F(Confinement, TheCpuTimeOfChildProcessesCountsTowardTheLimit) {
  const auto ended =
      build("setsid sh -c 'while :; do :; done'; echo over", {.cpu_ms = 300, .idle_ms = 20'000});
  ASSERT_TRUE(ended);
  EXPECT_EQ(ended->how, ProcessEnd::OutOfTime) << ended->printed;
}

}  // namespace
}  // namespace orrery::platform
