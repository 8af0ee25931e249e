#include "platform/user_directories.h"

#include <filesystem>

#include "platform/system_calls.h"
#include "platform/system_layer.h"
#include "source_dir.h"

namespace orrery::platform {

std::string data_home() {
  const std::string data = variable("XDG_DATA_HOME");
  const std::string home = variable("HOME");
  return data.empty() && !home.empty() ? home + "/.local/share" : data;
}

std::string cache_home() {
  const std::string cache = variable("XDG_CACHE_HOME");
  return cache.empty() ? variable("HOME") + "/.cache" : cache;
}

std::string keys_folder() {
  return variable("ORRERY_KEYS");
}

std::string share_folder() {
  std::error_code error;
  const std::filesystem::path program = own_executable();
  const auto installed = program.parent_path().parent_path() / "share/orrery";
  return std::filesystem::exists(installed / "labs", error) ? installed.string()
                                                            : std::string(ORRERY_SOURCE_DIR);
}

}  // namespace orrery::platform
