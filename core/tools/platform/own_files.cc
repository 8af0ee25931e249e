#include "platform/own_files.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <mutex>
#include <utility>

#include "base/text.h"
#include "platform/destination.h"
#include "platform/user_directories.h"

namespace orrery::platform {

namespace {

struct OwnedFolders {
  std::mutex mutex;
  // By the name as it was given, because the working directory may have changed when the folder is forgotten.
  std::multimap<std::string, std::string> absolute;
};

// It is never destroyed, because a static TempDirectory may outlive it.
OwnedFolders& owned_folders() {
  static auto* const all = new OwnedFolders;
  return *all;
}

// Ends in a slash. Links are not resolved, since a user may have moved one of Orrery's folders behind one.
std::string as_prefix(const std::string& path) {
  std::error_code error;
  return (std::filesystem::absolute(path, error) / "").lexically_normal();
}

Result<void> check_own(const std::string& path) {
  const std::string place = as_prefix(path);
  const auto holds = [&](const std::string& folder) {
    return !folder.empty() && place.starts_with(folder);
  };
  OwnedFolders& all = owned_folders();
  const std::scoped_lock lock(all.mutex);
  if (std::ranges::any_of(all.absolute, [&](const auto& one) { return holds(one.second); }) ||
      holds(as_prefix(cache_home() + "/orrery")) ||
      (!data_home().empty() && holds(as_prefix(data_home() + "/orrery"))))
    return {};
  return fail(Errc::Io, text("{}: cannot write: this is not one of Orrery's own folders", path));
}

template <class Change>
Result<void> change_own(std::string_view verb, const std::string& path, Change change) {
  if (const auto own = check_own(path); !own) return own;
  std::error_code error;
  change(error);
  if (!error) return {};
  return fail(Errc::Io, text("{}: cannot {}: {}", path, verb, error.message()));
}

}  // namespace

void note_owned(const std::string& folder) {
  if (folder.empty()) return;
  const std::scoped_lock lock(owned_folders().mutex);
  owned_folders().absolute.emplace(folder, as_prefix(folder));
}

void forget_owned(const std::string& folder) {
  OwnedFolders& all = owned_folders();
  const std::scoped_lock lock(all.mutex);
  if (const auto one = all.absolute.find(folder); one != all.absolute.end())
    all.absolute.erase(one);
}

OwnedFolder::OwnedFolder(std::string folder) : folder_(std::move(folder)) {
  note_owned(folder_);
}

OwnedFolder::~OwnedFolder() {
  forget_owned(folder_);
}

Result<void> write_own_file(const std::string& path, std::string_view bytes,
                            const FileWriteOptions& how) {
  return check_own(path).and_then([&] { return make_folder(folder_of(path) + "."); }).and_then([&] {
    return write_file(path, bytes, how);
  });
}

Result<void> make_own_folder(const std::string& path) {
  return check_own(path).and_then([&] { return make_folder(path); });
}

Result<void> remove_own(const std::string& path) {
  return change_own("remove", path,
                    [&](std::error_code& error) { std::filesystem::remove_all(path, error); });
}

Result<void> move_own(const std::string& from, const std::string& to) {
  if (const auto own = check_own(from); !own) return own;
  return change_own("write", to,
                    [&](std::error_code& error) { std::filesystem::rename(from, to, error); });
}

Result<void> truncate_own(const std::string& path, std::uint64_t size) {
  return change_own("truncate", path, [&](std::error_code& error) {
    std::filesystem::resize_file(path, size, error);
  });
}

Result<void> copy_to_own(const std::string& from, const std::string& to) {
  using Options = std::filesystem::copy_options;
  const Options how =
      folder_exists(from) ? Options::recursive | Options::copy_symlinks : Options::none;
  return change_own("write", to,
                    [&](std::error_code& error) { std::filesystem::copy(from, to, how, error); });
}

void remove_socket(const std::string& path) {
  std::error_code ignored;
  if (std::filesystem::is_socket(path, ignored)) std::filesystem::remove(path, ignored);
}

}  // namespace orrery::platform
