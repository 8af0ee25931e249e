// Data directories of the host: read into a simulated disk, written from one.
//   used by: cli, lab, gui (eject, load, dumps)    uses: disk, files.h
//   ideas:   holes stay holes: a preallocated log of 64 MB costs what is written in it, both ways. Paths inside the
//            disk are etcd's: member/wal/*.wal, member/snap/*.snap, member/snap/db.
#pragma once

#include <cstdint>
#include <string>

#include "base/progress_callback.h"
#include "base/result.h"
#include "disk/disk.h"

namespace orrery::platform {

// A data directory; a folder with wal/ or snap/ in it, or one of .wal files, is taken for that part of one.
// Errors: nothing of the kind, or a file that cannot be read; Budget: nobody waited for the end.
Result<disk::Disk> read_data_dir(const std::string& folder,
                                 const ProgressCallback& progress_callback = {});

// What a file, or all in a folder, takes on the disk; holes take nothing. units: bytes
std::uint64_t bytes_on_disk(const std::string& path);

// Every file as the member would see it, in a folder that must be new or empty.
Result<void> write_data_dir(const disk::Disk& disk, const std::string& folder);

// The same in the place of the member that is there: its files are the old ones or the new ones, never some of each.
Result<void> replace_data_dir(const disk::Disk& disk, const std::string& folder);

}  // namespace orrery::platform
