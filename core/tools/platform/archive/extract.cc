#include "platform/archive/extract.h"

#include <algorithm>
#include <archive.h>
#include <archive_entry.h>
#include <filesystem>
#include <fstream>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>
#include <zlib.h>

#include "base/strings/split.h"
#include "platform/archive/name_encoding.h"
#include "platform/utf8_locale.h"

namespace orrery::platform {
namespace {

std::unexpected<Error> damaged_archive() {
  return fail(Errc::Corrupt, "the archive is damaged or truncated");
}

// Whether the error aborts the whole extraction instead of one file.
bool ends_unpacking(const Error& error) {
  return error.code == Errc::Io || error.code == Errc::Budget;
}

// The entries after one whose name is unusable can still be read.
Result<void> skip_entry(const Error& error, const std::string& name, NewFolder& folder) {
  if (ends_unpacking(error)) return fail(error);
  folder.unread.push_back({.name = name, .error = error});
  return {};
}

// Reads a name from the local file header that ends at `end`. Returns an empty string if there is no such header.
// from: the zip specification (APPNOTE.TXT), section 4.3.7
std::string stored_zip_name(const std::string& path, std::int64_t end) {
  constexpr std::size_t kFixed = 30;  // bytes, followed by the name and the extra field
  const std::int64_t size = std::min<std::int64_t>(end, kFixed + 2 * std::size_t{0xffff});
  std::string bytes(static_cast<std::size_t>(size), '\0');
  if (!std::ifstream(path, std::ios::binary).seekg(end - size).read(bytes.data(), size)) return {};
  const auto length_at = [&](std::size_t at) {
    return static_cast<std::uint8_t>(bytes[at]) +
           std::size_t{256} * static_cast<std::uint8_t>(bytes[at + 1]);
  };
  for (std::size_t header = kFixed; header <= bytes.size(); ++header) {
    const std::size_t at = bytes.size() - header;
    if (bytes.compare(at, 4, "PK\x03\x04") != 0) continue;
    if (kFixed + length_at(at + 26) + length_at(at + 28) != header) continue;
    const std::string name = bytes.substr(at + kFixed, length_at(at + 26));
    return name.substr(0, name.find('\0'));
  }
  return {};
}

// One pass through an archive's entries.
class ArchiveReader {
 public:
  ArchiveReader(const std::string& path, ArchiveFormat packing)
      : archive_(::archive_read_new(), ::archive_read_free),
        gzip_(nullptr, ::gzclose),
        zip_path_(packing == ArchiveFormat::Zip ? path : "") {
    archive* const reader = archive_.get();
    // The central directory is authoritative, and tells a truncated zip from a whole one.
    if (packing == ArchiveFormat::Zip) ::archive_read_support_format_zip_seekable(reader);
    if (packing != ArchiveFormat::Zip) ::archive_read_support_format_tar(reader);
    if (packing != ArchiveFormat::Zip && packing != ArchiveFormat::Tar) {
      ::archive_read_support_format_raw(reader);
      ::archive_read_support_format_empty(reader);
    }
    if (packing == ArchiveFormat::Xz) ::archive_read_support_filter_xz(reader);
    if (packing == ArchiveFormat::Zstd) ::archive_read_support_filter_zstd(reader);
    if (packing == ArchiveFormat::Bzip2) ::archive_read_support_filter_bzip2(reader);
    // libarchive's gzip filter does not verify the checksum, so a damaged backup would pass. zlib does.
    if (packing == ArchiveFormat::Gzip) gzip_.reset(::gzopen(path.c_str(), "rbe"));
    const int opened = gzip_ ? ::archive_read_open(reader, this, nullptr, read_gzip, nullptr)
                             : ::archive_read_open_filename(reader, path.c_str(), buffer_.size());
    is_open_ = opened == ARCHIVE_OK;
  }
  ArchiveReader(const ArchiveReader&) = delete;
  ArchiveReader& operator=(const ArchiveReader&) = delete;

  bool is_open() const { return is_open_; }

  // Moves to the next entry. Returns false at the end.
  Result<bool> next() {
    const int status = ::archive_read_next_header(archive_.get(), &entry_);
    if (status == ARCHIVE_EOF) return has_proper_end() ? Result<bool>(false) : damaged_archive();
    if (status != ARCHIVE_OK && status != ARCHIVE_WARN) return damaged_archive();
    // Other warnings are about metadata, such as an owner's name in an unknown encoding.
    is_inconsistent_ = status == ARCHIVE_WARN && error_message().starts_with("Inconsistent");
    const char* const name = ::archive_entry_pathname(entry_);
    name_ = name == nullptr ? "" : name;
    // libarchive drops a name that is marked as UTF-8 but is not.
    if (name == nullptr && !zip_path_.empty()) {
      name_ = stored_zip_name(zip_path_, ::archive_filter_bytes(archive_.get(), 0));
    }
    if (name_.empty()) name_ = "unnamed-" + std::to_string(::archive_file_count(archive_.get()));
    return true;
  }

