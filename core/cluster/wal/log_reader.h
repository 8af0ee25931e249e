// LogReader reads a write-ahead log from disk, segment by segment and record by record, carrying the running CRC from
// each segment into the next. The caller decides what the end of a segment means and whether to continue.
//   requires: the disk does not change while records or stored() are in use.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "disk/disk.h"
#include "disk/stored_bytes.h"
#include "wal/segment_reader.h"

namespace orrery::wal {

// Returns the segment names in order, ignoring other files (N.tmp, *.broken).
std::vector<std::string> segment_names(const disk::Disk& disk, std::string_view dir);

class LogReader {
 public:
  LogReader(const disk::Disk& disk, std::string_view dir)
      : LogReader(disk, dir, segment_names(disk, dir)) {}

  // Reads only the named segments.
  LogReader(const disk::Disk& disk, std::string_view dir, std::vector<std::string> names);

  // Moves to the first or next segment. Returns false, without moving, if there is none.
  bool next_segment();

  // -- the current segment

  // Behaves like SegmentReader::next.
  const Located* next() { return reader_->next(); }

  const Segment& segment() const { return reader_->segment(); }

  const std::string& name() const { return names_[begun_ - 1]; }

  std::string path() const { return dir_ + '/' + name(); }

  std::uint64_t file_size() const { return disk_.size(path()).value_or(0); }

  // Returns the segment's bytes, without the preallocated zeros at its end.
  BytesView stored() const { return stored_->view(); }

 private:
  const disk::Disk& disk_;
  std::string dir_;
  std::vector<std::string> names_;
  std::size_t begun_ = 0;
  std::optional<disk::StoredBytes> stored_;
  std::optional<SegmentReader> reader_;
};

}  // namespace orrery::wal
