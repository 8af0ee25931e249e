// Reads a zip archive starting from the central directory at its end.
#include "platform/archive/unpack_zip.h"

#include <algorithm>
#include <array>
#include <unistd.h>
#include <vector>
#include <zlib.h>

#include "platform/archive/sparse_file_writer.h"

namespace orrery::platform {
namespace {

constexpr std::uint32_t kWide = 0xffffffff;  // the number is too large for its place

// Little endian.
std::uint64_t number_at(std::string_view bytes, std::size_t at, std::size_t size) {
  std::uint64_t out = 0;
  for (std::size_t i = size; i > 0; --i) {
    const std::size_t place = at + i - 1;
    out = out << 8U | (place < bytes.size() ? static_cast<std::uint8_t>(bytes[place]) : 0U);
  }
  return out;
}

std::string bytes_at(const Descriptor& file, std::uint64_t at, std::size_t size) {
  std::string out(size, '\0');
  const ssize_t got = ::pread(file.number(), out.data(), size, static_cast<off_t>(at));
  out.resize(got < 0 ? 0 : static_cast<std::size_t>(got));
  return out;
}

struct Entry {
  std::string name = {};
  std::uint64_t method = 0;
  std::uint64_t check = 0;  // CRC-32 of its bytes
  std::uint64_t packed = 0;
  std::uint64_t head = 0;  // where its own head stands
  bool is_secret = false;
};

// The list of the files. Nothing = there is none.
std::optional<std::string> list_of(const Descriptor& zip) {
  constexpr std::size_t kEndBytes = 22;
  constexpr std::uint64_t kLongestRemark = 65'535;
  const auto size = static_cast<std::uint64_t>(::lseek(zip.number(), 0, SEEK_END));
  const std::uint64_t from = size - std::min(size, kLongestRemark + kEndBytes);
  const std::string tail = bytes_at(zip, from, static_cast<std::size_t>(size - from));
  const std::size_t end = tail.rfind("PK\x05\x06");
  if (end == std::string::npos || tail.size() < end + kEndBytes) return std::nullopt;
  std::uint64_t length = number_at(tail, end + 12, 4);
  std::uint64_t at = number_at(tail, end + 16, 4);
  const std::size_t wide = tail.rfind("PK\x06\x06");
  if (at == kWide && wide != std::string::npos) {
    length = number_at(tail, wide + 40, 8);
    at = number_at(tail, wide + 48, 8);
  }
  if (length > size || at > size - length) return std::nullopt;
  return bytes_at(zip, at, static_cast<std::size_t>(length));
}

// Reads the Zip64 values from the extra field that follows the name.
void take_wide(Entry& entry, std::string_view extra, bool has_wide_size) {
  while (extra.size() >= 4) {
    const auto size = static_cast<std::size_t>(number_at(extra, 2, 2));
    if (number_at(extra, 0, 2) == 1) {
      std::size_t at = has_wide_size ? 12 : 4;
      if (entry.packed == kWide) {
        entry.packed = number_at(extra, at, 8);
        at += 8;
      }
      if (entry.head == kWide) entry.head = number_at(extra, at, 8);
      return;
    }
    extra.remove_prefix(std::min(extra.size(), size + 4));
  }
}

// Those before the first that is damaged, which is one without a name.
std::vector<Entry> entries_of(std::string_view list) {
  constexpr std::string_view kSignature = "PK\x05\x05";  // of the whole list
  constexpr std::size_t kHead = 46;
  std::vector<Entry> out;
  while (list.size() >= kHead && list.starts_with("PK\x01\x02")) {
    const auto name = static_cast<std::size_t>(number_at(list, 28, 2));
    const auto extra = static_cast<std::size_t>(number_at(list, 30, 2));
    const auto remark = static_cast<std::size_t>(number_at(list, 32, 2));
    Entry one{.name = std::string(list.substr(kHead, name)),
              .method = number_at(list, 10, 2),
              .check = number_at(list, 16, 4),
              .packed = number_at(list, 20, 4),
              .head = number_at(list, 42, 4),
              .is_secret = (number_at(list, 8, 2) & 1U) != 0};
    const std::size_t behind = std::min(kHead + name, list.size());
    take_wide(one, list.substr(behind, extra), number_at(list, 24, 4) == kWide);
    if (!one.name.ends_with('/')) out.push_back(std::move(one));
    list.remove_prefix(std::min(list.size(), kHead + name + extra + remark));
  }
  if (!list.empty() && !list.starts_with(kSignature)) out.emplace_back();
  return out;
}

// Bytes on their way into a file, and what they are checked by.
struct Output {
  NewFile& file;
  uLong check = 0;

