#include "platform/archive/sparse_file_writer.h"

#include <algorithm>
#include <cerrno>
#include <fcntl.h>
#include <filesystem>
#include <unistd.h>

#include "base/strings/split.h"
#include "base/text.h"
#include "base/utf8.h"
#include "platform/archive/lazy_file_copy.h"

namespace orrery::platform {
namespace {

constexpr std::size_t kHole = 4096;
// Free space is checked once per this many bytes.
constexpr std::uint64_t kSpaceCheckBytes = 64'000'000;
// Callers walk the extracted folders recursively.
constexpr std::size_t kDeepestEntry = 100;

// Shortens a name that is too long for the file system, keeping its beginning and its extension.
std::string short_part(std::string_view part) {
  constexpr std::size_t kLongest = 255;
  constexpr std::size_t kLongestEnding = 16;
  if (part.size() <= kLongest) return std::string(part);
  const std::size_t dot = part.rfind('.');
  const bool has_ending = dot != std::string_view::npos && part.size() - dot <= kLongestEnding;
  const std::string_view ending = has_ending ? part.substr(dot) : std::string_view();
  std::size_t size = 0;
  while (true) {
    const std::size_t next = std::max<std::size_t>(first_rune(part.substr(size)).length, 1);
    if (size + next + ending.size() > kLongest) break;
    size += next;
  }
  return std::string(part.substr(0, size)) + std::string(ending);
}

// Resolves the name inside the folder, dropping components that lead upward.
std::string path_in(const std::string& folder, std::string_view name) {
  std::string out = folder;
  for (const std::string_view part : split_fields(name, "/\\")) {
    if (part != "." && part != "..") out += "/" + short_part(part);
  }
  return out;
}

int open_new(const std::string& path) {
  std::error_code error;
  std::filesystem::create_directories(std::filesystem::path(path).parent_path(), error);
  return ::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600);
}

Result<void> why_not_created(const std::string& path) {
  if (errno == ENAMETOOLONG) return fail(Errc::LimitExceeded, "its path is too long");
  if (errno == EILSEQ || errno == EINVAL) {
    return fail(Errc::InvalidArgument, "the file system does not accept its name");
  }
  if (errno == ENOTDIR || errno == EISDIR) {
    return fail(Errc::InvalidArgument, "the archive uses its path for both a file and a folder");
  }
  return failed("write", path);
}

}  // namespace

NewFile::NewFile(NewFolder& folder, std::string_view name)
    : folder_(folder), path_(path_in(folder.path, name)) {
  if (split_fields(name, "/\\").size() > kDeepestEntry) {
    created_ = fail(Errc::LimitExceeded, text("it is more than {} folders deep", kDeepestEntry));
    return;
  }
  file_ = Descriptor(open_new(path_));
  if (!file_.is_open()) created_ = why_not_created(path_);
}

NewFile::~NewFile() {
  if (!is_whole_ && file_.is_open()) ::unlink(path_.c_str());
}

Result<void> NewFile::write_block(std::string_view block) {
  if (block.find_first_not_of('\0') == std::string_view::npos) return {};
  if (free_bytes_ < block.size()) {
    if (!has_space_for_copies(kSpaceCheckBytes)) {
      return fail(Errc::Io,
                  "there is not enough disk space to unpack the archive; set TMPDIR to a directory "
                  "with more space");
    }
    free_bytes_ = kSpaceCheckBytes;
  }
  free_bytes_ -= block.size();
  const ssize_t put =
      ::pwrite(file_.number(), block.data(), block.size(), static_cast<off_t>(size_));
  return put == static_cast<ssize_t>(block.size()) ? Result<void>() : failed("write", path_);
}

Result<void> NewFile::add(std::string_view bytes) {
  if (bytes.size() > folder_.remaining_bytes)
    return fail(Errc::LimitExceeded, "the unpacked data exceeds the size limit");
  folder_.remaining_bytes -= bytes.size();
  while (!bytes.empty()) {
    const std::string_view block = bytes.substr(0, kHole - size_ % kHole);
    if (const auto written = write_block(block); !written) return written;
    size_ += block.size();
    bytes.remove_prefix(block.size());
  }
  return {};
}

Result<void> NewFile::skip_to(std::uint64_t offset) {
  const std::uint64_t hole = offset - std::min(offset, size_);
  if (hole > folder_.remaining_bytes)
    return fail(Errc::LimitExceeded, "the unpacked data exceeds the size limit");
  folder_.remaining_bytes -= hole;
  size_ += hole;
  return {};
}

Result<void> NewFile::end() {
  is_whole_ = ::ftruncate(file_.number(), static_cast<off_t>(size_)) == 0;
  return is_whole_ ? Result<void>() : failed("write", path_);
}

}  // namespace orrery::platform
