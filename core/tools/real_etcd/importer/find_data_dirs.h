// Finds the etcd members under a path that the user names. The path may be a `member` folder, a folder with one
// directory per member, a tar or zip backup, a snapshot file, or a separate WAL directory (--wal-dir). Each member
// found has a backend file and possibly a WAL. The reports of etcd's robustness tests are found in the same way.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "base/progress_callback.h"
#include "base/result.h"
#include "platform/temp_directory.h"

namespace orrery::importer {

struct MemberPlace {
  std::string path = {};   // a data directory, or a database's file
  std::string log = {};    // the WAL's folder, if it is separate
  std::string shown = {};  // the path as the user gave it
  bool is_database = false;
  bool lacks_log = false;  // no WAL in its directory, and none given separately
};

inline constexpr std::string_view kClientFolder = "client-";

// A folder with the client-N and server-NAME folders of one run of the robustness tests.
struct ReportPlace {
  std::string path = {};
  std::string shown = {};
  std::vector<std::string> clients = {};  // the folders' names
  std::vector<MemberPlace> members = {};
};

struct MemberPlaces {
  std::vector<MemberPlace> members = {};  // empty if there are reports
  std::vector<ReportPlace> reports = {};
  // The extracted archives that hold some of these paths. The pointers are never compared.
  std::vector<std::shared_ptr<const platform::TempDirectory>> unpacked = {};
};

// Whether the path is an archive, or has members or reports in it.
bool holds_members(const std::string& path);
// Errors: a path has no member or report, or an archive cannot be read.
Result<MemberPlaces> places_of(const std::vector<std::string>& paths,
                               const ProgressCallback& progress_callback);

}  // namespace orrery::importer
