// Finds the byte on a member's disk that the commands `flip` and `truncate` mean.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/blob.h"
#include "base/result.h"
#include "server/member.h"
#include "sim/fault_kinds.h"

namespace orrery::script {

// A key's newest record in the backend file, and the position of its value's last byte in that record.
struct StoredValue {
  Bytes record;
  std::size_t last_byte = 0;
};
// Errors: NotFound, if the file has no value for the key.
Result<StoredValue> stored_value_of(const server::Member& member, BytesView key);

// Flips the lowest bit of that byte, which leaves a valid record with a different value.
Result<sim::FlipBit> flip_in_value(const server::Member& member, BytesView key);
// `file` is a path, or wal, db or snap for the newest file of that kind. The default offset is the middle of its data.
Result<sim::FlipBit> flip_in_file(const server::Member& member, std::string_view file,
                                  std::optional<std::uint64_t> offset, std::uint32_t bit);

// Leaves `bytes` of the file, or with `from_end` removes that many from the end of its data.
Result<sim::TruncateFile> truncation_of(const server::Member& member, std::string_view file,
                                        std::uint64_t bytes, bool from_end);

}  // namespace orrery::script
