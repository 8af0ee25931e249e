// MemoryMappedWal saves memory in a live server by replacing old WAL blocks with memory mappings of the host's WAL
// file, one megabyte at a time. This is safe because a WAL changes only at its end. limits: truncating a WAL file while
// its member runs kills the process, as truncating etcd's own db file does.
#pragma once

#include <cstddef>
#include <map>
#include <string>

#include "disk/file_content.h"
#include "platform/file_descriptor.h"

namespace orrery::platform {

class MemoryMappedWal {
 public:
  // Replaces the older blocks of `content` with mappings of `file`. requires: the file is readable and has this content
  void follow(const Descriptor& file, const std::string& path, const disk::Content& content);
  void forget(const std::string& path) { moved_.erase(path); }

 private:
  std::map<std::string, std::size_t> moved_;  // how many blocks are mapped, by path
};

}  // namespace orrery::platform
