#include "platform/archive/read_data_dir.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <fcntl.h>
#include <optional>
#include <sys/stat.h>
#include <unistd.h>

#include "base/text.h"
#include "platform/archive/lazy_file_copy.h"
#include "platform/data_dir.h"
#include "platform/file_descriptor.h"
#include "platform/files.h"

namespace orrery::platform {
namespace {

constexpr off_t kBlock = disk::kBlockBytes;
constexpr std::uint64_t kWorthACopy = 1'000'000;
constexpr std::size_t kCopiedAtOnce = 4'000 * disk::kBlockBytes;

// A stretch of a file in which something is written.
struct Part {
  off_t begin = 0;  // of a block
  off_t end = 0;    // of one, or of the file
};

// Returns the next data range from `at` on, or an empty one if only holes follow. Without hole support, the whole file
// is one range.
Part written_part(const Descriptor& file, off_t at, off_t size) {
  const off_t data = ::lseek(file.number(), at, SEEK_DATA);
  if (data < 0 && errno == ENXIO) return {size, size};
  if (data < 0) return {at, size};
  const off_t hole = ::lseek(file.number(), data, SEEK_HOLE);
  const off_t end = hole < 0 ? size : (hole + kBlock - 1) / kBlock * kBlock;
  return {std::max(at, data - data % kBlock), std::min(end, size)};
}

class FileReader {
 public:
  FileReader(const Descriptor& file, const std::string& path, const std::string& as,
             disk::Disk& disk)
      : file_(file), path_(path), as_(as), disk_(disk) {}

  void copy_into(std::optional<FileCopy> copy) { copy_ = std::move(copy); }

  // The written parts, block by block.
  Result<void> read(off_t size, const ProgressCallback& progress_callback) {
    Part part;
    for (off_t at = 0; at < size;) {
      if (!progress_callback.lasts(static_cast<std::uint64_t>(at),
                                   static_cast<std::uint64_t>(size))) {
        return fail(Errc::Budget, text("{}: reading was canceled", path_));
      }
      if (at >= part.end) part = written_part(file_, at, size);
      at = std::max(at, part.begin);
      if (at >= size) break;
      const auto read = read_some(at, static_cast<std::size_t>(part.end - at));
      if (!read) return fail(read.error());
      if (*read == 0) break;  // the file has shrunk
      at += static_cast<off_t>(*read);
    }
    return {};
  }

 private:
  Result<std::size_t> read_some(off_t at, std::size_t max_bytes) {
    if (copy_) {
      const std::size_t taken = copy_->take(file_, at, std::min(max_bytes, kCopiedAtOnce));
      if (taken > 0) return share_blocks(at, taken, taken == max_bytes);
      copy_.reset();  // the rest goes into memory
    }
    const ssize_t got =
        ::pread(file_.number(), buffer_.data(), std::min(max_bytes, buffer_.size()), at);
    if (got < 0) return failed("read", path_);
    return put_blocks(at, BytesView(buffer_.data(), static_cast<std::size_t>(got)));
  }

  // The copy's last block is zeros behind the file's end.
  Result<std::size_t> share_blocks(off_t at, std::size_t taken, bool is_end) {
    const std::size_t blocks = (taken + (is_end ? disk::kBlockBytes - 1 : 0)) / disk::kBlockBytes;
    const auto first = static_cast<std::uint64_t>(at / kBlock);
    for (std::uint64_t number = first; number < first + blocks; ++number) {
      const auto put = disk_.write_block(as_, number, copy_->block(number));
      if (!put) return fail(put.error());
    }
    return std::min<std::size_t>(taken, blocks * disk::kBlockBytes);
  }

  Result<std::size_t> put_blocks(off_t at, BytesView bytes) {
    const std::size_t size = bytes.size();
    for (auto offset = static_cast<std::uint64_t>(at); !bytes.empty();) {
      // A file that grows while it is read may have ended within a block.
      const BytesView block = bytes.substr(0, disk::kBlockBytes - offset % disk::kBlockBytes);
      const auto put = block.size() == disk::kBlockBytes
                           ? disk_.write_block(as_, offset / disk::kBlockBytes, Blob(block))
                           : disk_.write(as_, offset, block);
      if (!put) return fail(put.error());
      offset += block.size();
      bytes.remove_prefix(block.size());
    }
    return size;
  }

  const Descriptor& file_;
  const std::string& path_;
  const std::string& as_;
  disk::Disk& disk_;
  std::optional<FileCopy> copy_;
  std::array<char, 16 * disk::kBlockBytes> buffer_{};
};

Result<void> read_one(const std::string& path, const std::string& as, disk::Disk& disk,
                      DataDirStorage kept, const ProgressCallback& progress_callback) {
  const Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  struct stat facts = {};
  if (!file.is_open() || ::fstat(file.number(), &facts) != 0) return failed("read", path);
  if (const auto made = disk.create(as); !made) return made;
  const auto size = static_cast<std::uint64_t>(facts.st_size);
  const std::uint64_t written = std::min(size, bytes_on_disk(path));
  FileReader reader(file, path, as, disk);
  if (kept == DataDirStorage::InCopies && written >= kWorthACopy) {
    reader.copy_into(FileCopy::begin(size, written));
  }
  if (const auto read = reader.read(facts.st_size, progress_callback); !read) return read;
  if (const auto sized = disk.truncate(as, size); !sized) return sized;
  return disk.fsync(as);
}

Result<void> read_folder(const std::string& folder, const std::string& as, disk::Disk& disk,
                         DataDirStorage kept, const ProgressCallback& progress_callback) {
  for (const std::string& name : names_in(folder)) {
    const std::string path = text("{}/{}", folder, name);
    const std::string inner = text("{}/{}", as, name);
    const auto read = folder_exists(path) ? read_folder(path, inner, disk, kept, progress_callback)
                                          : read_one(path, inner, disk, kept, progress_callback);
    if (!read) return read;
  }
  return {};
}

}  // namespace

bool is_log_folder(const std::string& folder) {
  return std::ranges::any_of(names_in(folder),
                             [](const std::string& name) { return name.ends_with(".wal"); });
}

Result<disk::Disk> read_dir(const std::string& folder, DataDirStorage kept,
                            const ProgressCallback& progress_callback, const std::string& log) {
  disk::Disk out;
  Result<void> read;
  if (folder_exists(folder + "/member")) {
    read = read_folder(folder + "/member", "member", out, kept, progress_callback);
  } else if (folder_exists(folder + "/wal") || folder_exists(folder + "/snap")) {
    read = read_folder(folder, "member", out, kept, progress_callback);
  } else if (is_log_folder(folder)) {
    read = read_folder(folder, "member/wal", out, kept, progress_callback);
  } else {
    return fail(Errc::InvalidArgument,
                text("{}: not a data directory: expected member/wal or member/snap in it", folder));
  }
  if (read && !log.empty()) read = read_folder(log, "member/wal", out, kept, progress_callback);
  if (!read) return fail(read.error());
  return out;
}

Result<disk::Disk> read_data_dir(const std::string& folder,
                                 const ProgressCallback& progress_callback) {
  return read_dir(folder, DataDirStorage::InMemory, progress_callback);
}

}  // namespace orrery::platform
