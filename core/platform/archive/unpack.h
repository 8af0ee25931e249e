// Unpack: what somebody has put into a tar, a zip or a gzip, as files again.
//   used by: lab/found, lab/marks, cli (snapshots)    uses: zlib, temp_directory.h, sparse_file_writer.h
//   ideas:   the files stand in a folder of their own, where large ones are copied to anyway, and go with it. Nothing
//            is written outside of it, whatever the archive calls its files; links are left out.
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

// All of it. Errors: packed with what is unknown here, damaged, or there's no room for it; Budget: nobody waited.
Result<std::shared_ptr<const TempDirectory>> unpack(const std::string& path,
                                                    const ProgressCallback& progress_callback = {});

// Of a packed file the one file in it, otherwise the file itself.
Result<std::string> read_unpacked(const std::string& path, std::uint64_t most = kMostStored);

}  // namespace orrery::platform
