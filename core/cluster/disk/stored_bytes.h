// StoredBytes: a file's bytes in one piece, without the zeros at its end, for one reading.
//   used by: wal, datadir    uses: Disk, base's contiguous_blobs.h
//   ideas:   they are read where they lie when all blocks lie in a row, as those of a host's file do, and copied else.
//   requires: the disk stays as it is meanwhile
#pragma once

#include <string_view>

#include "base/blob.h"
#include "disk/disk.h"

namespace orrery::disk {

class StoredBytes {
 public:
  // Of a file that is missing: none.
  StoredBytes(const Disk& disk, std::string_view path);
  StoredBytes(const StoredBytes&) = delete;
  StoredBytes& operator=(const StoredBytes&) = delete;

  BytesView view() const { return view_; }

 private:
  Bytes copied_;
  BytesView view_;
};

}  // namespace orrery::disk
