// Extracts a zip or tar archive, or a file compressed with gzip, xz, zstd or bzip2, into a temporary directory, which
// owns the files. Nothing is written outside that directory, whatever paths the archive contains, and links are
// skipped.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/progress_callback.h"
#include "base/result.h"
#include "platform/archive/sparse_file_writer.h"
#include "platform/temp_directory.h"

namespace orrery::platform {

// Detects an archive by its first bytes, including kinds that cannot be extracted.
bool is_packed(const std::string& path);

struct Unpacked {
  std::shared_ptr<const TempDirectory> files = {};
  std::vector<Unread> unread = {};
  bool has_escaped_names = false;  // see ArchiveName
};

// Extracts what it can and names the damaged files. `remaining_bytes` is the byte budget, reduced by what is extracted.
// Errors do not include the path.
Result<Unpacked> unpack_what_can_be(const std::string& path, std::uint64_t& remaining_bytes,
                                    const ProgressCallback& progress_callback = {});

// Extracts everything. Fails for an unknown compression method, a damaged archive or lack of space, and with Budget
// if canceled.
Result<std::shared_ptr<const TempDirectory>> unpack(const std::string& path,
                                                    const ProgressCallback& progress_callback = {});

// Reads the file, or the single file inside it if it is an archive.
Result<std::string> read_unpacked(const std::string& path,
                                  std::uint64_t max_bytes = kMaxStoredBytes);

}  // namespace orrery::platform
