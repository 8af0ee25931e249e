// Finds the etcd members under a path that the user names. The path may be a `member` folder, a folder with one
// directory per member, a tar or zip backup, a snapshot file, or a separate WAL directory (--wal-dir). Each member
// found has a backend file and possibly a WAL.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "base/progress_callback.h"
#include "base/result.h"
#include "platform/temp_directory.h"

namespace orrery::lab {

struct MemberPlace {
  std::string path = {};   // a data directory, or a database's file
  std::string log = {};    // the WAL's folder, if it is separate
  std::string shown = {};  // the path as the user gave it
  bool is_database = false;
  bool lacks_log = false;  // no WAL in its directory, and none given separately
};

struct MemberPlaces {
  std::vector<MemberPlace> members = {};
  // Some of them are in these folders, which go with this. The pointers are never compared.
  std::vector<std::shared_ptr<const platform::TempDirectory>> unpacked = {};
};

bool holds_members(const std::string& path);
// Errors: nothing of the kind, or an archive that can't be read.
Result<MemberPlaces> places_of(const std::vector<std::string>& paths,
                               const ProgressCallback& progress_callback);

}  // namespace orrery::lab
