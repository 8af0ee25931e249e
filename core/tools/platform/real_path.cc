#include "platform/real_path.h"

#include <filesystem>

namespace orrery::platform {

std::string real_path(const std::string& path) {
  std::error_code error;
  return std::filesystem::canonical(path, error).string();
}

}  // namespace orrery::platform
