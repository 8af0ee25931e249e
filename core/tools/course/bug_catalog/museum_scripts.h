// Finds the museum's scripts, which reproduce etcd's historical bugs.
#pragma once

#include <string>
#include <string_view>

#include "base/result.h"

namespace orrery::server {
struct BugRow;
}  // namespace orrery::server

namespace orrery::bug_catalog {

std::string museum_folder();

// Returns the path of a script that triggers the bug, or an empty string if there is none.
std::string script_for(const server::BugRow& row);

// Returns the path of the script that a word selects: a script's ID ("B11a"), or a bug in any spelling of
// compat/bug_lookup.h. An issue that needs no bug switch has its script in the folder `reports`. Errors: NotFound.
Result<std::string> find_museum_script(std::string_view word);

// Whether the word can only mean a bug: it is an issue's URL, or a number too large for a lab.
bool is_issue_reference(std::string_view word);

}  // namespace orrery::bug_catalog
