#include "platform/archive/unpack.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <fcntl.h>
#include <filesystem>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>
#include <zlib.h>

#include "base/strings/excerpt.h"
#include "base/text.h"
#include "platform/archive/lazy_file_copy.h"
#include "platform/archive/sparse_file_writer.h"
#include "platform/archive/unpack_zip.h"
#include "platform/files.h"
#include "platform/sandbox/free_memory.h"

namespace orrery::platform {
namespace {

constexpr std::size_t kTarBlock = 512;

enum class Packing : std::uint8_t { None, Gzip, Tar, Zip, Other };

struct Mark {
  std::string_view bytes;
  std::size_t at = 0;
  Packing packing = Packing::Other;
  const char* tool = "";  // what unpacks it
};

constexpr std::array kMarks{Mark{.bytes = "\x1f\x8b", .packing = Packing::Gzip},
                            Mark{.bytes = "PK\x03\x04", .packing = Packing::Zip},
                            Mark{.bytes = "PK\x05\x06", .packing = Packing::Zip},  // an empty one
                            Mark{.bytes = "ustar", .at = 257, .packing = Packing::Tar},
                            Mark{.bytes = "\xfd"
                                          "7zXZ",
                                 .tool = "unxz"},
                            Mark{.bytes = "\x28\xb5\x2f\xfd", .tool = "unzstd"},
                            Mark{.bytes = "BZh", .tool = "bunzip2"},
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

// Whatever a gzip holds, or a file as it is.
class GzipReader {
 public:
  explicit GzipReader(const std::string& path) : file_(::gzopen(path.c_str(), "rbe")) {}
  GzipReader(const GzipReader&) = delete;
  GzipReader& operator=(const GzipReader&) = delete;
  ~GzipReader() {
    if (file_ != nullptr) ::gzclose(file_);
  }

  // Fewer than asked for at the end alone; nothing = it is damaged.
  std::optional<std::string_view> read(std::size_t most) {
    buffer_.resize(most);
    const int got =
        file_ == nullptr ? -1 : ::gzread(file_, buffer_.data(), static_cast<unsigned>(most));
    int error = Z_OK;
    if (file_ != nullptr) (void)::gzerror(file_, &error);
    if (got < 0 || error == Z_BUF_ERROR || error == Z_DATA_ERROR) return std::nullopt;
    return std::string_view(buffer_.data(), static_cast<std::size_t>(got));
  }

 private:
  gzFile file_;
  std::vector<char> buffer_;
};

// Octal digits, or for large ones the number itself behind a mark.
std::uint64_t tar_number(std::string_view field) {
  std::uint64_t out = 0;
  const bool is_wide = (static_cast<std::uint8_t>(field.front()) & 0x80U) != 0;
  if (is_wide) field.remove_prefix(1);
  for (const char c : field) {
    if (is_wide) {
      out = out << 8U | static_cast<std::uint8_t>(c);
    } else if (c >= '0' && c <= '7') {
      out = out * 8 + static_cast<std::uint64_t>(c - '0');
    }
  }
  return out;
}

std::string tar_text(std::string_view field) {
  return std::string(field.substr(0, field.find('\0')));
}

// "27 path=a/long/name\n" of what pax says of the next file.
std::string pax_path(std::string_view records) {
  const std::size_t at = records.find(" path=");
  if (at == std::string_view::npos) return {};
  const std::string_view name = records.substr(at + 6);
  return std::string(name.substr(0, name.find('\n')));
}

class TarReader {
 public:
  TarReader(GzipReader& from, NewFolder& folder, const ProgressCallback& progress_callback)
      : from_(from), folder_(folder), progress_callback_(progress_callback) {}

  // `first`: a block that was read already.
  Result<void> read(std::string first) {
    std::string head = std::move(first);
    while (head.size() == kTarBlock && head.front() != '\0') {
      if (const auto taken = take(head); !taken) return taken;
      const auto next = from_.read(kTarBlock);
      if (!next) return damaged_archive();
      head = *next;
    }
    return head.size() == kTarBlock ? Result<void>() : damaged_archive();
  }

 private:
  Result<void> take(std::string_view head) {
    const std::uint64_t size = tar_number(head.substr(124, 12));
    const char kind = head[156];
    if (kind == 'S') {
      return fail(Errc::WrongUse,
                  "archives made with `tar --sparse` are not supported: unpack it first");
    }
    const bool names_next = kind == 'L' || kind == 'x';
    if (names_next) return take_name(size, kind);
    std::string name = std::exchange(long_name_, {});
    const std::string folder = tar_text(head.substr(345, 155));
    if (name.empty()) name = (folder.empty() ? "" : folder + "/") + tar_text(head.substr(0, 100));
    const bool is_file = kind == '0' || kind == '\0' || kind == '7';
    if (!is_file) return pass(size, nullptr);
    NewFile file(folder_, name);
    if (const auto written = pass(size, &file); !written) return written;
    return file.end();
  }

  Result<void> take_name(std::uint64_t size, char kind) {
    constexpr std::uint64_t kLongest = 65'536;
    if (size > kLongest) return damaged_archive();
    const auto words = from_.read(static_cast<std::size_t>(size));
    if (!words || words->size() < size) return damaged_archive();
    std::string name = kind == 'L' ? tar_text(*words) : pax_path(*words);
    if (!name.empty()) long_name_ = std::move(name);
    const auto rest =
        from_.read(static_cast<std::size_t>((kTarBlock - size % kTarBlock) % kTarBlock));
    return rest ? Result<void>() : damaged_archive();
  }

  // The file's bytes, up to the end of its last block.
  Result<void> pass(std::uint64_t size, NewFile* to) {
    constexpr std::uint64_t kTarAtOnce = 128 * kTarBlock;
    const std::uint64_t all = (size + kTarBlock - 1) / kTarBlock * kTarBlock;
    for (std::uint64_t done = 0; done < all;) {
      if (!progress_callback_.lasts(done, all)) return fail(Errc::Budget, "unpacking was canceled");
      const auto wanted = static_cast<std::size_t>(std::min(kTarAtOnce, all - done));
      const auto bytes = from_.read(wanted);
      if (!bytes || bytes->size() < wanted) return damaged_archive();
      const auto used = static_cast<std::size_t>(std::min<std::uint64_t>(wanted, size - done));
      if (to != nullptr) {
        if (const auto added = to->add(bytes->substr(0, used)); !added) return added;
      }
      done += wanted;
    }
    return {};
  }

  GzipReader& from_;
  NewFolder& folder_;
  const ProgressCallback& progress_callback_;
  std::string long_name_;  // of the next file
};

// A tar, or one file.
Result<void> unpack_stream(const std::string& path, NewFolder& folder,
                           const ProgressCallback& progress_callback) {
  constexpr std::size_t kTarAtOnce = 65'536;
  GzipReader from(path);
  const auto first = from.read(kTarBlock);
  if (!first) return damaged_archive();
  std::string head(*first);
  if (head.size() == kTarBlock && std::string_view(head).substr(257).starts_with("ustar")) {
    const auto read = TarReader(from, folder, progress_callback).read(std::move(head));
    if (read || ends_unpacking(read.error())) return read;
    // What stands before the damage is there.
    folder.unread.push_back({.error = read.error()});
    return {};
  }
  std::string name = std::filesystem::path(path).filename().string();
  if (name.ends_with(".gz")) name.resize(name.size() - 3);
  NewFile file(folder, name);
  std::string_view bytes = head;
  for (std::uint64_t done = 0; !bytes.empty(); done += bytes.size()) {
    if (const auto added = file.add(bytes); !added) return added;
    if (!progress_callback.lasts(done, 0)) return fail(Errc::Budget, "unpacking was canceled");
    const auto next = from.read(kTarAtOnce);
    if (!next) return damaged_archive();
    bytes = *next;
  }
  return file.end();
}

}  // namespace

bool is_packed(const std::string& path) {
  return mark_of(path) != nullptr;
}

Result<Unpacked> unpack_what_can_be(const std::string& path, std::uint64_t& room,
                                    const ProgressCallback& progress_callback) {
  const Mark* const mark = mark_of(path);
  if (mark == nullptr) return fail(Errc::WrongUse, "it is not an archive");
  if (mark->packing == Packing::Other) {
    return fail(Errc::WrongUse, text("unpack it first, with `{}`", mark->tool));
  }
  const auto scratch = std::make_shared<const TempDirectory>(place_for_copies());
  if (scratch->folder().empty()) return failed("create a directory in", place_for_copies());
  NewFolder folder{.path = scratch->folder(), .room = room};
  const auto done = mark->packing == Packing::Zip
                        ? unpack_zip(Descriptor(::open(path.c_str(), O_RDONLY | O_CLOEXEC)), folder,
                                     progress_callback)
                        : unpack_stream(path, folder, progress_callback);
  room = folder.room;
  if (!done) return fail(done.error());
  return Unpacked{.files = scratch, .unread = std::move(folder.unread)};
}

Result<std::shared_ptr<const TempDirectory>> unpack(const std::string& path,
                                                    const ProgressCallback& progress_callback) {
  std::uint64_t room = kMostStored;
  auto out = unpack_what_can_be(path, room, progress_callback);
  if (!out) return fail(out.error().code, text("{}: {}", path, out.error().detail));
  if (out->unread.empty()) return std::move(out->files);
  const auto& [name, error] = out->unread.front();
  return fail(error.code, name.empty()
                              ? text("{}: {}", path, error.detail)
                              : text("{}: {} in it: {}", path, excerpt(name), error.detail));
}

namespace {

Result<std::string> read_stored(const std::string& path, const std::string& shown,
                                std::uint64_t most) {
  constexpr std::uint64_t kMega = 1'000'000;
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  const std::uint64_t free = free_memory();
  if (error || size <= free) {
    auto bytes = read_file(path, most);
    // The user has never seen the temporary path, so errors use the original name.
    if (bytes || path == shown) return bytes;
    return fail(bytes.error().code, shown + bytes.error().detail.substr(path.size()));
  }
  return fail(Errc::WrongUse, text("{}: the file has {} MB, but only {} MB of memory are free",
                                   shown, size / kMega, free / kMega));
}

}  // namespace

Result<std::string> read_unpacked(const std::string& path, std::uint64_t most) {
  if (!is_packed(path)) return read_stored(path, path, most);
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
  if (files.size() == 1) return read_stored(files.front(), path, most);
  return fail(
      Errc::WrongUse,
      text("{}: expected one file in the archive, found {}: unpack it first", path, files.size()));
}

}  // namespace orrery::platform
