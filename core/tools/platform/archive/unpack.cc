#include "platform/archive/unpack.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <fcntl.h>
#include <filesystem>
#include <string_view>
#include <utility>
#include <vector>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "platform/archive/extract.h"
#include "platform/archive/lazy_file_copy.h"
#include "platform/archive/sparse_file_writer.h"
#include "platform/files.h"
#include "platform/sandbox/free_memory.h"

namespace orrery::platform {
namespace {

constexpr std::size_t kTarBlock = 512;

struct Mark {
  std::string_view bytes;
  std::size_t at = 0;
  ArchiveFormat packing = ArchiveFormat::Other;
  const char* tool = "";  // the program that unpacks it
};

constexpr std::array kMarks{
    Mark{.bytes = "\x1f\x8b", .packing = ArchiveFormat::Gzip},
    Mark{.bytes = "PK\x03\x04", .packing = ArchiveFormat::Zip},
    Mark{.bytes = "PK\x05\x06", .packing = ArchiveFormat::EmptyZip},
    Mark{.bytes = "ustar", .at = 257, .packing = ArchiveFormat::Tar},
    Mark{.bytes = "\xfd"
                  "7zXZ",
         .packing = ArchiveFormat::Xz,
         .tool = "unxz"},
    Mark{.bytes = "\x28\xb5\x2f\xfd", .packing = ArchiveFormat::Zstd, .tool = "unzstd"},
    Mark{.bytes = "BZh", .packing = ArchiveFormat::Bzip2, .tool = "bunzip2"},
    Mark{.bytes = "7z\xbc\xaf", .tool = "7z x"},
    Mark{.bytes = "Rar!\x1a", .tool = "unrar x"}};

const Mark* mark_of(const std::string& path) {
  std::array<char, kTarBlock> bytes{};
  const Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!file.is_open() || folder_exists(path)) return nullptr;
  const ssize_t got = ::pread(file.number(), bytes.data(), bytes.size(), 0);
  const std::string_view head(bytes.data(), got < 0 ? 0 : static_cast<std::size_t>(got));
  const auto* const found = std::ranges::find_if(kMarks, [&](const Mark& one) {
    return head.size() > one.at && head.substr(one.at).starts_with(one.bytes);
  });
  return found == kMarks.end() ? nullptr : found;
}

}  // namespace

bool is_packed(const std::string& path) {
  return mark_of(path) != nullptr;
}

Result<Unpacked> unpack_what_can_be(const std::string& path, std::uint64_t& remaining_bytes,
                                    const ProgressCallback& progress_callback) {
  const Mark* const mark = mark_of(path);
  if (mark == nullptr) return fail(Errc::InvalidArgument, "the file is not an archive");
  if (!can_extract(mark->packing)) {
    return fail(Errc::Unsupported,
                text("this archive format cannot be read directly; unpack it first, with `{}`",
                     mark->tool));
  }
  const auto scratch = std::make_shared<const TempDirectory>(place_for_copies());
  if (scratch->folder().empty()) return failed("create a directory in", place_for_copies());
  NewFolder folder{.path = scratch->folder(), .remaining_bytes = remaining_bytes};
  const auto done = extract(path, mark->packing, folder, progress_callback);
  remaining_bytes = folder.remaining_bytes;
  if (!done) return fail(done.error());
  return Unpacked{.files = scratch,
                  .unread = std::move(folder.unread),
                  .has_escaped_names = folder.has_escaped_names};
}

Result<std::shared_ptr<const TempDirectory>> unpack(const std::string& path,
                                                    const ProgressCallback& progress_callback) {
  std::uint64_t remaining_bytes = kMaxStoredBytes;
  auto out = unpack_what_can_be(path, remaining_bytes, progress_callback);
  if (!out) return fail(out.error().code, text("{}: {}", path, out.error().detail));
  if (out->unread.empty()) return std::move(out->files);
  const auto& [name, error] = out->unread.front();
  if (name.empty()) return fail(error.code, text("{}: {}", path, error.detail));
  return fail(error.code, text("{}: cannot unpack the file {} from this archive: {}", path,
                               excerpt(name), error.detail));
}

namespace {

Result<std::string> read_stored(const std::string& path, const std::string& shown,
                                std::uint64_t max_bytes) {
  constexpr std::uint64_t kMega = 1'000'000;
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  const std::uint64_t free = free_memory();
  if (error || size <= free) {
    auto bytes = read_file(path, max_bytes);
    // The user has never seen the temporary path, so errors use the original name.
    if (bytes || path == shown) return bytes;
    return fail(bytes.error().code, shown + bytes.error().detail.substr(path.size()));
  }
  return fail(Errc::LimitExceeded, text("{}: the file is {} MB, but only {} MB of memory is free",
                                        shown, size / kMega, free / kMega));
}

}  // namespace

Result<std::string> read_unpacked(const std::string& path, std::uint64_t max_bytes) {
  if (!is_packed(path)) return read_stored(path, path, max_bytes);
  const auto unpacked = unpack(path);
  if (!unpacked) return fail(unpacked.error());
  std::vector<std::string> files;
  std::error_code error;
  // Ignore the metadata files that macOS adds to archives.
  const auto is_added = [](const std::string& name) {
    return name.starts_with("._") || name == ".DS_Store";
  };
  for (const auto& one :
       std::filesystem::recursive_directory_iterator((*unpacked)->folder(), error)) {
    const bool is_meant = one.is_regular_file() && !is_added(one.path().filename().string());
    if (is_meant) files.push_back(one.path().string());
  }
  if (files.size() == 1) return read_stored(files.front(), path, max_bytes);
  return fail(
      Errc::InvalidArgument,
      text("{}: expected one file in the archive, found {}: unpack it first", path, files.size()));
}

}  // namespace orrery::platform
