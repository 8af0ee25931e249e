// SegmentReader streams the records of one WAL segment without retaining them, because callers usually need only a
// small part of a large log.
#pragma once

#include <cstdint>
#include <string>

#include "base/blob.h"
#include "wal/record.h"

namespace orrery::wal {

inline constexpr std::uint64_t kWordBytes = 8;  // of the length word before each record

class SegmentReader {
 public:
  // requires: the bytes outlive it
  explicit SegmentReader(const SegmentBytes& bytes) : bytes_(bytes) { out_.chain = bytes.chain; }

  // Returns the next record, valid until the following call. Returns null at the end, and segment() then gives the
  // reason.
  const Located* next();

  // The read position, how the segment ended, and the records not yet taken.
  const Segment& segment() const { return out_; }

  // Reads all remaining records.
  Segment take();

 private:
  BytesView stored_from(std::uint64_t offset) const;
  bool stop(Ending ending, std::string reason = {});
  bool stop_damaged(BytesView data, const std::string& reason);
  bool has_zero_sector(BytesView data) const;
  bool read_one();
  bool read_record(std::uint64_t size, std::uint64_t pad);
  bool follow_chain(const walpb::Record& record);

  SegmentBytes bytes_;
  Segment out_;
  std::uint32_t next_chain_ = 0;
};

}  // namespace orrery::wal
