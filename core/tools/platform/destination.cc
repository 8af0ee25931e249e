#include "platform/destination.h"

#include <cerrno>
#include <fcntl.h>
#include <filesystem>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/text.h"
#include "platform/file_descriptor.h"
#include "platform/files.h"
#include "platform/unsaved_file.h"

namespace orrery::platform {

namespace {

// These links name an open descriptor. Replacing the file behind one would undo the shell's `>>`.
bool names_descriptor(const std::string& path) {
  return path.starts_with("/proc/self/fd/") || path.starts_with("/dev/fd/");
}

// Permission bits do not reveal a read-only file system or a quota, so this creates a file and removes it.
Result<void> try_creating(const std::string& beside, const std::string& shown) {
  UnsavedFile probe(beside, 0600);
  if (!probe.file().is_open()) return failed("write", shown);
  return {};
}

}  // namespace

std::string link_target(const std::string& path) {
  constexpr int kMaxLinks = 40;  // as in Linux
  std::filesystem::path at = path;
  for (int links = 0; links < kMaxLinks && !names_descriptor(at.string()); ++links) {
    std::error_code error;
    const std::filesystem::path next = std::filesystem::read_symlink(at, error);
    if (error) break;
    at = at.parent_path() / next;
  }
  return at.string();
}

std::string resolved_path(const std::string& path) {
  std::error_code error;
  return std::filesystem::weakly_canonical(std::filesystem::absolute(link_target(path), error),
                                           error);
}

bool is_stream(const std::string& path) {
  struct stat facts = {};
  const bool is_special =
      ::stat(path.c_str(), &facts) == 0 && !S_ISREG(facts.st_mode) && !S_ISDIR(facts.st_mode);
  return is_special || names_descriptor(link_target(path));
}

bool is_same_file(const std::string& one, const std::string& other) {
  if (one.empty() || other.empty()) return false;
  std::error_code error;
  if (std::filesystem::equivalent(one, other, error)) return true;
  const std::string first = resolved_path(one);
  return !first.empty() && first == resolved_path(other);
}

bool holds_data(const std::string& path) {
  struct stat facts = {};
  return ::stat(path.c_str(), &facts) == 0 && S_ISREG(facts.st_mode) && facts.st_size > 0 &&
         !is_stream(path);
}

std::string numbered_path(const std::string& path, int number) {
  if (number == 1) return path;
  const std::size_t name = path.rfind('/') + 1;
  const std::size_t dot = path.rfind('.');
  const std::size_t at = dot == std::string::npos || dot <= name ? path.size() : dot;
  return text("{}-{}{}", path.substr(0, at), number, path.substr(at));
}

Result<void> check_destination(const std::string& path, const std::vector<std::string>& inputs) {
  if (path.empty() || is_stream(path)) return {};
  if (folder_exists(path)) {
    return fail(Errc::InvalidArgument,
                text("{}: cannot write: it is a directory; name a file", path));
  }
  for (const std::string& input : inputs) {
    if (!is_same_file(path, input)) continue;
    return fail(Errc::InvalidArgument,
                text("{}: the output would replace the input {}; name another file", path, input));
  }
  if (::access(path.c_str(), W_OK) != 0 && errno != ENOENT) return failed("write", path);
  return try_creating(link_target(path), path);
}

Result<void> check_output_folder(const std::string& folder) {
  if (folder.empty()) return {};
  std::filesystem::path at = folder;
  while (at.has_relative_path() && !file_exists(at.string())) at = at.parent_path();
  return try_creating((at / "probe").string(), folder);
}

Result<void> make_folder(const std::string& path) {
  std::error_code error;
  std::filesystem::create_directories(path, error);
  if (error) {
    return fail(Errc::InvalidArgument,
                text("{}: cannot create the directory: {}", path, error.message()));
  }
  return {};
}

// The file itself cannot carry the lock, because each write replaces it.
Result<void> with_lock_on(const std::string& path, const std::function<Result<void>()>& update) {
  constexpr int kTries = 1000;
  constexpr useconds_t kPause = 5'000;  // units: microseconds
  const std::string folder = folder_of(link_target(path)) + ".";
  const Descriptor lock(::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  // Without locks, or behind a suspended process, an unlocked update is better than none.
  for (int tries = 0; tries < kTries; ++tries) {
    if (::flock(lock.number(), LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK) break;
    ::usleep(kPause);
  }
  return update();
}

}  // namespace orrery::platform
