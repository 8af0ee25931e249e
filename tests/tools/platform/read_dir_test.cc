// Tests reading directories that another program may still be writing.
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <string>

#include <gtest/gtest.h>

#include "base/containers/contiguous_blobs.h"
#include "base/seeded_random.h"
#include "base/text.h"
#include "platform/archive/read_data_dir.h"

namespace orrery::platform {
namespace {

constexpr const char* kDb = "member/snap/db";
constexpr const char* kLog = "member/wal/0000000000000000-0000000000000000.wal";

// A store of some megabytes that ends within a block, and a log with a hole in it.
class FoundFolder {
 public:
  FoundFolder() {
    std::string name = testing::TempDir() + "found-XXXXXX";
    path_ = ::mkdtemp(name.data());
    std::filesystem::create_directories(path_ + "/member/snap");
    std::filesystem::create_directories(path_ + "/member/wal");
    for (std::uint64_t i = 0; store_.size() < 3'000'001; ++i) {
      store_ += text("{:016x}", draw(1, Purpose::TestData, 0, i));
    }
    store_.resize(3'000'001);
    write(kDb, 0, store_);
    write(kLog, 0, Bytes(1'500'000, 'l'));
    write(kLog, 8'000'000, "end");
  }
  FoundFolder(const FoundFolder&) = delete;
  FoundFolder& operator=(const FoundFolder&) = delete;
  ~FoundFolder() { std::filesystem::remove_all(path_); }

  void write(const std::string& file, std::uint64_t at, const Bytes& bytes) const {
    const std::string path = path_ + "/" + file;
    if (!std::filesystem::exists(path)) std::ofstream{path};
    std::fstream out(path, std::ios::in | std::ios::out | std::ios::binary);
    out.seekp(static_cast<std::streamoff>(at));
    out << bytes;
  }

  const std::string& path() const { return path_; }
  const Bytes& store() const { return store_; }

 private:
  std::string path_;
  Bytes store_;
};

TEST(ReadDir, ReadingIntoTemporaryCopiesGivesTheSameDiskAsReadingIntoMemory) {
  const FoundFolder folder;

  const auto in_memory = read_dir(folder.path(), DataDirStorage::InMemory);
  const auto in_copies = read_dir(folder.path(), DataDirStorage::InCopies);

  ASSERT_TRUE(in_memory && in_copies);
  EXPECT_EQ(*in_copies, *in_memory);
  EXPECT_EQ(in_copies->read_all(kDb), folder.store());
  EXPECT_EQ(in_copies->read(kLog, 1'499'999, 2), Bytes("l\0", 2));
  EXPECT_EQ(in_copies->read(kLog, 8'000'000, 9), "end");
  const Sequence<Blob>& blocks = in_copies->find_file(kDb)->durable().blocks();
  EXPECT_EQ(in_a_row(blocks, 0, blocks.size()).substr(0, folder.store().size()), folder.store());
}

TEST(ReadDir, LaterChangesToTheFilesHaveNoEffect) {
  const FoundFolder folder;
  const auto disk = read_dir(folder.path(), DataDirStorage::InCopies);
  ASSERT_TRUE(disk);

  folder.write(kDb, 4'096, Bytes(100'000, 'z'));
  EXPECT_EQ(disk->read_all(kDb), folder.store());
  std::filesystem::resize_file(folder.path() + "/" + kDb, 0);
  EXPECT_EQ(disk->read_all(kDb), folder.store());
  std::filesystem::remove_all(folder.path() + "/member");
  EXPECT_EQ(disk->read_all(kDb), folder.store());
}

TEST(ReadDir, FallsBackToMemoryWhenTheTempDirectoryIsUnusable) {
  const FoundFolder folder;
  const char* const before = std::getenv("TMPDIR");
  const std::string old = before == nullptr ? "" : before;
  ::setenv("TMPDIR", (folder.path() + "/no/such/folder").c_str(), 1);

  const auto disk = read_dir(folder.path(), DataDirStorage::InCopies);

  before == nullptr ? ::unsetenv("TMPDIR") : ::setenv("TMPDIR", old.c_str(), 1);
  ASSERT_TRUE(disk);
  EXPECT_EQ(disk->read_all(kDb), folder.store());
}

}  // namespace
}  // namespace orrery::platform
