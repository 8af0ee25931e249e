// Implements the platform layer for the browser. Files are in-memory texts supplied by the web app, and nothing is
// written anywhere else.
#include <map>
#include <set>

#include "base/text.h"
#include "gui/browser/core/page_files.h"
#include "platform/archive/read_data_dir.h"
#include "platform/archive/unpack.h"
#include "platform/data_dir.h"
#include "platform/destination.h"
#include "platform/files.h"
#include "platform/output_file.h"
#include "platform/own_files.h"
#include "platform/real_path.h"
#include "platform/sandbox/free_memory.h"
#include "platform/temp_directory.h"
#include "platform/user_directories.h"
#include "session/add_ons.h"

namespace orrery {
namespace browser {

std::map<std::string, std::string>& page_files() {
  static std::map<std::string, std::string> all;
  return all;
}

namespace {

// The member disks that were written and can be loaded again.
std::map<std::string, disk::Disk>& disks() {
  static std::map<std::string, disk::Disk> all;
  return all;
}

std::unexpected<Error> missing(const std::string& path) {
  return fail(Errc::NotFound, text("{}: the web app has no such file", path));
}

}  // namespace
}  // namespace browser

namespace platform {

Result<std::string> read_file(const std::string& path, std::uint64_t /*most*/) {
  const auto found = browser::page_files().find(path);
  if (found == browser::page_files().end()) return browser::missing(path);
  return found->second;
}

Result<std::string> read_unpacked(const std::string& path, std::uint64_t max_bytes) {
  return read_file(path, max_bytes);
}

// The page's files are copies in its memory, so the replacement rule allows every write.
Result<OutputFile> OutputFile::named(const std::string& path, std::string_view /*endings*/,
                                     const Consent& /*consent*/,
                                     const std::vector<std::string>& /*inputs*/) {
  return OutputFile(path, true);
}

Result<OutputFile> OutputFile::derived(const std::string& path, const Consent& /*consent*/,
                                       const std::vector<std::string>& /*inputs*/) {
  return OutputFile(path, true);
}

Result<void> OutputFile::write(std::string_view bytes, const FileWriteOptions& how) const {
  return write_own_file(path_, bytes, how);
}

Result<OutputFolder> OutputFolder::named(const std::string& path, const Consent& consent) {
  return OutputFolder(path, consent);
}

Result<void> OutputFolder::make() const {
  return {};
}

Result<void> write_own_file(const std::string& path, std::string_view bytes,
                            const FileWriteOptions& /*how*/) {
  browser::page_files()[path] = bytes;
  return {};
}

Result<void> with_lock_on(const std::string& /*path*/,
                          const std::function<Result<void>()>& update) {
  return update();
}

bool holds_data(const std::string& /*path*/) {
  return false;
}

std::string resolved_path(const std::string& path) {
  return path;
}

bool file_exists(const std::string& path) {
  return browser::page_files().contains(path);
}

bool folder_exists(const std::string& path) {
  return browser::disks().contains(path) || !names_in(path).empty();
}

std::vector<std::string> names_in(const std::string& folder) {
  const std::string parent = folder + "/";
  std::set<std::string> out;
  for (auto at = browser::page_files().lower_bound(parent);
       at != browser::page_files().end() && at->first.starts_with(parent); ++at) {
    out.insert(at->first.substr(parent.size(), at->first.find('/', parent.size()) - parent.size()));
  }
  return {out.begin(), out.end()};
}

std::string folder_of(const std::string& path) {
  return path.substr(0, path.rfind('/') + 1);
}

Result<void> write_data_dir(const disk::Disk& disk, const std::string& folder) {
  browser::disks().insert_or_assign(folder, disk);
  return {};
}

bool holds_disk(const std::string& /*folder*/, const disk::Disk& /*disk*/) {
  return false;
}

Result<disk::Disk> read_dir(const std::string& folder, DataDirStorage /*kept*/,
                            const ProgressCallback& /*progress_callback*/,
                            const std::string& /*log*/) {
  const auto found = browser::disks().find(folder);
  if (found == browser::disks().end()) return browser::missing(folder);
  return found->second;
}

std::string real_path(const std::string& path) {
  return path;
}

TempDirectory::TempDirectory() {
  static int made = 0;
  folder_ = text("temporary-{}", ++made);
}

TempDirectory::~TempDirectory() = default;

std::string data_home() {
  return {};
}

std::string keys_folder() {
  return {};
}

std::string share_folder() {
  return {};
}

std::uint64_t free_memory() {
  return std::uint64_t{1} << 30U;
}

}  // namespace platform

namespace browser {
namespace {

Result<void> refuse_data_dirs(const std::vector<std::string>& paths, script::Interpreter& /*run*/,
                              const ProgressCallback& /*progress*/, script::Outcome& /*outcome*/,
                              std::any& /*details*/) {
  return fail(
      Errc::Unsupported,
      text("{}: the web app opens scripts and saved runs; use orrery-gui for data directories",
           paths.front()));
}

const course::AddOn data_dirs_add_on([](course::AddOns& all) {
  all.file_types.push_back({.is_of_type = [](const std::string& /*path*/) { return false; },
                            .open = refuse_data_dirs,
                            .is_fallback = true});
});

}  // namespace
}  // namespace browser
}  // namespace orrery
