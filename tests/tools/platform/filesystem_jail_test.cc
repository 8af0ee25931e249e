// Tests confining a program to one folder. Each case runs in its own process, because confinement cannot be undone.
#include "platform/sandbox/filesystem_jail.h"

#include <cerrno>
#include <cstdlib>
#include <fcntl.h>
#include <filesystem>
#include <functional>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <gtest/gtest.h>

#include "platform/disk_quota.h"
#include "platform/files.h"
#include "platform/sandbox/seccomp_filter.h"

namespace orrery::platform {
namespace {

namespace fs = std::filesystem;

class FilesystemJail : public testing::Test {
 protected:
  FilesystemJail() {
    std::string name = testing::TempDir() + "orrery-XXXXXX";
    folder_ = ::mkdtemp(name.data());
    fs::create_directories(folder_ + "/own/below");
    fs::create_directories(folder_ + "/others");
    fs::create_directories(folder_ + "/given");
    for (const char* file : {"/own/mine", "/others/theirs", "/given/lab"}) {
      EXPECT_TRUE(write_file(folder_ + file, "words"));
    }
    fs::create_symlink(folder_ + "/others/theirs", folder_ + "/own/link");
  }

  ~FilesystemJail() override { fs::remove_all(folder_); }

  // True = it holds for a process that stays within "own" and reads "given".
  bool holds_within(const std::function<bool()>& what) const {
    const pid_t child = ::fork();
    if (child == 0) {
      const bool stays = stay_within(folder_ + "/own", {folder_ + "/given"}).has_value();
      ::_exit(stays && what() ? 0 : 1);
    }
    int status = 0;
    ::waitpid(child, &status, 0);
    return WIFEXITED(status) && WEXITSTATUS(status) == 0;
  }

  std::string folder_;
};

TEST_F(FilesystemJail, ItsOwnFolderStaysWritable) {
  EXPECT_TRUE(holds_within([this] { return read_file(folder_ + "/own/mine") == "words"; }));
  EXPECT_TRUE(
      holds_within([this] { return write_file(folder_ + "/own/below/new", "x").has_value(); }));
  EXPECT_TRUE(holds_within([this] { return fs::remove(folder_ + "/own/mine"); }));
}

TEST_F(FilesystemJail, GrantedPathsAreReadOnly) {
  EXPECT_TRUE(holds_within([this] { return read_file(folder_ + "/given/lab") == "words"; }));
  EXPECT_TRUE(holds_within([this] { return !write_file(folder_ + "/given/lab", "x"); }));
}

TEST_F(FilesystemJail, FilesOutsideTheJailCannotBeReadByPathOrSymlink) {
  EXPECT_TRUE(holds_within([this] { return !read_file(folder_ + "/others/theirs"); }));
  EXPECT_TRUE(holds_within([this] { return !read_file(folder_ + "/own/link"); }));
  EXPECT_TRUE(holds_within([this] { return names_in(folder_ + "/others").empty(); }));
  EXPECT_TRUE(holds_within([] { return !read_file("/etc/passwd"); }));
  EXPECT_EQ(read_file(folder_ + "/own/link"), "words") << "without an enclosure it leads there";
}

// If exec succeeds, the child ends with the status of that program, so it must be one that fails.
TEST_F(FilesystemJail, ExecFailsInsideTheJail) {
  EXPECT_TRUE(holds_within([] { return ::execl("/bin/false", "false", nullptr) == -1; }));
}

TEST(ProcessIsolation, TheProcessCanOpenNoSocketAndStartNoProgram) {
  const pid_t child = ::fork();
  if (child == 0) {
    const bool stands = stand_alone();
    const bool is_refused = ::socket(AF_INET, SOCK_STREAM, 0) == -1 && errno == EPERM &&
                            ::socket(AF_UNIX, SOCK_STREAM, 0) == -1 &&
                            ::execl("/bin/false", "false", nullptr) == -1;
    ::_exit(stands && is_refused ? 0 : 1);
  }
  int status = 0;
  ::waitpid(child, &status, 0);
  EXPECT_TRUE(WIFEXITED(status) && WEXITSTATUS(status) == 0);
}

TEST_F(FilesystemJail, AWriteOverTheQuotaFailsAndKeepsExistingFiles) {
  const std::string own = folder_ + "/own";
  set_disk_quota(own, 1'000'000);

  EXPECT_TRUE(write_file(own + "/small", std::string(500'000, 'x')));
  const auto refused = write_file(own + "/large", std::string(600'000, 'x'));
  const auto overwritten = write_file(own + "/small", std::string(700'000, 'x'));
  set_disk_quota("", 0);

  ASSERT_FALSE(refused);
  EXPECT_NE(refused.error().detail.find("/large: disk quota exceeded"), std::string::npos)
      << refused.error().detail;
  EXPECT_FALSE(file_exists(own + "/large"));
  EXPECT_FALSE(overwritten);
  EXPECT_EQ(read_file(own + "/small")->size(), 500'000U);
}

}  // namespace
}  // namespace orrery::platform
