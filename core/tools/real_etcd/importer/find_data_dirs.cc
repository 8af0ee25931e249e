#include "real_etcd/importer/find_data_dirs.h"

#include <algorithm>
#include <array>
#include <fcntl.h>
#include <optional>
#include <string_view>
#include <unistd.h>
#include <utility>

#include "base/strings/split.h"
#include "base/text.h"
#include "platform/archive/read_data_dir.h"
#include "platform/archive/unpack.h"
#include "platform/file_descriptor.h"
#include "platform/files.h"

namespace orrery::importer {
namespace {

// A backup may have a folder for the day, one for the host, and the host's own /var/lib/etcd.
constexpr int kDeepestFolder = 6;
// Bounds the search, in case the user opens a whole disk.
constexpr int kMaxFolders = 5'000;

// bbolt's magic number is in the first meta page, after the page header.
bool is_database(const std::string& path) {
  constexpr std::string_view kMagic = "\xed\xda\x0c\xed";
  constexpr off_t kAt = 16;
  if (!platform::file_exists(path)) return false;
  const platform::Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
  std::array<char, kMagic.size()> found{};
  const bool has_it = file.is_open() && ::pread(file.number(), found.data(), found.size(), kAt) ==
                                            static_cast<ssize_t>(found.size());
  return has_it && std::string_view(found.data(), found.size()) == kMagic;
}

// The member that a path is, if it is one.
std::optional<MemberPlace> member_at(const std::string& path) {
  const bool has_log =
      platform::folder_exists(path + "/member/wal") ||
      (platform::folder_exists(path + "/wal") && platform::folder_exists(path + "/snap"));
  if (has_log) return MemberPlace{.path = path, .shown = path};
  if (!platform::folder_exists(path)) {
    if (!is_database(path)) return std::nullopt;
    return MemberPlace{.path = path, .shown = path, .is_database = true};
  }
  if (!platform::folder_exists(path + "/member/snap") && !is_database(path + "/snap/db")) {
    return std::nullopt;
  }
  return MemberPlace{.path = path, .shown = path, .lacks_log = true};
}

std::string path_in(const std::string& folder, const std::string& name) {
  return text("{}{}{}", folder, folder.ends_with('/') ? "" : "/", name);
}

bool has_client_files(const std::string& folder) {
  return platform::file_exists(folder + "/operations.json") ||
         platform::file_exists(folder + "/watch.json");
}

bool is_of_client(const std::string& path) {
  const bool is_named_so = path.ends_with("operations.json") || path.ends_with("watch.json");
  return has_client_files(path) || (is_named_so && platform::file_exists(path));
}

// The report that a folder is, if it is one. A client without records leaves an empty folder.
std::optional<ReportPlace> report_at(const std::string& folder) {
  ReportPlace out{.path = folder, .shown = folder};
  const std::vector<std::string> names = platform::names_in(folder);
  for (const std::string& name : names) {
    const std::string path = path_in(folder, name);
    const bool is_client = name.starts_with(kClientFolder) &&
                           whole_number<std::int64_t>(name.substr(kClientFolder.size())) &&
                           has_client_files(path);
    if (is_client) out.clients.push_back(name);
  }
  // Without its clients' files, a report must not pass as a set of sound data directories.
  const bool has_other_files = std::ranges::any_of(names, [](const std::string& name) {
    return name == "history.html" || name == "traffic.json";
  });
  const auto is_server = [](const std::string& name) { return name.starts_with("server-"); };
  if (out.clients.empty() && !(has_other_files && std::ranges::any_of(names, is_server))) {
    return std::nullopt;
  }
  for (const std::string& name : names) {
    auto member = member_at(path_in(folder, name));
    if (member && !member->is_database) out.members.push_back(std::move(*member));
  }
  return out;
}

class DataDirFinder {
 public:
  // Returns the robustness reports below the folder. Without any, returns the data directories, or else the snapshots.
  MemberPlaces places_in(const std::string& folder) {
    seek(folder, 0);
    if (!reports_.empty()) return {.reports = std::move(reports_)};
    return {.members = directories_.empty() ? std::move(databases_) : std::move(directories_)};
  }

