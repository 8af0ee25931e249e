#include "platform/archive/lazy_file_copy.h"

#include <cstdlib>
#include <fcntl.h>
#include <string>
#include <sys/mman.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "disk/file_content.h"
#include "platform/disk_quota.h"
#include "platform/system_calls.h"
#include "platform/system_layer.h"

namespace orrery::platform {

std::string place_for_copies() {
  const std::string named = variable("TMPDIR");
  return named.empty() ? "/var/tmp" : named;
}

bool has_space_for_copies(std::uint64_t bytes) {
  const std::string folder = place_for_copies();
  struct statvfs facts = {};
  if (::statvfs(folder.c_str(), &facts) != 0) return false;
  return facts.f_bavail * facts.f_frsize / 2 >= bytes && check_quota(folder + "/copy", bytes);
}

std::optional<FileCopy> FileCopy::begin(std::uint64_t size, std::uint64_t written) {
  if (!has_space_for_copies(written)) return std::nullopt;
  std::string name = place_for_copies() + "/orrery-XXXXXX";
  const auto file = std::make_shared<const Descriptor>(::mkostemp(name.data(), O_CLOEXEC));
  if (!file->is_open() || ::unlink(name.c_str()) != 0) return std::nullopt;
  if (::ftruncate(file->number(), static_cast<off_t>(size)) != 0) return std::nullopt;
  void* const mapped = ::mmap(nullptr, size, PROT_READ, MAP_SHARED, file->number(), 0);
  if (mapped == MAP_FAILED) return std::nullopt;
  const std::shared_ptr<const char> bytes(static_cast<const char*>(mapped),
                                          [mapped, size](const char*) { ::munmap(mapped, size); });
  return FileCopy(file, bytes);
}

std::size_t FileCopy::take(const Descriptor& from, off_t at, std::size_t max_bytes) const {
  return copy_file_bytes(from.number(), file_->number(), at, max_bytes);
}

Blob FileCopy::block(std::uint64_t number) const {
  const char* const at = bytes_.get() + number * disk::kBlockBytes;
  Blob out(BytesView(at, disk::kBlockBytes));
  out.move_to(at, bytes_);
  return out;
}

}  // namespace orrery::platform
