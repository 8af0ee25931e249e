// Reads an etcd member's data directory from the host into a simulated disk. Sparse regions stay sparse, so a
// preallocated 64 MB WAL segment costs only what was written to it.
#pragma once

#include <cstdint>
#include <string>

#include "base/progress_callback.h"
#include "base/result.h"
#include "disk/disk.h"

namespace orrery::platform {

enum class DataDirStorage : std::uint8_t {
  InMemory,
  // Large files are copied and mapped on demand, or read into memory if there is no space for a copy. Use this for
  // directories that another process may write to.
  InCopies,
};

// Accepts a data directory, or part of one: a folder that contains wal/ or snap/, or a folder of .wal files. `log` is
// the WAL folder if etcd ran with --wal-dir. Fails for any other folder or an unreadable file, and with Budget if
// canceled.
Result<disk::Disk> read_dir(const std::string& folder, DataDirStorage kept,
                            const ProgressCallback& progress_callback = {},
                            const std::string& log = {});
// Reports whether the folder contains WAL files.
bool is_log_folder(const std::string& folder);

}  // namespace orrery::platform
