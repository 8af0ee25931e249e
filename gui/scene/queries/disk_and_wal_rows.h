// Lists the files, WAL records and snapshots on a member's disk for the Disk & WAL panel. The files are parsed as a
// restart would parse them. Durability is determined by comparing each file's current and synced bytes, independently
// of the log.
#pragma once

#include <string>
#include <vector>

#include "base/containers/sequence.h"
#include "disk/disk.h"
#include "gui/scene/base/picture.h"
#include "wal/record.h"

namespace orrery::scene {

// A WAL segment, decoded in sequence with the earlier ones.
struct WalFile {
  std::string path;
  Bytes stored;  // the cached bytes up to the zeros at the end
  std::uint64_t size = 0;
  wal::Segment segment;
};

struct DiskRow {
  enum class Kind : std::uint8_t {
    File,
    Pending,   // of an unsynced file: the pieces that a crash may lose
    Record,    // of the segment: records[record]
    Ending,    // how the segment ends
    Snapshot,  // what a .snap file says
    Database,  // what the store's meta pages say
    Returns,   // a deleted file that a crash may bring back
    Gone,      // a file that was there before
  };
  Kind kind = Kind::File;
  std::string path;
  std::size_t segment = 0;
  std::size_t record = 0;
};

struct DiskRows {
  std::vector<WalFile> segments;
  std::vector<DiskRow> rows;
};

DiskRows read_disk(const disk::Disk& now, const disk::Disk& before);
std::vector<WalFile> read_segments(const disk::Disk& disk);

// Whether these bytes would survive a crash.
bool is_durable(const disk::File& file, std::uint64_t offset, BytesView bytes);
// Whether the file's directory entry has been synced.
bool name_is_durable(const disk::Disk& disk, const std::string& path);
// How these bytes changed since `before`: written, overwritten, or made durable (Changed).
Change change_of_bytes(const disk::File* before, const disk::File& now, std::uint64_t offset,
                       BytesView bytes);

// The file in page-sized blocks, including unsynced writes.
Sequence<Blob> cached_blocks(const disk::File& file);

}  // namespace orrery::scene
