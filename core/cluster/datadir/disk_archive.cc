#include "datadir/disk_archive.h"

#include <optional>
#include <utility>

#include "base/text.h"

namespace orrery::datadir {
namespace {

template <class Int>
void append(Bytes& out, Int value) {
  for (std::size_t i = 0; i < sizeof(Int); ++i) {
    out.push_back(static_cast<char>((static_cast<std::uint64_t>(value) >> (8 * i)) & 0xffU));
  }
}

// Consumes bytes from the front. Each read returns nothing if too few are left.
struct Reader {
  BytesView bytes;
  std::size_t at = 0;

  template <class Int>
  std::optional<Int> number() {
    if (bytes.size() - at < sizeof(Int)) return std::nullopt;
    std::uint64_t out = 0;
    for (std::size_t i = 0; i < sizeof(Int); ++i) {
      out |= static_cast<std::uint64_t>(static_cast<std::uint8_t>(bytes[at + i])) << (8 * i);
    }
    at += sizeof(Int);
    return static_cast<Int>(out);
  }

  std::optional<BytesView> take(std::size_t size) {
    if (bytes.size() - at < size) return std::nullopt;
    at += size;
    return bytes.substr(at - size, size);
  }
};

BytesView without_zeros(BytesView block) {
  const std::size_t last = block.find_last_not_of('\0');
  return block.substr(0, last == BytesView::npos ? 0 : last + 1);
}

// Calls `use` with the number and the bytes of each block that is not all zero, without its trailing zeros.
template <class Use>
void for_each_block(const disk::Disk& disk, const std::string& path, Use&& use) {
  const std::uint64_t stored = disk.stored_size(path).value_or(0);
  for (std::uint32_t number = 0; number * disk::kBlockBytes < stored; ++number) {
    const auto block = disk.block(path, number);
    const BytesView bytes = block ? without_zeros(block->view()) : BytesView();
    if (!bytes.empty()) use(number, *block, bytes);
  }
}

struct PackedFile {
  std::uint64_t bytes = 0;
  std::uint32_t blocks = 0;
};

PackedFile measure(const disk::Disk& disk, const std::string& path) {
  constexpr std::uint64_t kHead = 16;
  constexpr std::uint64_t kBlockHead = 6;
  PackedFile out{.bytes = kHead + path.size()};
  for_each_block(disk, path, [&](std::uint32_t /*number*/, const Blob& /*block*/, BytesView bytes) {
    out.bytes += kBlockHead + bytes.size();
    ++out.blocks;
  });
  return out;
}

std::uint64_t packed_size(const disk::Disk& disk) {
  std::uint64_t out = 0;
  for (const std::string& path : disk.paths()) out += measure(disk, path).bytes;
  return out;
}

void pack_file(Bytes& out, const disk::Disk& disk, const std::string& path) {
  append(out, static_cast<std::uint32_t>(path.size()));
  out += path;
  append(out, disk.size(path).value_or(0));
  append(out, measure(disk, path).blocks);
  for_each_block(disk, path, [&](std::uint32_t number, const Blob& /*block*/, BytesView bytes) {
    append(out, number);
    append(out, static_cast<std::uint16_t>(bytes.size()));
    out += bytes;
  });
}

// Returns the equivalent of unpack(pack(disk)), sharing the existing blocks.
disk::Disk settled(const disk::Disk& disk) {
  disk::Disk out;
  for (const std::string& path : disk.paths()) {
    (void)out.create(path);
    for_each_block(disk, path, [&](std::uint32_t number, const Blob& block, BytesView /*bytes*/) {
      (void)out.write_block(path, number, block);
    });
    (void)out.truncate(path, disk.size(path).value_or(0));
    (void)out.fsync(path);
  }
  return out;
}

// A file's block table grows with its size, so a size that etcd never writes is rejected before it exhausts memory.
constexpr std::uint64_t kMaxBytes = std::uint64_t{16} << 30U;

bool unpack_file(Reader& reader, disk::Disk& disk) {
  const auto length = reader.number<std::uint32_t>();
  const auto path = length ? reader.take(*length) : std::nullopt;
  const auto size = path ? reader.number<std::uint64_t>() : std::nullopt;
  const auto count = size ? reader.number<std::uint32_t>() : std::nullopt;
  if (!count || *size > kMaxBytes || !disk.create(*path)) return false;
  for (std::uint32_t i = 0; i < *count; ++i) {
    const auto number = reader.number<std::uint32_t>();
    const auto bytes_count = number ? reader.number<std::uint16_t>() : std::nullopt;
    const auto bytes = bytes_count ? reader.take(*bytes_count) : std::nullopt;
    if (!bytes || *number * disk::kBlockBytes + bytes->size() > *size) return false;
    // The block is padded to full size, so that the file can share it instead of copying it. The file is truncated
    // below.
    Bytes block(*bytes);
    block.resize(disk::kBlockBytes);
    if (!bytes->empty() && !disk.write_block(*path, *number, Blob(block))) return false;
  }
  return disk.truncate(*path, *size) && disk.fsync(*path);
}

}  // namespace

Bytes pack(const disk::Disk& disk) {
  Bytes out;
  // Reserve the full size, so that a large archive is not copied as it grows.
  out.reserve(packed_size(disk));
  for (const std::string& path : disk.paths()) pack_file(out, disk, path);
  return out;
}

Result<disk::Disk> unpack(BytesView archive) {
  disk::Disk out;
  Reader reader{.bytes = archive};
  while (reader.at != archive.size()) {
    const std::size_t begin = reader.at;
    if (!unpack_file(reader, out)) {
      return fail(Errc::Corrupt,
                  text("the stored copy of the member's data directory is corrupt at byte {} of {}",
                       begin, archive.size()));
    }
  }
  return out;
}

Archive::Archive(const disk::Disk& disk) : disk_(settled(disk)) {}

Result<Archive> Archive::of(BytesView packed) {
  auto disk = unpack(packed);
  if (!disk) return fail(disk.error());
  Archive out;
  out.disk_ = CopyOnWrite<disk::Disk>(std::move(*disk));
  return out;
}

std::uint64_t Archive::size() const {
  return packed_size(*disk_);
}

Result<Bytes> unbase64(std::string_view input) {
  if (auto bytes = from_loose_base64(input)) return std::move(*bytes);
  const std::string_view letter = input.substr(input.find_first_not_of(kBase64Letters), 1);
  return fail(Errc::Syntax, text("{} is not a base64 character", quoted(letter)));
}

}  // namespace orrery::datadir
