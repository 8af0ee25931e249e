// Tests reading a file's bytes as one contiguous piece.
#include "disk/stored_bytes.h"

#include <memory>

#include <gtest/gtest.h>

namespace orrery::disk {
namespace {

constexpr const char* kLogPath = "a/log";

// Two blocks and a half, then a hole up to 64 kB.
Disk log_in(const std::shared_ptr<const Bytes>& text) {
  Disk disk;
  EXPECT_TRUE(disk.create(kLogPath));
  for (std::uint64_t number = 0; number < 3; ++number) {
    const Blob block(BytesView(*text).substr(number * kBlockBytes, kBlockBytes));
    block.move_to(text->data() + number * kBlockBytes, text);
    EXPECT_TRUE(disk.write_block(kLogPath, number, block));
  }
  EXPECT_TRUE(disk.truncate(kLogPath, 65'536));
  EXPECT_TRUE(disk.fsync(kLogPath));
  return disk;
}

std::shared_ptr<const Bytes> some_text() {
  return std::make_shared<const Bytes>(Bytes(10'000, 'x') + Bytes(2'288, '\0'));
}

TEST(StoredBytes, AreViewedWithoutACopy) {
  const auto text = some_text();
  const Disk disk = log_in(text);

  const StoredBytes stored(disk, kLogPath);

  EXPECT_EQ(stored.view(), *text);
  EXPECT_EQ(stored.view().data(), text->data());
}

TEST(StoredBytes, AreViewedWithoutACopyAfterTrailingZerosAreTruncated) {
  const auto text = some_text();
  Disk disk = log_in(text);
  ASSERT_TRUE(disk.truncate(kLogPath, 10'000));
  ASSERT_TRUE(disk.fsync(kLogPath));

  const StoredBytes stored(disk, kLogPath);

  EXPECT_EQ(stored.view(), Bytes(10'000, 'x'));
  EXPECT_EQ(stored.view().data(), text->data());
}

TEST(StoredBytes, IncludeUnsyncedWrites) {
  Disk disk = log_in(some_text());
  ASSERT_TRUE(disk.write(kLogPath, 5'000, "unsynced"));

  const StoredBytes stored(disk, kLogPath);

  EXPECT_EQ(stored.view(), *disk.read(kLogPath, 0, 12'288));
  EXPECT_EQ(stored.view().substr(5'000, 8), "unsynced");
  EXPECT_TRUE(StoredBytes(disk, "a/missing").view().empty());
}

}  // namespace
}  // namespace orrery::disk
