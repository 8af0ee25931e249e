#include "platform/disk_mirror/memory_mapped_wal.h"

#include <memory>
#include <sys/mman.h>

namespace orrery::platform {

namespace {

constexpr std::size_t kAtOnce = 256;  // blocks: a megabyte
// Blocks at the end that stay in memory: a restart writes again what a crash has torn, which is one record at most.
constexpr std::size_t kTailBlocksInMemory = 512;

void move_blocks(const Descriptor& file, const disk::Content& content, std::size_t first) {
  constexpr std::size_t kBytes = kAtOnce * disk::kBlockBytes;
  void* const mapped = ::mmap(nullptr, kBytes, PROT_READ, MAP_SHARED, file.number(),
                              static_cast<off_t>(first * disk::kBlockBytes));
  if (mapped == MAP_FAILED) return;
  const std::shared_ptr<const void> keeper(mapped,
                                           [mapped](const void*) { ::munmap(mapped, kBytes); });
  const auto* bytes = static_cast<const char*>(mapped);
  for (std::size_t i = 0; i < kAtOnce; ++i, bytes += disk::kBlockBytes) {
    const Blob block = content.block(first + i);
    if (block.view() == BytesView(bytes, disk::kBlockBytes)) block.move_to(bytes, keeper);
  }
  ::madvise(mapped, kBytes, MADV_DONTNEED);
}

}  // namespace

void MemoryMappedWal::follow(const Descriptor& file, const std::string& path,
                             const disk::Content& content) {
  std::size_t& moved = moved_[path];
  while (content.blocks().size() >= moved + kAtOnce + kTailBlocksInMemory) {
    move_blocks(file, content, moved);
    moved += kAtOnce;
  }
}

}  // namespace orrery::platform
