// Decodes WAL records and backend rows and encodes them again, so that the codecs can be round-trip tested on any file.
#pragma once

#include <optional>
#include <string_view>

#include "base/blob.h"
#include "datadir/entry_payload.h"
#include "mvcc/revision.h"
#include "proto/codec.h"
#include "proto/mvccpb.h"
#include "proto/raftpb.h"
#include "proto/walpb.h"

namespace orrery::datadir {

template <class T>
std::optional<Bytes> encoded(const Result<T>& decoded) {
  if (!decoded) return std::nullopt;
  return encode(*decoded);
}

// Users' requests to the v2 store are not decoded.
inline std::optional<Bytes> re_encode_request(BytesView payload) {
  const auto request = decode_payload(payload);
  if (!request) {
    if (request.error().code != Errc::InvalidArgument) return std::nullopt;
    return Bytes(payload);
  }
  return encode_payload(is_v2_request(payload) ? StorageVersion::V3_4 : StorageVersion::V3_6,
                        *request);
}

// Also decodes and encodes the entry's payload, so that every codec is exercised.
inline std::optional<Bytes> re_encode_entry(BytesView data) {
  auto entry = raftpb::decode<raftpb::Entry>(data);
  if (!entry) return std::nullopt;
  std::optional<Bytes> payload;
  if (entry->type == raftpb::EntryType::ConfChange) {
    payload = encoded(raftpb::decode<raftpb::ConfChange>(entry->data));
  } else if (entry->type == raftpb::EntryType::ConfChangeV2) {
    payload = encoded(raftpb::decode<raftpb::ConfChangeV2>(entry->data));
  } else if (entry->data.empty()) {
    payload = Bytes();
  } else {
    payload = re_encode_request(entry->data);
  }
  if (!payload) return std::nullopt;
  entry->data = Blob(*payload);
  return raftpb::encode(*entry);
}

// Returns the record's data, or nothing if it cannot be decoded.
inline std::optional<Bytes> re_encode(const walpb::Record& record) {
  using walpb::RecordType;
  switch (record.type) {
    case RecordType::Metadata: return encoded(walpb::decode<walpb::Metadata>(record.data));
    case RecordType::Entry: return re_encode_entry(record.data);
    case RecordType::State: return encoded(raftpb::decode<raftpb::HardState>(record.data));
    case RecordType::Crc: return Bytes();
    case RecordType::Snapshot: return encoded(walpb::decode<walpb::Snapshot>(record.data));
  }
  return std::nullopt;
}

// Returns the key followed by the value, or nothing if they cannot be decoded.
inline std::optional<Bytes> re_encode_row(std::string_view bucket, BytesView key, BytesView value) {
  if (bucket != "key") return Bytes(key) + Bytes(value);
  const auto row = mvcc::decode_bucket_key(key);
  const auto pair = mvccpb::decode<mvccpb::KeyValue>(value);
  if (!row || !pair) return std::nullopt;
  const mvcc::BucketKeyBytes again(row->revision, row->tombstone);
  return Bytes(again.view()) + mvccpb::encode(*pair);
}

}  // namespace orrery::datadir
