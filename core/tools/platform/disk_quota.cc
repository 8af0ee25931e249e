#include "platform/disk_quota.h"

#include <filesystem>
#include <sys/stat.h>
#include <utility>

#include "base/text.h"

namespace orrery::platform {

namespace {

constexpr std::uint64_t kMegabyte = 1'000'000;

struct Quota {
  std::string folder;
  std::uint64_t bytes = 0;  // 0 = no limit
};

Quota& disk_quota() {
  static Quota own;
  return own;
}

// Returns the disk space used, which is less than the size for a sparse file.
std::uint64_t taken_by(const std::filesystem::path& file) {
  constexpr std::uint64_t kUnit = 512;
  struct stat facts = {};
  return ::lstat(file.c_str(), &facts) == 0 ? static_cast<std::uint64_t>(facts.st_blocks) * kUnit
                                            : 0;
}

std::uint64_t taken_in(const std::string& folder) {
  std::uint64_t out = 0;
  std::error_code error;
  std::filesystem::recursive_directory_iterator at(folder, error);
  for (; !error && at != std::filesystem::recursive_directory_iterator(); at.increment(error)) {
    out += taken_by(at->path());
  }
  return out;
}

}  // namespace

void set_disk_quota(std::string folder, std::uint64_t bytes) {
  disk_quota() = {.folder = std::move(folder), .bytes = bytes};
}

Result<void> check_quota(const std::string& path, std::uint64_t bytes) {
  if (disk_quota().bytes == 0) return {};
  const std::uint64_t taken = taken_in(disk_quota().folder);
  if (taken + bytes <= disk_quota().bytes) return {};
  return fail(Errc::Io, text("{}: disk quota exceeded: your folder holds {} MB of {}. Use the file "
                             "dialog to delete files that you do not need",
                             path, taken / kMegabyte, disk_quota().bytes / kMegabyte));
}

}  // namespace orrery::platform
