// Writes a zip archive of a few small files. They carry no dates, so that equal files give equal archives.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "base/result.h"

namespace orrery::course {

// Pairs of relative path and contents.
using NamedFiles = std::vector<std::pair<std::string, std::string>>;

std::string zip_of(const NamedFiles& files);
// Writes to a folder, or to an archive if `to` ends in .zip.
Result<void> write_files(const std::string& to, const NamedFiles& files);

}  // namespace orrery::course
