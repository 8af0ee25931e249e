#include "wal/log_reader.h"

#include <utility>

#include "wal/wal.h"

namespace orrery::wal {

std::vector<std::string> segment_names(const disk::Disk& disk, std::string_view dir) {
  std::vector<std::string> out = disk.list(dir);
  std::erase_if(out, [](const std::string& name) { return !parse_segment_name(name); });
  return out;
}

LogReader::LogReader(const disk::Disk& disk, std::string_view dir, std::vector<std::string> names)
    : disk_(disk), dir_(dir), names_(std::move(names)) {}

bool LogReader::next_segment() {
  if (begun_ == names_.size()) return false;
  const std::uint32_t chain = reader_ ? segment().chain : 0;
  ++begun_;
  stored_.emplace(disk_, path());
  reader_.emplace(SegmentBytes{.stored = stored(),
                               .file_size = file_size(),
                               .chain = chain,
                               .last = begun_ == names_.size()});
  return true;
}

}  // namespace orrery::wal
