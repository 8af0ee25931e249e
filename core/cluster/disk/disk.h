// Disk is one member's simulated disk, as a copyable value. Each file, named by a path such as "member/snap/db", has
// a cached and a durable version that share blocks. A write is volatile until fsync(path), and a directory change
// until sync_dir(dir); the caller chooses which volatile changes survive a crash. As in journaling file systems, a
// file's fsync also makes its name and all earlier directory changes durable. A directory exists while it contains a
// file.
//   errors: Errc::Io with the operation, path and reason, worded as a Go program would see them.
//   differs: etcd uses a real disk. On Orrery's, directory renames are atomic and the scheduler simulates latency.
//   invariant 1: a copy is O(1), a write O(log n), never a copy of the file.
//   invariant 2: what fsync and sync_dir covered survives every crash, except for rename_unordered.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/blob.h"
#include "base/containers/copy_on_write.h"
#include "base/containers/ordered_map.h"
#include "base/digest.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "disk/crash_outcome.h"
#include "disk/directory_tree.h"
#include "disk/file.h"

namespace orrery::disk {

// The endings of the error messages of a full disk and of a failing disk.
inline constexpr std::string_view kNoSpace = "no space left on device";
inline constexpr std::string_view kIoError = "input/output error";

// The injected hardware faults.
struct Faults {
  std::optional<std::uint64_t> capacity_bytes;            // unset = unlimited
  OrderedMap<std::string, std::uint32_t> failing_fsyncs;  // by path: how many more will fail
  // By path: how many blocks the next write is misdirected
  OrderedMap<std::string, std::int64_t> misdirections;
  // Every write and fsync fails if its path begins with this; empty = none does
  std::string failing_prefix;

  template <class F>
  void fields(F&& f) const {
    f("capacity_bytes", capacity_bytes), f("failing_fsyncs", failing_fsyncs);
    f("misdirections", misdirections);
    if (!failing_prefix.empty()) f("failing_prefix", failing_prefix);
  }

  friend bool operator==(const Faults&, const Faults&) = default;
};

class Disk {
 public:
  // -- files
  bool exists(std::string_view path) const { return names_.exists(path); }

  // Creates the file, or truncates an existing one.
  Result<void> create(std::string_view path);
  Result<void> write(std::string_view path, std::uint64_t offset, BytesView bytes);
  Result<void> append(std::string_view path, BytesView bytes);
  // A whole block, shared and not copied. requires: block.size() == kBlockBytes
  Result<void> write_block(std::string_view path, std::uint64_t number, Blob block);
  // Sets the file's size, truncating it or extending it with zeros.
  Result<void> truncate(std::string_view path, std::uint64_t size);
  // Extends the file with zeros that count as used space. Never truncates.
  Result<void> preallocate(std::string_view path, std::uint64_t size);
  Result<void> fsync(std::string_view path);

  Result<std::uint64_t> size(std::string_view path) const;
  // Returns the file's size without any whole blocks of zeros at its end.
  Result<std::uint64_t> stored_size(std::string_view path) const;
  // Reads up to `size` bytes, fewer at the end of the file.
  Result<Bytes> read(std::string_view path, std::uint64_t offset, std::uint64_t size) const;
  Result<Bytes> read_all(std::string_view path) const;
  // Returns one block of 4096 bytes without copying it, padded with zeros past the end of the file. An empty Blob is a
  // block of zeros.
  Result<Blob> block(std::string_view path, std::uint64_t number) const;

  // -- directories
  Result<void> rename(std::string_view from, std::string_view to);  // file or directory; replaces
  // Renames a file as the weakest POSIX file system would: until sync_dir, only a crash that keeps everything keeps
  // the rename, even if later changes were synced. etcd's missing directory fsyncs show only on such a file system.
  Result<void> rename_unordered(std::string_view from, std::string_view to);
  Result<void> remove(std::string_view path);
  void remove_all(std::string_view dir);  // removes every file below it, if there are any
  void sync_dir(std::string_view dir);

  // Returns the sorted names of the files directly in `dir` that have the suffix.
  std::vector<std::string> list(std::string_view dir, std::string_view suffix = {}) const {
    return names_.list(dir, suffix);
  }

  // Every file's path, sorted.
  std::vector<std::string> paths() const;

  // -- crash and faults
  void crash(const CrashOutcome& survivors);
  // Returns each path that has unsynced changes, sorted, with the number of pieces that a crash can keep or lose
  // (crash_outcome.h).
  std::vector<std::pair<std::string, std::uint32_t>> unsynced() const;

  // How many directory changes a crash may still lose.
  std::uint32_t unsynced_names() const;

  void set_capacity(std::optional<std::uint64_t> bytes) { faults_.capacity_bytes = bytes; }

  // Returns the space in use. Each file is rounded up to whole blocks, and preallocated space counts.
  std::uint64_t used_bytes() const;
  void fail_writes(std::string_view prefix) { faults_.failing_prefix = prefix; }
  void fail_fsyncs(std::string_view path, std::uint32_t count);
  // Makes the next write to `path` land this many blocks away from its offset.
  void misdirect_next_write(std::string_view path, std::int64_t blocks);
  Result<void> flip_bit(std::string_view path, std::uint64_t offset, unsigned bit);

  // -- whole files, to be read from a real folder or written to one
  // Creates a file that is durable at once.
  void install(std::string_view path, BytesView bytes);

  // Returns the file for display, or null if there is none.
  const File* find_file(std::string_view path) const;

  const DirectoryTree& names() const { return names_; }

  const OrderedMap<Inode, CopyOnWrite<File>>& files() const { return files_; }

  const Faults& faults() const { return faults_; }

  ORRERY_FIELDS(names_, files_, faults_, next_inode_);

  friend bool operator==(const Disk&, const Disk&) = default;

 private:
  File* edit_file(std::string_view path);
  Result<void> write_blob(std::string_view path, std::uint64_t offset, Blob bytes);
  Result<void> reserve_space(std::string_view path, std::uint64_t old_size,
                             std::uint64_t size) const;
  bool is_failing(std::string_view path) const {
    return !faults_.failing_prefix.empty() && path.starts_with(faults_.failing_prefix);
  }
  void drop_nameless();

  DirectoryTree names_;
  OrderedMap<Inode, CopyOnWrite<File>> files_;
  Faults faults_;
  Inode next_inode_{1};
};

}  // namespace orrery::disk
