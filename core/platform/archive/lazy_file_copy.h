// FileCopy: what a file holds now, in a copy of its own whose bytes are read when somebody looks at them.
//   used by: read_data_dir.h, unpack.h    uses: mmap, copy_file_range
//   ideas:   the copy has no name, so that nobody else can write to it: whatever befalls the original later, the bytes
//            stay as they were. Some file systems store both once (btrfs, XFS); others copy within the kernel. It is
//            mapped, and the system keeps in memory what it has room for.
//   limits:  it takes at most half of what is free in TMPDIR, or in /var/tmp, which is a disk where /tmp is memory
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

// The folder for what is too large for the memory.
std::string place_for_copies();
// May copies take so many bytes?
bool has_room_for_copies(std::uint64_t bytes);

class FileCopy {
 public:
  // An empty one, for a file of `size` bytes of which `written` are no holes; nothing = there's no room for it.
  static std::optional<FileCopy> begin(std::uint64_t size, std::uint64_t written);

  // Copies the file's bytes from `at` on to the same place, `most` of them or fewer; 0 = no more can be copied.
  std::size_t take(const Descriptor& from, off_t at, std::size_t most) const;
  // One of the copy's blocks, which keeps the copy.
  Blob block(std::uint64_t number) const;

 private:
  FileCopy(std::shared_ptr<const Descriptor> file, std::shared_ptr<const char> bytes)
      : file_(std::move(file)), bytes_(std::move(bytes)) {}

  std::shared_ptr<const Descriptor> file_;
  std::shared_ptr<const char> bytes_;  // the whole file's
};

}  // namespace orrery::platform