 private:
  void seek(const std::string& folder, int depth) {
    if (depth == kDeepestFolder || ++folders_ > kMaxFolders) return;
    if (auto report = report_at(folder)) return reports_.push_back(std::move(*report));
    for (const std::string& name : platform::names_in(folder)) {
      const std::string path = path_in(folder, name);
      auto member = member_at(path);
      if (member) {
        (member->is_database ? databases_ : directories_).push_back(std::move(*member));
      } else if (platform::folder_exists(path)) {
        seek(path, depth + 1);
      }
    }
  }

  std::vector<ReportPlace> reports_;
  std::vector<MemberPlace> directories_;
  std::vector<MemberPlace> databases_;
  int folders_ = 0;
};

MemberPlaces places_at(const std::string& path) {
  auto own = member_at(path);
  if (own) return {.members = {std::move(*own)}};
  return DataDirFinder().places_in(path);
}

bool is_empty(const MemberPlaces& places) {
  return places.members.empty() && places.reports.empty();
}

void add_places(MemberPlaces found, MemberPlaces& out) {
  for (MemberPlace& one : found.members) out.members.push_back(std::move(one));
  for (ReportPlace& one : found.reports) out.reports.push_back(std::move(one));
}

Result<void> take_unpacked(const std::string& path, MemberPlaces& out,
                           const ProgressCallback& progress_callback) {
  auto unpacked = platform::unpack(path, progress_callback);
  if (!unpacked) return fail(unpacked.error());
  const std::string& folder = (*unpacked)->folder();
  MemberPlaces found = places_at(folder);
  if (is_empty(found)) {
    return fail(Errc::InvalidArgument,
                text("{}: contains neither a data directory (member/wal) nor a snapshot", path));
  }
  const auto show = [&](auto& one) { one.shown = path + one.shown.substr(folder.size()); };
  std::ranges::for_each(found.members, show);
  for (ReportPlace& report : found.reports) {
    show(report);
    std::ranges::for_each(report.members, show);
  }
  add_places(std::move(found), out);
  out.unpacked.push_back(std::move(*unpacked));
  return {};
}

// Assigns the separate WAL directories, in order, to the data directories that have no WAL.
Result<void> assign_wal_dirs(const std::vector<std::string>& logs,
                             std::vector<MemberPlace>& members) {
  std::size_t given = 0;
  for (MemberPlace& one : members) {
    if (!one.lacks_log || given == logs.size()) continue;
    one.log = logs[given++];
    one.lacks_log = false;
  }
  if (given == logs.size()) return {};
  return fail(
      Errc::InvalidArgument,
      text(
          "{}: this directory contains only a WAL; also name the data directory that it belongs to",
          logs[given]));
}

}  // namespace

bool holds_members(const std::string& path) {
  return platform::is_packed(path) || !is_empty(places_at(path));
}

Result<MemberPlaces> places_of(const std::vector<std::string>& paths,
                               const ProgressCallback& progress_callback) {
  MemberPlaces out;
  std::vector<std::string> logs;
  for (const std::string& path : paths) {
    if (platform::is_packed(path)) {
      if (const auto taken = take_unpacked(path, out, progress_callback); !taken)
        return fail(taken.error());
      continue;
    }
    MemberPlaces found = places_at(path);
    if (is_empty(found) && platform::is_log_folder(path)) {
      logs.push_back(path);
    } else if (is_empty(found) && is_of_client(path)) {
      return fail(Errc::InvalidArgument,
                  text("{}: this is only part of a robustness test report; open the folder that "
                       "contains the client-N folders",
                       path));
    } else if (is_empty(found)) {
      const bool is_there = platform::folder_exists(path) || platform::file_exists(path);
      return fail(Errc::InvalidArgument,
                  is_there ? text("{}: neither a data directory (it has no member/wal) nor a "
                                  "snapshot",
                                  path)
                           : text("{}: there is no such file or folder", path));
    }
    add_places(std::move(found), out);
  }
  if (!out.reports.empty() && !out.members.empty()) {
    return fail(Errc::InvalidArgument,
                text("{} is a report of etcd's robustness tests, and {} is not part of it; open "
                     "them one at a time",
                     out.reports.front().shown, out.members.front().shown));
  }
  if (const auto given = assign_wal_dirs(logs, out.members); !given) return fail(given.error());
  return out;
}

}  // namespace orrery::importer
