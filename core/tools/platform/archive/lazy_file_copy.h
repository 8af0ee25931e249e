// FileCopy takes a private snapshot of a large file and memory-maps it, so that its bytes are loaded on demand and
// later changes to the original have no effect. The copy is an unnamed file, shared with the original on btrfs and
// XFS and otherwise copied inside the kernel.
// limits: it uses at most half of the free space in TMPDIR, or in /var/tmp, which is on disk even where /tmp is in
// memory.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <sys/types.h>

#include "base/blob.h"
#include "platform/file_descriptor.h"

namespace orrery::platform {

// The folder that holds the copies.
std::string place_for_copies();
// Reports whether that folder has room for this many bytes.
bool has_space_for_copies(std::uint64_t bytes);

class FileCopy {
 public:
  // Creates an empty copy for a file of `size` bytes, of which `written` are not holes. Returns nothing if there is
  // not enough space.
  static std::optional<FileCopy> begin(std::uint64_t size, std::uint64_t written);

  // Copies up to `max_bytes` bytes at offset `at` to the same offset in the copy. Returns how many, or 0 if it cannot.
  std::size_t take(const Descriptor& from, off_t at, std::size_t max_bytes) const;
  // Returns one block of the copy. The blob keeps the mapping alive.
  Blob block(std::uint64_t number) const;

 private:
  FileCopy(std::shared_ptr<const Descriptor> file, std::shared_ptr<const char> bytes)
      : file_(std::move(file)), bytes_(std::move(bytes)) {}

  std::shared_ptr<const Descriptor> file_;
  std::shared_ptr<const char> bytes_;  // the mapping of the whole file
};

}  // namespace orrery::platform
