// Decodes one whole WAL segment, without the CRC of earlier ones.
#pragma once

#include "wal/record.h"

namespace orrery::wal {

inline Segment decode_wal(BytesView bytes) {
  return decode_segment({.stored = bytes, .file_size = bytes.size(), .chain = 0, .last = true});
}

}  // namespace orrery::wal