  Result<void> add(std::string_view bytes) {
    check = ::crc32_z(check, reinterpret_cast<const Bytef*>(bytes.data()),  // NOLINT: zlib's bytes
                      bytes.size());
    return file.add(bytes);
  }
};

class Inflater {
 public:
  Inflater() { is_ready_ = ::inflateInit2(&stream_, -MAX_WBITS) == Z_OK; }
  Inflater(const Inflater&) = delete;
  Inflater& operator=(const Inflater&) = delete;
  ~Inflater() { ::inflateEnd(&stream_); }

  Result<void> add(std::string& packed, Output& to) {
    stream_.next_in = reinterpret_cast<Bytef*>(packed.data());  // NOLINT: zlib's bytes
    stream_.avail_in = static_cast<uInt>(packed.size());
    while (is_ready_ && !is_over_ && (stream_.avail_in > 0 || stream_.avail_out == 0)) {
      stream_.next_out = reinterpret_cast<Bytef*>(out_.data());  // NOLINT: zlib's bytes
      stream_.avail_out = static_cast<uInt>(out_.size());
      const int done = ::inflate(&stream_, Z_NO_FLUSH);
      is_over_ = done == Z_STREAM_END;
      if (done != Z_OK && done != Z_BUF_ERROR && !is_over_) return damaged_archive();
      const auto written = to.add({out_.data(), out_.size() - stream_.avail_out});
      if (!written) return written;
    }
    return is_ready_ ? Result<void>() : damaged_archive();
  }

  bool is_over() const { return is_over_; }

 private:
  z_stream stream_ = {};
  std::array<char, 65'536> out_ = {};
  bool is_ready_ = false;
  bool is_over_ = false;
};

Result<void> take_bytes(const Descriptor& zip, const Entry& entry, Output& to,
                        const ProgressCallback& progress_callback) {
  constexpr std::uint64_t kStored = 0;
  constexpr std::size_t kHead = 30;
  constexpr std::uint64_t kZipAtOnce = 65'536;
  const std::string head = bytes_at(zip, entry.head, kHead);
  std::uint64_t at = entry.head + kHead + number_at(head, 26, 2) + number_at(head, 28, 2);
  Inflater inflater;
  for (std::uint64_t done = 0; done < entry.packed;) {
    if (!progress_callback.lasts(done, entry.packed))
      return fail(Errc::Budget, "unpacking was canceled");
    std::string packed =
        bytes_at(zip, at, static_cast<std::size_t>(std::min(kZipAtOnce, entry.packed - done)));
    if (packed.empty()) return damaged_archive();
    at += packed.size();
    done += packed.size();
    const auto added = entry.method == kStored ? to.add(packed) : inflater.add(packed, to);
    if (!added) return added;
  }
  return entry.method == kStored || inflater.is_over() ? Result<void>() : damaged_archive();
}

Result<void> unpack_one(const Descriptor& zip, const Entry& entry, NewFolder& folder,
                        const ProgressCallback& progress_callback) {
  constexpr std::uint64_t kDeflated = 8;
  if (entry.name.empty()) return damaged_archive();
  if (entry.is_secret) return fail(Errc::WrongUse, "the archive is password-protected");
  if (entry.method != 0 && entry.method != kDeflated) {
    return fail(Errc::WrongUse, "its compression method is not supported: unpack it first");
  }
  NewFile file(folder, entry.name);
  Output to{.file = file};
  if (const auto taken = take_bytes(zip, entry, to, progress_callback); !taken) return taken;
  return to.check == entry.check ? file.end() : damaged_archive();
}

}  // namespace

Result<void> unpack_zip(const Descriptor& zip, NewFolder& folder,
                        const ProgressCallback& progress_callback) {
  const auto list = list_of(zip);
  if (!list) return damaged_archive();
  for (const Entry& entry : entries_of(*list)) {
    const auto done = unpack_one(zip, entry, folder, progress_callback);
    if (done) continue;
    if (ends_unpacking(done.error())) return done;
    folder.unread.push_back({.name = name_in_utf8(entry.name), .error = done.error()});
  }
  return {};
}

}  // namespace orrery::platform
