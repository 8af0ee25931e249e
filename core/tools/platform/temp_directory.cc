#include "platform/temp_directory.h"

#include <cstdlib>
#include <filesystem>

#include "platform/own_files.h"
#include "platform/system_calls.h"
#include "platform/system_layer.h"

namespace orrery::platform {

namespace {

std::string default_directory() {
  std::error_code error;
  const auto place = std::filesystem::temp_directory_path(error);
  return error ? std::string("/tmp") : place.string();
}

}  // namespace

TempDirectory::TempDirectory() : TempDirectory(default_directory()) {}

TempDirectory::TempDirectory(const std::string& place) {
  std::string name = place + "/orrery-XXXXXX";
  if (::mkdtemp(name.data()) != nullptr) folder_ = name;
  note_owned(folder_);
}

TempDirectory::~TempDirectory() {
  forget_owned(folder_);
  std::error_code error;
  if (!folder_.empty()) std::filesystem::remove_all(folder_, error);
}

std::string build_folder() {
  if (std::string named = variable("ORRERY_BUILD"); !named.empty()) return named;
  std::error_code error;
  const std::filesystem::path program = own_executable();
  const auto build = program.parent_path().parent_path();
  const auto installed = build / "lib/orrery";
  return (std::filesystem::exists(installed, error) ? installed : build).string();
}

}  // namespace orrery::platform
