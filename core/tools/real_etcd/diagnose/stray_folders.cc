#include "real_etcd/diagnose/stray_folders.h"

#include <set>
#include <string_view>
#include <utility>

#include "base/text.h"
#include "datadir/paths.h"
#include "wal/wal.h"

namespace orrery::diagnose {
namespace {

// The names of the folders directly in `parent`. A scanned disk has only those with a file somewhere in them.
std::set<std::string> folders_in(const disk::Disk& disk, std::string_view parent) {
  const std::string prefix = text("{}/", parent);
  std::set<std::string> out;
  for (const std::string& path : disk.paths()) {
    const std::size_t end = path.find('/', prefix.size());
    if (path.starts_with(prefix) && end != std::string::npos)
      out.insert(path.substr(prefix.size(), end - prefix.size()));
  }
  return out;
}

StrayFolder stray_in(std::string_view parent, const std::string& name, std::string why,
                     std::string error) {
  return {.name = quoted(name),
          .summary = text("a folder {} in {}", quoted(name), parent),
          .why = std::move(why),
          .error = std::move(error),
          .caveat = "only this copy of the directory has that folder."};
}

}  // namespace

std::vector<StrayFolder> stray_folders(const DirectoryScan& one) {
  std::vector<StrayFolder> out;
  if (one.disk.exists("proxy")) {
    out.push_back(
        {.name = "proxy",
         .summary = "both a member and a proxy folder",
         .why = "etcd once ran as a v2 proxy in this directory, and refuses a directory that has "
                "both.",
         .error = "invalid datadir",
         .caveat =
             "this host is meant to be a v2 proxy: then move the member folder out instead."});
  }
  for (const std::string& name : folders_in(one.disk, datadir::kSnapDir)) {
    if (name.starts_with("db.tmp")) {
      out.push_back(stray_in(datadir::kSnapDir, name,
                             "etcd takes every name that begins with db.tmp for a leftover of a "
                             "defragmentation, and exits if it cannot delete it.",
                             "directory not empty"));
    } else if (name == "db") {
      out.push_back(stray_in(datadir::kSnapDir, name,
                             "etcd expects its store's file under that name.", "is a directory"));
    }
  }
  for (const std::string& name : folders_in(one.disk, datadir::kWalDir)) {
    if (!wal::parse_segment_name(name)) continue;
    out.push_back(stray_in(datadir::kWalDir, name, "etcd takes that name for a WAL segment.", ""));
  }
  return out;
}

}  // namespace orrery::diagnose