  bool is_single_file() const { return ::archive_format(archive_.get()) == ARCHIVE_FORMAT_RAW; }

  bool is_regular_file() const {
    return ::archive_entry_filetype(entry_) == AE_IFREG && hard_link_target().empty() &&
           !name_.ends_with('/');
  }

  // The name of the earlier entry that has this one's contents. Empty if this is no hard link.
  std::string hard_link_target() const {
    const char* const name = ::archive_entry_hardlink(entry_);
    return name == nullptr ? "" : name;
  }

  const std::string& name() const { return name_; }

  Result<void> copy_to(NewFolder& folder, const std::string& name,
                       const ProgressCallback& progress_callback) {
    if (::archive_entry_is_encrypted(entry_) != 0) {
      return fail(Errc::Unsupported, "the archive is password-protected");
    }
    if (is_inconsistent_) return damaged_archive();
    NewFile file(folder, name);
    if (!file.created()) return skip_entry(file.created().error(), name, folder);
    const auto size = static_cast<std::uint64_t>(::archive_entry_size(entry_));
    while (true) {
      const void* block = nullptr;
      std::size_t count = 0;
      la_int64_t offset = 0;
      const int status = ::archive_read_data_block(archive_.get(), &block, &count, &offset);
      if (status == ARCHIVE_EOF) break;
      if (status != ARCHIVE_OK) return read_error(status);
      if (!progress_callback.lasts(static_cast<std::uint64_t>(offset), size)) {
        return fail(Errc::Budget, "unpacking was canceled");
      }
      auto added = file.skip_to(static_cast<std::uint64_t>(offset));
      if (added) added = file.add({static_cast<const char*>(block), count});
      if (!added) return added;
    }
    // A sparse file may end in a hole.
    const auto ended = file.skip_to(size);
    return ended ? file.end() : ended;
  }

  // After this, libarchive reads no further entry.
  bool has_failed() const { return has_failed_; }

 private:
  static la_ssize_t read_gzip(archive* /*reader*/, void* whose, const void** block) {
    auto& self = *static_cast<ArchiveReader*>(whose);
    *block = self.buffer_.data();
    const int count =
        ::gzread(self.gzip_.get(), self.buffer_.data(), static_cast<unsigned>(self.buffer_.size()));
    int error = Z_OK;
    (void)::gzerror(self.gzip_.get(), &error);
    return count <= 0 && error != Z_OK ? -1 : count;
  }

  std::string_view error_message() const {
    const char* const reason = ::archive_error_string(archive_.get());
    return reason == nullptr ? "" : reason;
  }

  std::unexpected<Error> read_error(int status) {
    has_failed_ = status == ARCHIVE_FATAL;
    if (!error_message().starts_with("Unsupported")) return damaged_archive();
    return fail(Errc::Unsupported,
                "the archive uses an unsupported compression method; unpack it first");
  }

  // libarchive accepts a tar archive that is cut off between two files, and stops before gzip's checksum.
  bool has_proper_end() {
    archive* const reader = archive_.get();
    const bool is_tar = (::archive_format(reader) & ARCHIVE_FORMAT_BASE_MASK) == ARCHIVE_FORMAT_TAR;
    if (is_tar && ::archive_filter_bytes(reader, 0) == ::archive_read_header_position(reader)) {
      return false;
    }
    const void* block = nullptr;
    la_ssize_t count = gzip_ ? 1 : 0;
    while (count > 0) count = read_gzip(reader, this, &block);
    return count == 0;
  }

