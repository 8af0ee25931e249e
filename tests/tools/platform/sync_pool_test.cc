// Tests syncing several files in parallel.
#include <array>
#include <cstdio>
#include <unistd.h>

#include <gtest/gtest.h>

#include "platform/disk_mirror/fsync_thread_pool.h"

namespace orrery::platform {
namespace {

using File = std::shared_ptr<const Descriptor>;

File temporary_file() {
  std::string name = testing::TempDir() + "crew-XXXXXX";
  const int number = ::mkstemp(name.data());
  ::unlink(name.c_str());
  return std::make_shared<const Descriptor>(number);
}

// One that no system can sync.
File pipe_end() {
  std::array<int, 2> ends{};
  if (::pipe(ends.data()) != 0) return nullptr;
  ::close(ends[0]);
  return std::make_shared<const Descriptor>(ends[1]);
}

TEST(SyncPool, IsReadyForTheNextRoundWhenAllAreSynced) {
  SyncPool pool;
  for (std::size_t round = 0; round < 200; ++round) {
    for (std::size_t i = 0; i < round % 12; ++i) pool.add(temporary_file(), "a file");
    ASSERT_TRUE(pool.finish());
    ASSERT_TRUE(pool.empty());
  }
}

TEST(SyncPool, NamesTheFileThatCouldNotBeSynced) {
  SyncPool pool;
  pool.add(temporary_file(), "a/file");
  pool.add(pipe_end(), "the/pipe");
  pool.add(temporary_file(), "another/file");

  const auto done = pool.finish();

  ASSERT_FALSE(done);
  EXPECT_EQ(done.error().code, Errc::Io);
  EXPECT_NE(done.error().detail.find("the/pipe: cannot sync: "), std::string::npos);
  pool.add(temporary_file(), "a/file");
  EXPECT_TRUE(pool.finish()) << "the failure was told";
}

TEST(SyncPool, HoldsOneReferenceToAFileAndReleasesItAfterSyncing) {
  SyncPool pool;
  const File file = temporary_file();
  pool.add(file, "a/file");
  pool.add(file, "a/file");
  EXPECT_EQ(file.use_count(), 2) << "it waits once";

  ASSERT_TRUE(pool.finish());

  EXPECT_EQ(file.use_count(), 1);
}

TEST(SyncPool, WalAndBackendFsyncsAreTimedSeparately) {
  SyncPool pool;
  pool.add(temporary_file(), "n1/member/wal/0.wal");
  pool.add(temporary_file(), "n2/member/wal/0.wal");
  pool.add(temporary_file(), "n1/member/snap/db");

  ASSERT_TRUE(pool.finish());

  EXPECT_EQ(pool.log_times().total(), 2U);
  EXPECT_EQ(pool.store_times().total(), 1U);
}

}  // namespace
}  // namespace orrery::platform
