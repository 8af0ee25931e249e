// Extracts the regular files of an archive with libarchive. Links, devices, owners and modes are ignored, and NewFile
// keeps every path inside the destination.
#pragma once

#include <cstdint>
#include <string>

#include "base/progress_callback.h"
#include "base/result.h"
#include "platform/archive/sparse_file_writer.h"

namespace orrery::platform {

// Gzip, Xz, Zstd and Bzip2 hold a tar archive or a single file.
enum class ArchiveFormat : std::uint8_t { Zip, EmptyZip, Tar, Gzip, Xz, Zstd, Bzip2, Other };

// Whether libarchive can decompress it by itself. Otherwise it would start an external program.
bool can_extract(ArchiveFormat packing);

// Damaged files are listed in `folder.unread`. An error means that nothing is usable, and does not name the archive.
// requires: can_extract(packing)
Result<void> extract(const std::string& path, ArchiveFormat packing, NewFolder& folder,
                     const ProgressCallback& progress_callback);

}  // namespace orrery::platform
