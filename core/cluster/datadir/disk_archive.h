// Archive: a whole disk that an action carries, and the one string that a saved run has of it.
//   used by: sim (Install), host    uses: disk
//   ideas:   an archive shares the disk's blocks; they are copied only where a run is written down.
//   bytes:   for each file by path: u32 length, path, u64 size, u32 blocks, and for each block that is not all zero:
//            u32 its number, u16 its length without trailing zeros, its bytes; little endian
#pragma once

#include <cstdint>

#include "base/blob.h"
#include "base/containers/copy_on_write.h"
#include "base/field_reflection.h"
#include "base/result.h"
#include "disk/disk.h"

namespace orrery::datadir {

Bytes pack(const disk::Disk& disk);
// Every file as if it had always been there. Errors: the offset at which the archive ends too early.
Result<disk::Disk> unpack(BytesView archive);

class Archive {
 public:
  Archive() = default;
  explicit Archive(const disk::Disk& disk);
  // Errors: those of unpack.
  static Result<Archive> of(BytesView packed);

  // Every file as if it had always been there.
  const disk::Disk& disk() const { return *disk_; }
  Bytes packed() const { return pack(*disk_); }
  // Of packed().
  std::uint64_t size() const;

  ORRERY_FIELDS(disk_);
  friend bool operator==(const Archive&, const Archive&) = default;

 private:
  Shared<disk::Disk> disk_;
};

// As text without blanks (base64), and back. Errors: a character that is none of base64's.
Result<Bytes> unbase64(std::string_view words);

}  // namespace orrery::datadir
