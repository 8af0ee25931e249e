// Tests writing data directories for other programs.
#include "platform/data_dir.h"

#include <filesystem>

#include <gtest/gtest.h>

#include "platform/disk_quota.h"
#include "platform/files.h"
#include "platform/own_data_dir.h"
#include "platform/temp_directory.h"

namespace orrery::platform {
namespace {

constexpr const char* kStore = "member/snap/db";
constexpr const char* kSegment = "member/wal/0.wal";

// A store, and a log of 16 MB with a few bytes at either end of its first megabyte.
disk::Disk disk_with(const Bytes& store) {
  disk::Disk out;
  out.install(kStore, store);
  out.install(kSegment, "begin");
  EXPECT_TRUE(out.write(kSegment, 1'000'000, "end"));
  EXPECT_TRUE(out.truncate(kSegment, 16'000'000));
  EXPECT_TRUE(out.fsync(kSegment));
  return out;
}

TEST(DataDir, AWrittenDiskReadsBackUnchangedAndIsStoredSparsely) {
  const TempDirectory scratch;
  const std::string folder = scratch.folder() + "/new/n1";
  const disk::Disk disk = disk_with(Bytes(10'000, 's'));

  const auto written = write_data_dir(disk, folder);

  ASSERT_TRUE(written) << written.error().detail;
  const auto read = read_data_dir(folder);
  ASSERT_TRUE(read) << read.error().detail;
  EXPECT_EQ(read->paths(), disk.paths());
  for (const char* path : {kStore, kSegment}) EXPECT_EQ(read->read_all(path), disk.read_all(path));
  EXPECT_LT(bytes_on_disk(folder), 1'000'000U) << "holes take nothing";
}

TEST(DataDir, AWriteThatRunsOutOfSpaceLeavesNothingThatBlocksTheRetry) {
  const TempDirectory scratch;
  const disk::Disk disk = disk_with(Bytes(10'000, 's'));
  for (const char* inner : {"/new/n1/", ""}) {
    set_disk_quota(scratch.folder(), 500'000);  // enough for the store, but not for the log
    const auto written = write_data_dir(disk, scratch.folder() + inner);
    set_disk_quota("", 0);

    EXPECT_FALSE(written);
    EXPECT_TRUE(folder_exists(scratch.folder()));
    EXPECT_EQ(names_in(scratch.folder()), std::vector<std::string>()) << inner;
  }
  EXPECT_TRUE(write_data_dir(disk, scratch.folder()));
}

TEST(DataDir, WritingIntoANonEmptyDirectoryFailsAndChangesNothing) {
  const TempDirectory scratch;
  ASSERT_TRUE(write_file(scratch.folder() + "/letter", "dear"));

  const auto written = write_data_dir(disk_with("store"), scratch.folder());

  ASSERT_FALSE(written);
  EXPECT_EQ(written.error().detail,
            scratch.folder() + ": the directory is not empty; expected a new or empty directory");
  EXPECT_EQ(names_in(scratch.folder()), std::vector<std::string>{"letter"});
}

TEST(DataDir, ReplacingSucceedsDespiteLeftoversOfAnInterruptedAttempt) {
  const TempDirectory scratch;
  const std::string& folder = scratch.folder();
  ASSERT_TRUE(write_data_dir(disk_with("old"), folder));
  for (const std::string left : {"/member.old", "/member.new"}) {
    std::filesystem::create_directory(folder + left);
    ASSERT_TRUE(write_file(folder + left + "/db", "older"));
  }

  const auto replaced = replace_own_data_dir(disk_with("new"), folder);

  ASSERT_TRUE(replaced) << replaced.error().detail;
  EXPECT_EQ(read_file(folder + "/" + kStore), "new");
  EXPECT_EQ(names_in(folder), std::vector<std::string>{"member"});
}

TEST(DataDir, AFolderHoldsOnlyTheDiskThatWasWrittenToIt) {
  const TempDirectory scratch;
  EXPECT_FALSE(holds_disk(scratch.folder(), disk_with("old")));
  ASSERT_TRUE(write_data_dir(disk_with("old"), scratch.folder()));

  EXPECT_TRUE(holds_disk(scratch.folder(), disk_with("old")));
  EXPECT_FALSE(holds_disk(scratch.folder(), disk_with("new")));
}

}  // namespace
}  // namespace orrery::platform
