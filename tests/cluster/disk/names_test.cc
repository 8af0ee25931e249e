// Tests that directory changes become durable through sync_dir or the file's own fsync.
#include <gtest/gtest.h>

#include "disk/disk.h"

namespace orrery::disk {
namespace {

using Paths = std::vector<std::string>;

Paths after_crash(Disk disk, std::optional<std::uint32_t> names = {}) {
  disk.crash(CrashOutcome{.writes = KeepNone{}, .files = {}, .names = names});
  return disk.paths();
}

TEST(DirectoryTree, AnUnsyncedDirectoryEntryCanBeLostInACrash) {
  Disk disk;
  ASSERT_TRUE(disk.create("d/a"));

  EXPECT_TRUE(disk.exists("d/a"));
  EXPECT_TRUE(disk.exists("d"));
  EXPECT_EQ(disk.unsynced_names(), 1U);
  EXPECT_EQ(after_crash(disk), Paths{});
  EXPECT_EQ(after_crash(disk, 1), Paths{"d/a"});

  disk.sync_dir("d");
  EXPECT_EQ(after_crash(disk), Paths{"d/a"});
}

TEST(DirectoryTree, FsyncingAFileMakesItsDirectoryEntryDurable) {
  Disk disk;
  ASSERT_TRUE(disk.create("d/a"));
  ASSERT_TRUE(disk.write("d/a", 0, "x"));
  ASSERT_TRUE(disk.create("d/b"));

  ASSERT_TRUE(disk.fsync("d/a"));

  EXPECT_EQ(after_crash(disk), Paths{"d/a"});
}

TEST(DirectoryTree, AnUnorderedRenameIsDurableOnlyAfterItsDirectoryIsFsynced) {
  Disk disk;
  disk.install("d/db", "old");
  disk.install("d/db.tmp", "new");
  ASSERT_TRUE(disk.rename_unordered("d/db.tmp", "d/db"));
  ASSERT_TRUE(disk.fsync("d/db"));
  disk.install("d/later", "");
  disk.sync_dir("other");
  const auto db_after_crash = [&](const Keep& keep) {
    Disk crashed = disk;
    crashed.crash(CrashOutcome{.writes = keep, .files = {}, .names = {}});
    return *crashed.read_all("d/db");
  };

  EXPECT_EQ(disk.used_bytes(), kBlockBytes) << "the replaced file takes no space";
  EXPECT_EQ(after_crash(disk), (Paths{"d/db", "d/db.tmp", "d/later"}));
  EXPECT_EQ(db_after_crash(KeepNone{}), "old");
  EXPECT_EQ(db_after_crash(KeepAll{}), "new");

  disk.sync_dir("d");
  EXPECT_EQ(db_after_crash(KeepNone{}), "new");
}

TEST(DirectoryTree, ADurableRenameAlsoKeepsTheUnorderedRenameBeforeIt) {
  Disk disk;
  disk.install("d/tmp", "new");
  ASSERT_TRUE(disk.rename_unordered("d/tmp", "d/1.snap.db"));
  ASSERT_TRUE(disk.rename("d/1.snap.db", "d/db"));
  ASSERT_TRUE(disk.fsync("d/db"));

  EXPECT_EQ(after_crash(disk), Paths{"d/db"});
}

TEST(DirectoryTree, ARenameReplacesTheTargetAndACrashUndoesItUnlessSynced) {
  Disk disk;
  disk.install("d/db", "old");
  disk.install("d/db.tmp", "new");
  ASSERT_TRUE(disk.rename("d/db.tmp", "d/db"));
  EXPECT_EQ(*disk.read_all("d/db"), "new");

  Disk crashed = disk;
  crashed.crash(CrashOutcome{});
  EXPECT_EQ(crashed.paths(), (Paths{"d/db", "d/db.tmp"}));
  EXPECT_EQ(*crashed.read_all("d/db"), "old");

  disk.sync_dir("d");
  disk.crash(CrashOutcome{});
  EXPECT_EQ(disk.paths(), Paths{"d/db"});
  EXPECT_EQ(*disk.read_all("d/db"), "new");
}

TEST(DirectoryTree, ADirectoryRenameIsAtomicAcrossACrash) {
  Disk disk;
  ASSERT_TRUE(disk.create("m/wal.tmp/0.wal"));
  ASSERT_TRUE(disk.create("m/wal.tmp/1.wal"));
  ASSERT_TRUE(disk.rename("m/wal.tmp", "m/wal"));

  EXPECT_EQ(disk.list("m/wal"), (Paths{"0.wal", "1.wal"}));
  EXPECT_FALSE(disk.exists("m/wal.tmp"));
  EXPECT_EQ(after_crash(disk, 2), (Paths{"m/wal.tmp/0.wal", "m/wal.tmp/1.wal"}));
  EXPECT_EQ(after_crash(disk, 3), (Paths{"m/wal/0.wal", "m/wal/1.wal"}));

  disk.sync_dir("m");
  EXPECT_EQ(after_crash(disk), (Paths{"m/wal/0.wal", "m/wal/1.wal"}));
}

TEST(DirectoryTree, ARemovedFileReappearsAfterACrashUnlessItsDirectoryWasSynced) {
  Disk disk;
  disk.install("d/a", "kept");
  ASSERT_TRUE(disk.remove("d/a"));
  EXPECT_FALSE(disk.exists("d/a"));

  Disk crashed = disk;
  crashed.crash(CrashOutcome{});
  EXPECT_EQ(*crashed.read_all("d/a"), "kept");

  disk.sync_dir("d");
  EXPECT_EQ(after_crash(disk), Paths{});
  EXPECT_EQ(disk.used_bytes(), 0U);
}

TEST(DirectoryTree, ListReturnsOnlyTheFilesDirectlyInADirectory) {
  Disk disk;
  for (const char* path : {"m/snap/db", "m/snap/a.snap", "m/snap.x", "m/wal/0", "m/snap/sub/z"}) {
    ASSERT_TRUE(disk.create(path));
  }

  EXPECT_EQ(disk.list("m/snap"), (Paths{"a.snap", "db"}));
  EXPECT_EQ(disk.list("m"), Paths{"snap.x"});
  EXPECT_EQ(disk.list("nowhere"), Paths{});
}

TEST(DirectoryTree, MissingFilesAreErrorsWithOperationAndPath) {
  Disk disk;
  EXPECT_EQ(disk.read_all("x").error(), (Error{Errc::Io, "open x: no such file or directory"}));
  EXPECT_EQ(disk.write("x", 0, "y").error(),
            (Error{Errc::Io, "write x: no such file or directory"}));
  EXPECT_EQ(disk.fsync("x").error().detail, "fsync x: no such file or directory");
  EXPECT_EQ(disk.rename("x", "y").error().detail, "rename x: no such file or directory");
  EXPECT_EQ(disk.remove("x").error().detail, "remove x: no such file or directory");
  EXPECT_EQ(disk.truncate("x", 1).error().detail, "truncate x: no such file or directory");
  EXPECT_EQ(disk.size("x").error().detail, "stat x: no such file or directory");
  EXPECT_EQ(disk.stored_size("x").error().detail, "stat x: no such file or directory");
  ASSERT_TRUE(disk.create("d/f"));
  EXPECT_EQ(disk.stored_size("d/f"), 0U);
  EXPECT_EQ(disk.create("d").error().detail, "open d: is a directory");
}

TEST(DirectoryTree, CreatingAFileThatExistsEmptiesIt) {
  Disk disk;
  disk.install("a", "bytes");
  ASSERT_TRUE(disk.create("a"));

  EXPECT_EQ(*disk.size("a"), 0U);
  disk.crash(CrashOutcome{});
  EXPECT_EQ(*disk.read_all("a"), "bytes");
}

TEST(DirectoryTree, ARemovedFileReappearsAfterACrashEvenIfAnotherFileWasSynced) {
  Disk disk;
  ASSERT_TRUE(disk.create("d/b"));
  ASSERT_TRUE(disk.write("d/b", 0, "kept"));
  ASSERT_TRUE(disk.fsync("d/b"));
  ASSERT_TRUE(disk.create("d/a"));
  ASSERT_TRUE(disk.remove("d/b"));

  ASSERT_TRUE(disk.fsync("d/a"));
  disk.crash(CrashOutcome{});

  EXPECT_EQ(disk.read_all("d/b").value_or("gone"), "kept");
  EXPECT_TRUE(disk.exists("d/a"));
}

TEST(DirectoryTree, SyncingEitherDirectoryMakesARenameBetweenThemDurable) {
  for (const char* dir : {"from", "to"}) {
    Disk disk;
    ASSERT_TRUE(disk.create("from/a"));
    ASSERT_TRUE(disk.fsync("from/a"));
    ASSERT_TRUE(disk.rename("from/a", "to/a"));

    disk.sync_dir(dir);
    disk.crash(CrashOutcome{});

    EXPECT_TRUE(disk.exists("to/a")) << dir;
    EXPECT_FALSE(disk.exists("from/a")) << dir;
  }
}

TEST(DirectoryTree, ARemovedFileReappearsAfterACrashWithoutItsUnsyncedWrites) {
  Disk disk;
  disk.install("d/a", "old");
  ASSERT_TRUE(disk.write("d/a", 0, "new"));
  ASSERT_TRUE(disk.remove("d/a"));

  disk.crash(CrashOutcome{});

  EXPECT_EQ(*disk.read_all("d/a"), "old");
}

TEST(DirectoryTree, ARemovedFileMayReappearAfterACrashIfOnlyAnotherDirectoryWasSynced) {
  Disk disk;
  ASSERT_TRUE(disk.create("e/x"));
  ASSERT_TRUE(disk.create("d/a"));
  ASSERT_TRUE(disk.remove("d/a"));
  disk.sync_dir("e");

  disk.crash(CrashOutcome{.writes = KeepNone{}, .files = {}, .names = 1});

  EXPECT_EQ(disk.paths(), (Paths{"d/a", "e/x"}));
  EXPECT_EQ(*disk.read_all("d/a"), "");
}

TEST(DirectoryTree, AnUnlinkedFileIsFreedAfterEitherKindOfSync) {
  Disk by_directory;
  by_directory.install("d/a", "x");
  Disk by_file = by_directory;
  for (Disk* disk : {&by_directory, &by_file}) {
    ASSERT_TRUE(disk->remove("d/a"));
    ASSERT_TRUE(disk->create("d/b"));
  }

  by_directory.sync_dir("d");
  ASSERT_TRUE(by_file.fsync("d/b"));

  EXPECT_EQ(by_directory, by_file);
}

}  // namespace
}  // namespace orrery::disk
