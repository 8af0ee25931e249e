// Decodes the records of the backend's buckets into trees for `dump-db`. Each etcd bucket has its own key and value
// format; malformed records and unknown buckets are shown as raw bytes.
//   from: etcd server/storage/schema
#pragma once

#include <string_view>

#include "base/blob.h"
#include "datadir/dumped_record_tree.h"

namespace orrery::datadir {

// Decodes a record into an object that is named after its bucket.
Tree describe_row(std::string_view bucket, BytesView key, BytesView value);

}  // namespace orrery::datadir
