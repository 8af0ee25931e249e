// StoredBytes gives temporary contiguous access to a simulated file's bytes, without its trailing zeros. It reads in
// place when the blocks are adjacent in memory, as in a mapped host file, and copies them otherwise.
//   requires: the disk does not change meanwhile.
#pragma once

#include <string_view>

#include "base/blob.h"
#include "disk/disk.h"

namespace orrery::disk {

class StoredBytes {
 public:
  // A missing file gives no bytes.
  StoredBytes(const Disk& disk, std::string_view path);
  StoredBytes(const StoredBytes&) = delete;
  StoredBytes& operator=(const StoredBytes&) = delete;

  BytesView view() const { return view_; }

 private:
  Bytes copied_;
  BytesView view_;
};

}  // namespace orrery::disk
