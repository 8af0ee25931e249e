// Provides the web app's in-memory file system, which holds labs, scripts, runs and the files that commands write.
//   in: platform_stubs.cc
#pragma once

#include <map>
#include <string>

namespace orrery::browser {

std::map<std::string, std::string>& page_files();

}  // namespace orrery::browser
