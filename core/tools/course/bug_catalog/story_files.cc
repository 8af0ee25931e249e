#include "course/bug_catalog/story_files.h"

#include "base/text.h"
#include "platform/files.h"
#include "platform/user_directories.h"

namespace orrery::bug_catalog {
namespace {

// The web app has no share folder, and keeps its files under relative paths.
std::string manual_folder() {
  const std::string share = platform::share_folder();
  return share.empty() ? "docs" : share + "/docs";
}

}  // namespace

std::string story_path(const CatalogEntry& entry) {
  const std::string path = text("{}/figures/bugs/{}.figure", manual_folder(), entry.name);
  return entry.row != nullptr && platform::file_exists(path) ? path : "";
}

std::string background_of(const CatalogEntry& entry) {
  const std::string page =
      platform::read_file(text("{}/bugs/{}.md", manual_folder(), entry.name)).value_or("");
  const std::size_t heading = page.find(kBackgroundHeading);
  if (heading == std::string::npos) return {};
  const std::size_t begin = heading + kBackgroundHeading.size();
  return page.substr(begin, page.find("\n## ", begin) - begin);
}

}  // namespace orrery::bug_catalog
