// Tests that host files are written completely or not at all.
#include "platform/files.h"

#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <gtest/gtest.h>

namespace orrery::platform {
namespace {

class Folder {
 public:
  Folder() {
    std::string name = testing::TempDir() + "orrery-XXXXXX";
    path_ = ::mkdtemp(name.data());
  }
  Folder(const Folder&) = delete;
  Folder& operator=(const Folder&) = delete;

  ~Folder() { std::filesystem::remove_all(path_); }

  std::string file(const std::string& name) const { return path_ + "/" + name; }

  std::size_t count() const {
    std::size_t count = 0;
    for ([[maybe_unused]] const auto& one : std::filesystem::directory_iterator(path_)) ++count;
    return count;
  }

 private:
  std::string path_;
};

TEST(Files, AWrittenFileReadsBackUnchangedAndLeavesNoTemporaryFile) {
  const Folder folder;
  const std::string path = folder.file("a");
  const std::string bytes = std::string(200'000, 'x') + std::string("\0\r\n", 3);

  ASSERT_TRUE(write_file(path, bytes));
  ASSERT_TRUE(write_file(path, bytes + "more"));

  EXPECT_EQ(read_file(path), bytes + "more");
  EXPECT_EQ(folder.count(), 1U);
}

TEST(Files, APrivateFileIsReadableOnlyByItsOwner) {
  const Folder folder;
  const std::string path = folder.file("a");
  const auto rights = [&] {
    struct stat facts = {};
    ::stat(path.c_str(), &facts);
    return facts.st_mode & 0777U;
  };
  ASSERT_TRUE(write_file(path, "for all"));
  ::chmod(path.c_str(), 0644);
  ASSERT_TRUE(write_file(path, "for all"));
  EXPECT_EQ(rights(), 0644U);

  ASSERT_TRUE(write_file(path, "mine", {.is_private = true}));

  EXPECT_EQ(rights(), 0600U);
  EXPECT_EQ(read_file(path), "mine");
}

TEST(Files, AnErrorNamesThePathAndTheReason) {
  const Folder folder;
  const auto missing = read_file(folder.file("missing"));
  const auto unwritable = write_file(folder.file("no/such/folder"), "x");

  ASSERT_FALSE(missing);
  EXPECT_EQ(missing.error().detail,
            folder.file("missing") + ": cannot read: No such file or directory");
  ASSERT_FALSE(unwritable);
  EXPECT_EQ(unwritable.error().code, Errc::Io);
  EXPECT_FALSE(read_file(folder.file("")));
}

TEST(Files, AWriteOntoADirectoryFailsAndLeavesNoTemporaryFile) {
  const Folder folder;
  const std::string path = folder.file("a");
  ASSERT_TRUE(write_file(path, "old"));
  std::filesystem::create_directory(folder.file("b"));

  const auto onto_folder = write_file(folder.file("b"), "new");

  EXPECT_FALSE(onto_folder);
  EXPECT_EQ(read_file(path), "old");
  EXPECT_EQ(folder.count(), 2U);
}

// In a process of its own, whose files the system keeps below a few bytes.
TEST(Files, AWriteThatFailsHalfwayKeepsTheOldFile) {
  const Folder folder;
  const std::string path = folder.file("a");
  ASSERT_TRUE(write_file(path, "old"));

  const pid_t child = ::fork();
  if (child == 0) {
    const rlimit few{.rlim_cur = 1'000, .rlim_max = 1'000};
    std::signal(SIGXFSZ, SIG_IGN);
    ::setrlimit(RLIMIT_FSIZE, &few);
    ::_exit(write_file(path, std::string(2'000, 'n')) ? 1 : 0);
  }
  int status = 0;
  ::waitpid(child, &status, 0);

  EXPECT_EQ(status, 0) << "it was told";
  EXPECT_EQ(read_file(path), "old");
  EXPECT_EQ(folder.count(), 1U);
}

TEST(Files, ARewriteKeepsThePermissions) {
  const Folder folder;
  const std::string path = folder.file("a");
  ASSERT_TRUE(write_file(path, "old"));
  ASSERT_EQ(::chmod(path.c_str(), 0640), 0);

  ASSERT_TRUE(write_file(path, "new"));

  struct stat facts = {};
  ASSERT_EQ(::stat(path.c_str(), &facts), 0);
  EXPECT_EQ(facts.st_mode & 0777U, 0640U);
}

TEST(Files, AFolderIsThePathBeforeTheLastSlash) {
  EXPECT_EQ(folder_of("a/b/c"), "a/b/");
  EXPECT_EQ(folder_of("c"), "");
}

}  // namespace
}  // namespace orrery::platform
