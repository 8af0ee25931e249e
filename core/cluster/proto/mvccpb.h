// Defines etcd's mvccpb messages as plain structs: a key-value pair at one revision, and a watch event.
//   from: etcd api/mvccpb/kv.proto
#pragma once

#include <cstdint>
#include <optional>

#include "base/blob.h"
#include "base/field_reflection.h"
#include "base/strong_types.h"

namespace orrery::mvccpb {

// `Text` is Blob for a message that owns its bytes, or BytesView for one that points into its encoding.
template <class Text>
struct BasicKeyValue {
  Text key;
  std::int64_t create_revision = 0;  // main revision of the put that created this generation
  std::int64_t mod_revision = 0;     // main revision of the last change; a tombstone's too
  std::int64_t version = 0;          // puts since creation; 0 in a tombstone
  Text value;
  LeaseId lease{};  // 0 = none

  ORRERY_FIELDS(key, create_revision, mod_revision, version, value, lease);
  friend bool operator==(const BasicKeyValue&, const BasicKeyValue&) = default;
};

using KeyValue = BasicKeyValue<Blob>;
using KeyValueView = BasicKeyValue<BytesView>;

enum class EventType : std::uint8_t { Put = 0, Delete = 1 };

struct Event {
  EventType type = EventType::Put;
  KeyValue kv;  // of a deletion: only key and mod_revision
  std::optional<KeyValue> prev_kv;

  ORRERY_FIELDS(type, kv, prev_kv);
  friend bool operator==(const Event&, const Event&) = default;
};

}  // namespace orrery::mvccpb
