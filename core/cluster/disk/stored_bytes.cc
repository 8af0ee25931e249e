#include "disk/stored_bytes.h"

#include "base/containers/contiguous_blobs.h"

namespace orrery::disk {

StoredBytes::StoredBytes(const Disk& disk, std::string_view path) {
  const File* const file = disk.find_file(path);
  if (file == nullptr) return;
  const std::uint64_t size = file->stored_size();
  if (file->fresh()) {
    const Sequence<Blob>& blocks = file->durable().blocks();
    view_ = in_a_row(blocks, 0, blocks.size()).substr(0, size);
  }
  if (!view_.empty()) return;
  copied_ = file->read(0, size);
  view_ = copied_;
}

}  // namespace orrery::disk
