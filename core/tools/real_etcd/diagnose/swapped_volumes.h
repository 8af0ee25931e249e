// Finds members that have each other's data directories. A directory does not record its host, so the evidence is its
// path, or the name and client URL that it published when etcd last ran on it.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "real_etcd/diagnose/directory_scan.h"

namespace orrery::diagnose {

struct SwappedVolume {
  std::size_t member = 0;
  std::string evidence = {};  // a sentence
};

// requires: the directories are of distinct members of one cluster
std::vector<SwappedVolume> swapped_volumes(std::span<const DirectoryScan> members);

}  // namespace orrery::diagnose
