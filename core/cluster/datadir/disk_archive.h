// Archive carries a whole disk image inside an action and serializes it as one string for saved runs. It shares the
// disk's blocks, which are copied only when the run is saved.
// The format is little-endian. For each file, in path order: u32 path length, path, u64 size, u32 block count. Then
// for each nonzero block: u32 block number, u16 length without trailing zeros, and the bytes.
#pragma once

#include <cstdint>

#include "base/blob.h"
#include "base/containers/copy_on_write.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "disk/disk.h"

namespace orrery::datadir {

Bytes pack(const disk::Disk& disk);
// Returns a disk on which every file is durable. Fails with the offset at which the archive is truncated.
Result<disk::Disk> unpack(BytesView archive);

class Archive {
 public:
  Archive() = default;
  explicit Archive(const disk::Disk& disk);
  // Errors: those of unpack.
  static Result<Archive> of(BytesView packed);

  // Returns the archived files as a disk on which they are all durable.
  const disk::Disk& disk() const { return *disk_; }
  Bytes packed() const { return pack(*disk_); }
  // Returns the size of packed().
  std::uint64_t size() const;

  ORRERY_FIELDS(disk_);
  friend bool operator==(const Archive&, const Archive&) = default;

 private:
  CopyOnWrite<disk::Disk> disk_;
};

// Decodes base64 text. Fails on any other character.
Result<Bytes> unbase64(std::string_view input);

}  // namespace orrery::datadir
