#include "course/bug_catalog/museum_scripts.h"

#include <algorithm>
#include <vector>

#include "base/strings/ascii.h"
#include "base/text.h"
#include "compat/bug_lookup.h"
#include "course/bug_catalog/descriptions.h"
#include "platform/files.h"
#include "platform/user_directories.h"

namespace orrery::bug_catalog {
namespace {

// The file names of the scripts that trigger a bug, in order.
std::vector<std::string> triggering_scripts_in(const std::string& folder) {
  std::vector<std::string> names = platform::names_in(folder);
  std::erase_if(names, [](const std::string& name) {
    return !name.ends_with(".crank") || name.ends_with("-fixed.crank");
  });
  return names;
}

// Finds "ID-....crank". Returns an empty string if there is none.
std::string script_with_id(const std::string& folder, std::string_view id) {
  for (const std::string& name : triggering_scripts_in(folder)) {
    const std::string_view own = std::string_view(name).substr(0, name.find('-'));
    if (std::ranges::equal(own, id, {}, lower_case, lower_case)) {
      return text("{}/{}", folder, name);
    }
  }
  return {};
}

}  // namespace

std::string museum_folder() {
  // The web app has no share folder, and keeps its files under relative paths.
  const std::string share = platform::share_folder();
  return share.empty() ? "labs/museum" : share + "/labs/museum";
}

std::string script_for(const server::BugRow& row) {
  const std::string file = text("{}/{}.crank", museum_folder(), description_of(row.bug).script);
  return platform::file_exists(file) ? file : "";
}

Result<std::string> find_museum_script(std::string_view word) {
  const std::string folder = museum_folder();
  const auto number = server::issue_number_in(word);
  const auto rows = server::find_bugs(word);
  std::string found = rows ? script_for(*rows->front()) : "";
  if (found.empty()) {
    found = number ? script_with_id(folder + "/reports", std::to_string(*number))
                   : script_with_id(folder, word);
  }
  if (!found.empty()) return found;
  if (!rows) return fail(rows.error());
  return fail(Errc::NotFound, text("{} has no script for the bug {}", folder, rows->front()->name));
}

bool is_issue_reference(std::string_view word) {
  constexpr std::uint64_t kBeyondLabs = 1000;
  return server::issue_number_in(word).value_or(0) >= kBeyondLabs;
}

}  // namespace orrery::bug_catalog
