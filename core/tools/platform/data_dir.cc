#include "platform/data_dir.h"

#include <algorithm>
#include <fcntl.h>
#include <filesystem>
#include <sys/stat.h>
#include <unistd.h>

#include "base/text.h"
#include "platform/disk_quota.h"
#include "platform/files.h"
#include "platform/system_calls.h"

namespace orrery::platform {
namespace {

// A write that fills the disk is short, and only the next one tells why.
bool write_at(const Descriptor& file, BytesView bytes, std::uint64_t offset) {
  while (!bytes.empty()) {
    const ssize_t put =
        ::pwrite(file.number(), bytes.data(), bytes.size(), static_cast<off_t>(offset));
    if (put <= 0) return false;
    bytes.remove_prefix(static_cast<std::size_t>(put));
    offset += static_cast<std::uint64_t>(put);
  }
  return true;
}

// Removes what a failed write has left, which would block the retry. `existing` is the innermost folder on the path
// that existed before.
void remove_written(const disk::Disk& disk, const std::filesystem::path& folder,
                    const std::filesystem::path& existing) {
  std::error_code ignored;
  for (const std::string& path : disk.paths()) {
    // Only a file or an empty folder is removed, so nothing else can be lost.
    for (auto at = folder / path; at != existing && at.has_relative_path(); at = at.parent_path()) {
      std::filesystem::remove(at, ignored);
    }
  }
}

Result<void> write_one(const disk::Disk& disk, const std::string& path, const std::string& to) {
  if (const auto made = make_parents(to); !made) return made;
  const Descriptor file(::open(to.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
  if (!file.is_open()) return failed("write", to);
  const std::uint64_t size = disk.size(path).value_or(0);
  const std::uint64_t stored = disk.stored_size(path).value_or(0);
  if (const auto quota_check = check_quota(to, stored); !quota_check) return quota_check;
  if (::ftruncate(file.number(), static_cast<off_t>(size)) != 0) return failed("write", to);
  for (std::uint64_t number = 0; number * disk::kBlockBytes < stored; ++number) {
    const auto block = disk.block(path, number);
    if (!block || block->empty()) continue;
    const std::uint64_t offset = number * disk::kBlockBytes;
    const auto length =
        static_cast<std::size_t>(std::min<std::uint64_t>(block->size(), size - offset));
    if (!write_at(file, block->view().substr(0, length), offset)) return failed("write", to);
  }
  if (::fsync(file.number()) != 0) return failed("sync", to);
  return {};
}

}  // namespace

std::uint64_t bytes_on_disk(const std::string& path) {
  constexpr std::uint64_t kUnit = 512;  // of st_blocks
  struct stat facts = {};
  if (::stat(path.c_str(), &facts) != 0) return 0;
  if (!S_ISDIR(facts.st_mode)) return static_cast<std::uint64_t>(facts.st_blocks) * kUnit;
  std::uint64_t out = 0;
  for (const std::string& name : names_in(path)) out += bytes_on_disk(text("{}/{}", path, name));
  return out;
}

Result<void> write_data_dir(const disk::Disk& disk, const std::string& folder) {
  if (!names_in(folder).empty()) {
    return fail(Errc::InvalidState,
                text("{}: the directory is not empty; expected a new or empty directory", folder));
  }
  // A folder that cannot be listed looks empty, and the cleanup below must not remove its files.
  if (file_exists(folder + "/member")) {
    return fail(Errc::InvalidState, text("{}: the directory already has a member", folder));
  }
  std::filesystem::path place = folder;
  if (!place.has_filename()) place = place.parent_path();
  std::filesystem::path existing = place;
  std::error_code ignored;
  while (existing.has_relative_path() &&
         !std::filesystem::exists(std::filesystem::symlink_status(existing, ignored))) {
    existing = existing.parent_path();
  }
  for (const std::string& path : disk.paths()) {
    const auto written = write_one(disk, path, text("{}/{}", folder, path));
    if (written) continue;
    remove_written(disk, place, existing);
    return written;
  }
  return {};
}

bool holds_disk(const std::string& folder, const disk::Disk& disk) {
  const auto there = read_data_dir(folder);
  if (!there || there->paths() != disk.paths()) return false;
  return std::ranges::all_of(disk.paths(), [&](const std::string& path) {
    const std::uint64_t stored =
        std::max(there->stored_size(path).value_or(0), disk.stored_size(path).value_or(0));
    const auto bytes = there->read(path, 0, stored);
    return there->size(path).value_or(0) == disk.size(path).value_or(0) && bytes &&
           *bytes == disk.read(path, 0, stored).value_or("?");
  });
}

}  // namespace orrery::platform
