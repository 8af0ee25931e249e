// Finds the folders that keep etcd from starting, because it expects a file or nothing under their names.
//   from: etcd server/etcdmain/etcd.go (identifyDataDirOrDie), etcdserver/api/snap/snapshotter.go (cleanupSnapdir)
#pragma once

#include <string>
#include <vector>

#include "real_etcd/diagnose/directory_scan.h"

namespace orrery::diagnose {

struct StrayFolder {
  std::string name = {};     // "proxy", "db.tmp.old"
  std::string summary = {};  // continues "n1 has"
  std::string why = {};
  std::string error = {};   // words from etcd's last message
  std::string caveat = {};  // as in Advice
};

std::vector<StrayFolder> stray_folders(const DirectoryScan& one);

}  // namespace orrery::diagnose
