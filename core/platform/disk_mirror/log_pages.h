// LogPages: blocks of a member's log that the host's file has, too, take no room in memory.
//   used by: disk_mirror.h    uses: disk, mmap
//   ideas:   a log grows at its end alone, so what lies well before it stays as it is. A megabyte at a time is mapped
//            from the file, and its blobs read their bytes there: the system keeps in memory what it has room for.
//   limits:  whoever shortens a log's file while its member runs ends the process, as with etcd's own store.
#pragma once

#include <cstddef>
#include <map>
#include <string>

#include "disk/file_content.h"
#include "platform/file_descriptor.h"

namespace orrery::platform {

class LogPages {
 public:
  // The file, open for reading, holds this content.
  void follow(const Descriptor& file, const std::string& path, const disk::Content& content);
  void forget(const std::string& path) { moved_.erase(path); }

 private:
  std::map<std::string, std::size_t> moved_;  // blocks of each file, by path
};

}  // namespace orrery::platform
