// Reads whole files on the host, and has the raw write on which output_file.h and own_files.h are built.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/result.h"

namespace orrery::platform {

struct FileWriteOptions {
  // The file holds user data, so only its owner may read it, whatever the mode of the file that it replaces.
  bool is_private = false;
  // Sync the file, so that it survives a power failure and not only a crash of the program.
  bool is_synced = true;
};

// The size limit for files that are read whole, such as runs, records and histories.
// units: bytes
inline constexpr std::uint64_t kMaxReadBytes = 200'000'000;
// The size limit for a database or snapshot, which is above what etcd supports.
inline constexpr std::uint64_t kMaxStoredBytes = 20'000'000'000;

// Errors name the path, and either the system's reason or the limit that was exceeded.
Result<std::string> read_file(const std::string& path, std::uint64_t max_bytes = kMaxReadBytes);
// Only this library and the tests may write to a bare path.
#ifdef ORRERY_RAW_WRITES
// Writes to a temporary file that is synced and then renamed, so readers see either the old or the new content, and a
// full disk destroys nothing. A symbolic link is followed, and a device or pipe is written in place.
Result<void> write_file(const std::string& path, std::string_view bytes,
                        const FileWriteOptions& how = {});
#endif
bool file_exists(const std::string& path);
bool folder_exists(const std::string& path);
// The names of the files and folders in a folder, sorted; none when it cannot be read.
std::vector<std::string> names_in(const std::string& folder);
// "dir/" for "dir/name", "" for "name".
std::string folder_of(const std::string& path);

}  // namespace orrery::platform
