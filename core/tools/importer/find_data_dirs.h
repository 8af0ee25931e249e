// Places: where members lie in what somebody names: directories, folders and archives of them, snapshots.
//   used by: import_cluster.h    uses: host (unpack.h)
//   ideas:   people have the folder `member` itself, a folder with one for each member, a backup as a tar or a zip,
//            or a log on a disk of its own (--wal-dir). Whatever it is, each member is a store, and a log if there is
//            one.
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
  std::string log = {};    // the log's folder where it lies apart
  std::string shown = {};  // as it was named
  bool is_database = false;
  bool lacks_log = false;  // its directory has none, and nobody named another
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
