// File models one file on a simulated disk: its cached content, its durable content, and the pending changes between
// them. fsync makes the cached content durable. Small writes are queued and are merged into blocks at the next fsync
// or large write.
//   invariant: the cached content is the durable content plus all pending changes, unless a misdirected write made
//            them differ (`diverged`); the process then sees the correct data until it restarts.
#pragma once

#include <cstddef>
#include <cstdint>

#include "base/blob.h"
#include "base/containers/sequence.h"
#include "base/containers/tagged_union.h"
#include "base/digest.h"
#include "base/field_reflection.h"
#include "disk/crash_outcome.h"
#include "disk/file_content.h"

namespace orrery::disk {

struct Write {
  std::uint64_t offset = 0;
  Blob bytes;
  std::int64_t astray_blocks = 0;  // offset of a misdirected write, or 0

  ORRERY_FIELDS(offset, bytes, astray_blocks);

  friend bool operator==(const Write&, const Write&) = default;
};

struct Resize {
  std::uint64_t size = 0;

  ORRERY_FIELDS(size);

  friend bool operator==(const Resize&, const Resize&) = default;
};

using FileChange = OneOf<Write, Resize>;

class File {
 public:
  // A file whose whole content is durable.
  static File loaded(BytesView bytes);

  std::uint64_t size() const { return size_; }

  void write(Write write);
  void resize(std::uint64_t size);
  void fsync();

  Bytes read(std::uint64_t offset, std::uint64_t size) const;
  Blob block(std::uint64_t number) const;
  std::uint64_t stored_size() const;

  const Content& durable() const { return durable_; }

  const Sequence<FileChange>& pending() const { return pending_; }

  bool synced() const { return pending_.empty(); }

  // Reports whether a crash would leave the file unchanged.
  bool fresh() const { return pending_.empty() && !diverged_; }

  // Returns the number of pieces into which a crash can tear the pending changes (crash_outcome.h).
  std::uint32_t pieces() const;
  void crash(const Keep& keep);
  // Flips one bit on the medium.
  // requires: offset < size of the durable content
  void flip_bit(std::uint64_t offset, unsigned bit);

  Digest digest() const;
  friend bool operator==(const File& a, const File& b);

 private:
  // Returns the content as a reader sees it, including the unsynced changes.
  Content cached() const;
  void enqueue(FileChange change);
  void fold();

  Content durable_;
  Sequence<FileChange> pending_;  // what a crash may lose, in order of writing
  Content cached_;                // durable_ and the first folded_ pending changes
  std::size_t folded_ = 0;
  std::uint64_t size_ = 0;    // of the cached content
  bool misdirected_ = false;  // a pending write is misdirected
  bool diverged_ = false;     // a synced write was misdirected, so the cache and the medium differ
};

}  // namespace orrery::disk
