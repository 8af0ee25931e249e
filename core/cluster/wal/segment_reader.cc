#include "wal/segment_reader.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include "base/hashes/crc32c.h"
#include "base/text.h"
#include "disk/file_content.h"
#include "proto/codec.h"
#include "proto/walpb.h"

namespace orrery::wal {
namespace {

// Little-endian, like every supported machine.
std::uint64_t read_word(BytesView bytes) {
  std::uint64_t out = 0;
  if (bytes.empty()) return out;  // an empty view may have no address, and memcpy wants one
  std::memcpy(&out, bytes.data(), std::min<std::size_t>(bytes.size(), kWordBytes));
  return out;
}

struct FrameSize {
  std::uint64_t record = 0;
  std::uint64_t pad = 0;
};

FrameSize decode_word(std::uint64_t word) {
  const bool padded = (word >> 63) != 0;
  return {.record = word & 0x00FF'FFFF'FFFF'FFFFU, .pad = padded ? (word >> 56) & 0x7 : 0};
}

}  // namespace

const Located* SegmentReader::next() {
  out_.records.clear();
  return read_one() ? &out_.records.front() : nullptr;
}

Segment SegmentReader::take() {
  while (read_one()) {
  }
  return std::move(out_);
}

BytesView SegmentReader::stored_from(std::uint64_t offset) const {
  return offset < bytes_.stored.size() ? bytes_.stored.substr(offset) : BytesView();
}

bool SegmentReader::stop(Ending ending, std::string reason) {
  out_.ending = ending;
  out_.reason = std::move(reason);
  return false;
}

// Damage that a torn write could explain is reported as a torn end.
bool SegmentReader::stop_damaged(BytesView data, const std::string& reason) {
  const bool torn = bytes_.last && has_zero_sector(data);
  return stop(torn ? Ending::Torn : Ending::Damaged, text("offset {}: {}", out_.end, reason));
}

// A record with an all-zero sector was never completely written.
bool SegmentReader::has_zero_sector(BytesView data) const {
  std::uint64_t at = out_.end + kWordBytes;
  while (!data.empty()) {
    const std::uint64_t sector_remaining = disk::kSectorBytes - at % disk::kSectorBytes;
    const BytesView part = data.substr(0, sector_remaining);
    if (part.find_first_not_of('\0') == part.npos) return true;
    at += part.size();
    data.remove_prefix(part.size());
  }
  return false;
}

bool SegmentReader::read_one() {
  const std::uint64_t left = bytes_.file_size - out_.end;
  if (left == 0) return stop(Ending::EndOfFile);
  if (left < kWordBytes) {
    return stop(Ending::Torn,
                text("offset {}: the file ends after {} bytes of a record's 8-byte length field",
                     out_.end, left));
  }
  const std::uint64_t word = read_word(stored_from(out_.end));
  if (word == 0) return stop(Ending::Zeros);
  const FrameSize size = decode_word(word);
  if (size.record + size.pad > left - kWordBytes) {
    return stop(Ending::Torn,
                text("offset {}: a record of {} bytes goes past the end of the file at {}",
                     out_.end, size.record + size.pad, bytes_.file_size));
  }
  return read_record(size.record, size.pad);
}

bool SegmentReader::read_record(std::uint64_t size, std::uint64_t pad) {
  const std::uint64_t total = size + pad;
  BytesView data = stored_from(out_.end + kWordBytes).substr(0, total);
  Bytes with_zeros;
  if (data.size() < total) {
    with_zeros.assign(data);
    with_zeros.resize(total, '\0');
    data = with_zeros;
  }
  auto record = walpb::decode<walpb::Record>(data.substr(0, size));
  if (!record) return stop_damaged(data, record.error().detail);
  if (!follow_chain(*record)) {
    return stop_damaged(data, text("crc mismatch: the {} record stores the checksum {:08x}, but "
                                   "the log up to it has the checksum {:08x}",
                                   walpb::to_text(record->type), record->crc, next_chain_));
  }
  out_.records.push_back(
      Located{.offset = out_.end, .size = kWordBytes + total, .record = std::move(*record)});
  out_.end += kWordBytes + total;
  out_.chain = next_chain_;
  return true;
}

// A Crc record initializes an unknown running CRC. Every other record must match it.
bool SegmentReader::follow_chain(const walpb::Record& record) {
  const bool is_crc = record.type == walpb::RecordType::Crc;
  if (is_crc && out_.chain == 0) {
    next_chain_ = record.crc;
    return true;
  }
  next_chain_ = is_crc ? out_.chain : crc32c(out_.chain, record.data.view());
  return next_chain_ == record.crc;
}

}  // namespace orrery::wal
