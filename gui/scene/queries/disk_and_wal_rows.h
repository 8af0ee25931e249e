// Reads the WAL records on a member's disk for the Disk panel. The files are parsed as a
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
  std::uint32_t first_chain = 0;  // the running CRC before its first record
  wal::Segment segment;
};

// Decodes only the records that differ from those of its previous call, because a long WAL takes longer than a frame.
class WalReader {
 public:
  // The result is valid until the next call.
  const std::vector<WalFile>& read(const disk::Disk& disk);

 private:
  std::vector<WalFile> files_;
};

std::vector<WalFile> read_segments(const disk::Disk& disk);

// Whether these bytes would survive a crash.
bool is_durable(const disk::File& file, std::uint64_t offset, BytesView bytes);
// Whether the file's directory entry has been synced.
bool name_is_durable(const disk::Disk& disk, const std::string& path);
// How these bytes changed since `before`: written, overwritten, or made durable (Changed).
ItemChange change_of_bytes(const disk::File* before, const disk::File& now, std::uint64_t offset,
                           BytesView bytes);

// The file in page-sized blocks, including unsynced writes.
Sequence<Blob> cached_blocks(const disk::File& file);

}  // namespace orrery::scene
