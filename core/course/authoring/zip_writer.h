// Zip: a few small files in one, as everybody can open it.
//   used by: starter_package.cc, cli (lab hand-out, grade --feedback)    uses: host
//   ideas:   nothing is compressed: labs are text, and equal files give equal archives.
//   from: APPNOTE.TXT of PKWARE, 4.3 (local file header, central directory)
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "base/result.h"

namespace orrery::lab {

// Name (with folders before it) and bytes.
using NamedFiles = std::vector<std::pair<std::string, std::string>>;

std::string zip_of(const NamedFiles& files);
// Into a folder; or into an archive, where `to` ends with .zip.
Result<void> write_files(const std::string& to, const NamedFiles& files);

}  // namespace orrery::lab
