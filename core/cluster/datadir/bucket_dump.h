// Decodes the records of the backend's buckets into trees for `dump-db`. Each etcd bucket has its own key and value
// format; malformed records and unknown buckets are shown as raw bytes.
//   from: etcd server/storage/schema
#pragma once

#include <optional>
#include <string_view>

#include "base/blob.h"
#include "datadir/dumped_record_tree.h"

namespace orrery::datadir {

// Decodes a record into an object that is named after its bucket.
Tree describe_row(std::string_view bucket, BytesView key, BytesView value);

// Decodes a record and encodes it again, for round-trip tests. Returns the key followed by the value, or nothing if
// they cannot be decoded.
std::optional<Bytes> re_encode_row(std::string_view bucket, BytesView key, BytesView value);

}  // namespace orrery::datadir
