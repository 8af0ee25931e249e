// PageFiles: the texts that a page has instead of a disk, by path: labs, scripts, runs, and what commands write.
//   used by: platform_stubs.cc, requests.cc    uses: nothing
#pragma once

#include <map>
#include <string>

namespace orrery::browser {

std::map<std::string, std::string>& page_files();

}  // namespace orrery::browser
