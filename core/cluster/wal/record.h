// Encodes and decodes the record frames of a WAL file. A running CRC-32C covers the data of all records in all
// segments, and each record stores its value so far, so a record is valid only in its original position. A zero
// length word marks the end of the data.
//
//     offset  size  what
//     0       8     length word, little endian: low 56 bits = the record's bytes; if padded, top byte = 0x80 | pad
//     8       n     walpb.Record: type, crc, data
//     8 + n   pad   zero bytes up to a multiple of 8
//
//   from: etcd server/storage/wal/encoder.go (encode, encodeFrameSize), decoder.go (decodeRecord, isTornEntry)
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/blob.h"
#include "base/field_reflection.h"
#include "proto/walpb.h"

namespace orrery::wal {

// Appends a framed record to `out` and updates the running CRC. A Crc record has no data.
void append_record(Bytes& out, std::uint32_t& chain, walpb::RecordType type, BytesView data);

// The same, for data that is already in `out` from offset `at` to the end.
void frame_record(Bytes& out, std::size_t at, std::uint32_t& chain, walpb::RecordType type);

// A record with its position in the segment.
struct Located {
  std::uint64_t offset = 0;  // of its length word
  std::uint64_t size = 0;    // of the whole frame, padding included
  walpb::Record record;

  ORRERY_FIELDS(offset, size, record);
  friend bool operator==(const Located&, const Located&) = default;
};

enum class Ending : std::uint8_t {
  EndOfFile,  // the last record ends with the file
  Zeros,      // preallocated space follows
  Torn,       // a record was only partly written
  Damaged,    // a completely written record is corrupt
};

std::string_view to_text(Ending ending);

// The records of one file, up to the first bytes that are not a valid record.
struct Segment {
  std::vector<Located> records;
  std::uint64_t end = 0;    // the offset after the last valid record
  std::uint32_t chain = 0;  // the running CRC after that record
  Ending ending = Ending::EndOfFile;
  std::string reason;  // Torn and Damaged: what is wrong at `end`, with the offset

  bool ends_well() const { return ending == Ending::EndOfFile || ending == Ending::Zeros; }

  ORRERY_FIELDS(records, end, chain, ending, reason);
  friend bool operator==(const Segment&, const Segment&) = default;
};

struct SegmentBytes {
  BytesView stored;             // the file's bytes; what is missing up to file_size is zero
  std::uint64_t file_size = 0;  // at least stored.size()
  std::uint32_t chain = 0;  // the running CRC at its start; 0 = take it from the file's Crc record
  bool last = true;         // only the last file of a log can be torn
};

Segment decode_segment(const SegmentBytes& bytes);

}  // namespace orrery::wal
