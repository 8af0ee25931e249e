// Turns a lab's starter files into a Git repository's contents, with a GitHub Actions workflow that builds Orrery and
// grades each push.
#pragma once

#include <string>

#include "base/result.h"
#include "course/authoring/zip_writer.h"
#include "course/lab_catalog.h"

namespace orrery::course {

// Returns the files to add. `source` is the public repository of Orrery, as OWNER/NAME or OWNER/NAME@REF.
// `has_program` means that the starter is a Raft node, not a copy of the lab. Errors: a malformed source or lab name.
Result<NamedFiles> github_files(const Lab& lab, const std::string& source, bool has_program);

}  // namespace orrery::course
