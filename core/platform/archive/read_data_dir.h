// ReadDir: a member's directory into a simulated disk.
//   used by: lab (open, load), data_dir.h (read_data_dir)    uses: lazy_file_copy.h, disk
//   ideas:   holes stay holes: a preallocated log of 64 MB costs what is written in it.
#pragma once

#include <cstdint>
#include <string>

#include "base/progress_callback.h"
#include "base/result.h"
#include "disk/disk.h"

namespace orrery::platform {

enum class Kept : std::uint8_t {
  InMemory,
  // Large files in a copy that the system reads when somebody looks; in memory where there's no room for one. For
  // directories that somebody else owns and may write to.
  InCopies,
};

// A data directory; a folder with wal/ or snap/ in it, or one of .wal files, is taken for that part of one. `log`: the
// folder in which the log lies, where etcd ran with --wal-dir.
// Errors: nothing of the kind, or a file that cannot be read; Budget: nobody waited for the end.
Result<disk::Disk> read_dir(const std::string& folder, Kept kept,
                            const ProgressCallback& progress_callback = {},
                            const std::string& log = {});
// Are there files of a log in it?
bool is_log_folder(const std::string& folder);

}  // namespace orrery::platform
