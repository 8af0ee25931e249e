#include "platform/files.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/text.h"
#include "platform/destination.h"
#include "platform/disk_quota.h"
#include "platform/file_descriptor.h"
#include "platform/system_calls.h"
#include "platform/unsaved_file.h"

namespace orrery::platform {

namespace {

// Makes the rename durable. Failing to sync a folder is not an error.
void sync_folder(const std::string& path) {
  const std::string folder = folder_of(path);
  const Descriptor open(::open(folder.empty() ? "." : folder.c_str(), O_RDONLY | O_CLOEXEC));
  if (open.is_open()) ::fsync(open.number());
}

// The rights of the file that is replaced, or what a new file gets.
mode_t mode_for(const std::string& path, bool is_private) {
  if (is_private) return 0600;
  struct stat facts = {};
  return ::stat(path.c_str(), &facts) == 0 ? facts.st_mode & 0777U : 0666U;
}

std::unexpected<Error> too_long(const std::string& path, std::uint64_t max_bytes) {
  return fail(Errc::LimitExceeded,
              text("{}: the file is larger than the limit of {} MB for this kind of input", path,
                   max_bytes / 1'000'000));
}

Result<void> write_stream(const std::string& path, std::string_view bytes) {
  Descriptor file(::open(path.c_str(), O_WRONLY | O_APPEND | O_NOCTTY | O_CLOEXEC));
  if (file.is_open() && write_all(file.number(), bytes) && file.close()) return {};
  return failed("write", path);
}

}  // namespace

bool write_all(int to, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t written = ::write(to, bytes.data(), bytes.size());
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0) return false;
    bytes.remove_prefix(static_cast<std::size_t>(written));
  }
  return true;
}

Result<std::string> read_file(const std::string& path, std::uint64_t max_bytes) {
  const Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!file.is_open()) return failed("read", path);
  // An endless file is detected while it is read.
  struct stat facts = {};
  if (::fstat(file.number(), &facts) != 0) return failed("read", path);
  if (static_cast<std::uint64_t>(facts.st_size) > max_bytes) return too_long(path, max_bytes);
  std::string out;
  std::array<char, 65536> buffer{};
  while (true) {
    const ssize_t got = ::read(file.number(), buffer.data(), buffer.size());
    if (got < 0 && errno == EINTR) continue;
    if (got < 0) return failed("read", path);
    if (got == 0) return out;
    if (out.size() + static_cast<std::size_t>(got) > max_bytes) return too_long(path, max_bytes);
    out.append(buffer.data(), static_cast<std::size_t>(got));
  }
}

Result<void> write_file(const std::string& path, std::string_view bytes,
                        const FileWriteOptions& how) {
  if (const auto quota_check = check_quota(path, bytes.size()); !quota_check) return quota_check;
  if (is_stream(path)) return write_stream(path, bytes);
  // A rename ignores the permissions of the file that it replaces.
  if (::access(path.c_str(), W_OK) != 0 && errno != ENOENT) return failed("write", path);
  const std::string target = link_target(path);
  if (how.is_synced) remove_abandoned_files(target);
  UnsavedFile unsaved(target, mode_for(path, how.is_private));
  Descriptor& file = unsaved.file();
  const bool kept = file.is_open() && write_all(file.number(), bytes) &&
                    (!how.is_synced || ::fsync(file.number()) == 0) && file.close() &&
                    unsaved.rename_to(target);
  if (!kept) return failed("write", path);
  if (how.is_synced) sync_folder(target);
  return {};
}

bool file_exists(const std::string& path) {
  return ::access(path.c_str(), F_OK) == 0;
}

bool folder_exists(const std::string& path) {
  struct stat facts = {};
  return ::stat(path.c_str(), &facts) == 0 && S_ISDIR(facts.st_mode);
}

std::vector<std::string> names_in(const std::string& folder) {
  std::vector<std::string> out;
  DIR* open = ::opendir(folder.c_str());
  if (open == nullptr) return out;
  while (const dirent* entry = ::readdir(open)) {
    const std::string name(static_cast<const char*>(entry->d_name));
    if (name != "." && name != "..") out.push_back(name);
  }
  ::closedir(open);
  std::ranges::sort(out);
  return out;
}

std::string folder_of(const std::string& path) {
  const std::size_t slash = path.rfind('/');
  return slash == std::string::npos ? "" : path.substr(0, slash + 1);
}

}  // namespace orrery::platform
