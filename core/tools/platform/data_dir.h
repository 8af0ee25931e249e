// Copies etcd data directories between the host's file system and a simulated disk. Sparse regions stay sparse in
// both directions, so a preallocated 64 MB WAL segment costs only what was written to it. Paths on the simulated disk
// are etcd's: member/wal/*.wal, member/snap/*.snap and member/snap/db.
#pragma once

#include <cstdint>
#include <string>

#include "base/progress_callback.h"
#include "base/result.h"
#include "disk/disk.h"

namespace orrery::platform {

// Accepts a data directory, or part of one: a folder that contains wal/ or snap/, or a folder of .wal files. Fails
// for any other folder or an unreadable file, and with Budget if canceled.
Result<disk::Disk> read_data_dir(const std::string& folder,
                                 const ProgressCallback& progress_callback = {});

// Returns the disk space that a file or folder uses, not counting holes. units: bytes
std::uint64_t bytes_on_disk(const std::string& path);

// Writes every file as the member would read it, into a folder that must be new or empty.
Result<void> write_data_dir(const disk::Disk& disk, const std::string& folder);

// Whether the folder has exactly the files of this disk.
bool holds_disk(const std::string& folder, const disk::Disk& disk);

}  // namespace orrery::platform
