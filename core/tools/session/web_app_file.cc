#include "session/web_app_file.h"

#include "platform/files.h"
#include "platform/user_directories.h"

namespace orrery::course {

std::string read_web_app() {
  for (const char* place : {"/site/orrery.html", "/build/site/orrery.html"}) {
    const auto found = platform::read_file(platform::share_folder() + place);
    if (found) return *found;
  }
  return {};
}

}  // namespace orrery::course
