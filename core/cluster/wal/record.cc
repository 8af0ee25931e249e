#include "wal/record.h"

#include <cstring>

#include "base/hashes/crc32c.h"
#include "proto/codec.h"
#include "proto/walpb.h"
#include "proto/wire.h"
#include "wal/segment_reader.h"

namespace orrery::wal {
namespace {

constexpr unsigned kRecordData = 3;          // the field of a walpb.Record
constexpr std::size_t kMaxHeaderBytes = 32;  // the most bytes that precede a record's data

}  // namespace

std::string_view to_text(Ending ending) {
  switch (ending) {
    case Ending::EndOfFile: return "end of file";
    case Ending::Zeros: return "preallocated space";
    case Ending::Torn: return "torn";
    case Ending::Damaged: return "damaged";
  }
  return "unknown";
}

void append_record(Bytes& out, std::uint32_t& chain, walpb::RecordType type, BytesView data) {
  const std::size_t at = out.size();
  out.append(data);
  frame_record(out, at, chain, type);
}

void frame_record(Bytes& out, std::size_t at, std::uint32_t& chain, walpb::RecordType type) {
  const BytesView data = BytesView(out).substr(at);
  if (!data.empty()) chain = crc32c(chain, data);
  Bytes head;
  head.reserve(kMaxHeaderBytes);
  head.resize(kWordBytes);
  walpb::append_encoded(head, walpb::Record{.type = type, .crc = chain, .data = {}});
  if (!data.empty()) wire::append_bytes_field_head(head, kRecordData, data.size());
  const std::uint64_t size = head.size() - kWordBytes + data.size();
  const std::uint64_t pad = (kWordBytes - size % kWordBytes) % kWordBytes;
  const std::uint64_t word = pad == 0 ? size : size | (0x80U | pad) << 56;
  std::memcpy(head.data(), &word, kWordBytes);
  out.insert(at, head);
  out.append(pad, '\0');
}

Segment decode_segment(const SegmentBytes& bytes) {
  return SegmentReader(bytes).take();
}

}  // namespace orrery::wal
