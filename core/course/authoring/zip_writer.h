// Writes a ZIP archive of a few small files. Nothing is compressed, because labs are short text and equal files
// should give equal archives.
//   from: PKWARE's APPNOTE.TXT, 4.3 (local file header, central directory)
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
