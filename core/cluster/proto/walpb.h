// Defines the WAL record messages and the envelope of a .snap file as plain structs. codec.h serializes them.
//   in: raftpb.cc
//   from: etcd server/storage/wal/walpb/record.proto, server/etcdserver/api/snap/snappb/snap.proto
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "base/blob.h"
#include "base/field_reflection.h"
#include "base/strong_types.h"
#include "proto/raftpb.h"

namespace orrery::walpb {

// The values are those in the file.
enum class RecordType : std::uint8_t { Metadata = 1, Entry = 2, State = 3, Crc = 4, Snapshot = 5 };

std::string_view to_text(RecordType type);

struct Record {
  RecordType type = RecordType::Metadata;
  // the running CRC including `data`; in a Crc record, that of earlier segments
  std::uint32_t crc = 0;
  Blob data;  // the encoded entry, state, ...; none in a Crc record

  ORRERY_FIELDS(type, crc, data);

  friend bool operator==(const Record&, const Record&) = default;
};

// Says that a .snap file for this position was complete before the record was written.
struct Snapshot {
  Index index;
  Term term;
  std::optional<raftpb::ConfState> conf_state;  // written since 3.5; not in the {0, 0} of a new log

  ORRERY_FIELDS(index, term, conf_state);

  friend bool operator==(const Snapshot&, const Snapshot&) = default;
};

// Identifies the member and cluster that own a WAL. It is the same in every segment.
struct Metadata {
  NodeId node_id;
  std::uint64_t cluster_id = 0;

  ORRERY_FIELDS(node_id, cluster_id);

  friend bool operator==(const Metadata&, const Metadata&) = default;
};

}  // namespace orrery::walpb

namespace orrery::snappb {

// A .snap file: a raftpb.Snapshot's bytes and their checksum.
struct Snapshot {
  std::uint32_t crc = 0;  // CRC-32C of `data`
  Blob data;

  ORRERY_FIELDS(crc, data);

  friend bool operator==(const Snapshot&, const Snapshot&) = default;
};

}  // namespace orrery::snappb