  std::unique_ptr<archive, int (*)(archive*)> archive_;
  std::unique_ptr<gzFile_s, int (*)(gzFile)> gzip_;
  std::string zip_path_;  // empty for other formats
  std::string name_;      // of the current entry; never empty
  std::vector<char> buffer_ = std::vector<char>(65'536);
  archive_entry* entry_ = nullptr;
  bool is_open_ = false;
  bool is_inconsistent_ = false;
  bool has_failed_ = false;
};

// Looks at the names up to the first damaged header. Fails if the central directory is unreadable.
Result<bool> has_foreign_zip_name(const std::string& path) {
  ArchiveReader reader(path, ArchiveFormat::Zip);
  if (!reader.is_open()) return damaged_archive();
  while (reader.next().value_or(false)) {
    if (!is_utf8_name(reader.name())) return true;
  }
  return false;
}

std::string name_for_folder(ArchiveName name, NewFolder& folder) {
  folder.has_escaped_names = folder.has_escaped_names || name.is_escaped;
  return std::move(name.text);
}

// The files of a zip are independent, so one student's damaged file does not cost the others theirs.
Result<void> extract_zip(const std::string& path, NewFolder& folder,
                         const ProgressCallback& progress_callback) {
  // Each restart reads the headers again, so their number is limited.
  constexpr int kMaxRestarts = 100;
  const Result<bool> is_foreign = has_foreign_zip_name(path);
  if (!is_foreign) return fail(is_foreign.error());
  std::optional<ArchiveReader> reader(std::in_place, path, ArchiveFormat::Zip);
  int restarts = 0;
  for (std::size_t done = 0;; ++done) {
    if (reader->has_failed() && ++restarts <= kMaxRestarts) {
      reader.emplace(path, ArchiveFormat::Zip);
      for (std::size_t i = 0; i < done; ++i) (void)reader->next();
    }
    const auto has_next = reader->next();
    if (!has_next) folder.unread.push_back({.error = has_next.error()});
    if (!has_next.value_or(false)) return {};
    if (!reader->is_regular_file()) continue;
    const std::string name = name_for_folder(decoded_name(reader->name(), *is_foreign), folder);
    const auto copied = reader->copy_to(folder, name, progress_callback);
    if (!copied && ends_unpacking(copied.error())) return copied;
    if (!copied) folder.unread.push_back({.name = name, .error = copied.error()});
  }
}

// "snapshot.db" for "backups/snapshot.db.gz"
std::string uncompressed_name(const std::string& path) {
  const std::filesystem::path name = std::filesystem::path(path).filename();
  const std::string ending = name.extension();
  const bool is_added = ending == ".gz" || ending == ".xz" || ending == ".zst" || ending == ".bz2";
  return is_added ? name.stem() : name;
}

// Where an entry of a tar archive is extracted to, relative to the folder.
std::string extracted_name(const std::string& entry) {
  const std::string name = decoded_name(entry).text;
  std::string out;
  for (const std::string_view part : split_fields(name, "/\\")) {
    if (part != "." && part != "..") out.append("/").append(part);
  }
  return out;
}

// tar stores a file with several names once. Each further name gets a copy of the extracted file.
Result<void> copy_hard_link(const ArchiveReader& reader, NewFolder& folder) {
  const std::string name = extracted_name(reader.name());
  const std::string target = extracted_name(reader.hard_link_target());
  std::error_code error;
  if (name == target || !std::filesystem::is_regular_file(folder.path + target, error)) return {};
  std::ifstream source(folder.path + target, std::ios::binary);
  NewFile file(folder, name);
  if (!file.created()) return skip_entry(file.created().error(), reader.name(), folder);
  std::vector<char> block(65'536);
  while (source) {
    source.read(block.data(), static_cast<std::streamsize>(block.size()));
    const auto count = static_cast<std::size_t>(source.gcount());
    if (auto added = file.add({block.data(), count}); !added) return added;
  }
  return source.eof() ? file.end() : failed("read", folder.path + target);
}

// Ends at the first error, since nothing behind it can be found.
Result<void> extract_entries(ArchiveReader& reader, const std::string& path, NewFolder& folder,
                             const ProgressCallback& progress_callback) {
  while (true) {
    const auto has_next = reader.next();
    if (!has_next) return fail(has_next.error());
    if (!*has_next) return {};
    if (!reader.hard_link_target().empty()) {
      if (auto linked = copy_hard_link(reader, folder); !linked) return linked;
    }
    if (!reader.is_regular_file()) continue;
    const std::string name = reader.is_single_file() ? uncompressed_name(path) : reader.name();
    const auto copied =
        reader.copy_to(folder, name_for_folder(decoded_name(name), folder), progress_callback);
    if (!copied) return copied;
  }
}

}  // namespace

bool can_extract(ArchiveFormat packing) {
  if (packing == ArchiveFormat::Xz) return ::archive_liblzma_version() != nullptr;
  if (packing == ArchiveFormat::Zstd) return ::archive_libzstd_version() != nullptr;
  if (packing == ArchiveFormat::Bzip2) return ::archive_bzlib_version() != nullptr;
  return packing != ArchiveFormat::Other;
}

Result<void> extract(const std::string& path, ArchiveFormat packing, NewFolder& folder,
                     const ProgressCallback& progress_callback) {
  if (packing == ArchiveFormat::EmptyZip) return {};  // libarchive does not recognize one
  const Utf8Locale locale;
  if (packing == ArchiveFormat::Zip) return extract_zip(path, folder, progress_callback);
  ArchiveReader reader(path, packing);
  if (!reader.is_open()) return damaged_archive();
  auto done = extract_entries(reader, path, folder, progress_callback);
  if (done || ends_unpacking(done.error()) || reader.is_single_file()) return done;
  // The files before the damage are usable.
  folder.unread.push_back({.error = done.error()});
  return {};
}

}  // namespace orrery::platform
