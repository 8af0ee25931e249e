// Extracts a tar, zip or gzip archive into a temporary directory, which owns the files. Nothing is written outside
// that directory, whatever paths the archive contains, and links are skipped.
//   from: RFC 1952; POSIX pax (ustar); APPNOTE.TXT of PKWARE, 4.3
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

// By its first bytes: also of a kind that can't be unpacked here.
bool is_packed(const std::string& path);

struct Unpacked {
  std::shared_ptr<const TempDirectory> files = {};
  std::vector<Unread> unread = {};
};

// What is damaged in it is named, and the rest is there. `room`: so many bytes may come, and then, still may.
// Errors are without the path.
Result<Unpacked> unpack_what_can_be(const std::string& path, std::uint64_t& room,
                                    const ProgressCallback& progress_callback = {});

// Extracts everything. Fails for an unknown compression method, a damaged archive or lack of space, and with Budget
// if canceled.
Result<std::shared_ptr<const TempDirectory>> unpack(const std::string& path,
                                                    const ProgressCallback& progress_callback = {});

// Of a packed file the one file in it, otherwise the file itself.
Result<std::string> read_unpacked(const std::string& path, std::uint64_t most = kMostStored);

}  // namespace orrery::platform
