// Defines adapters for the few messages whose protobuf layout differs from the structs that the cluster uses. Every
// codec in this folder must include it, or it would write different bytes.
//   in: no source file, since writes_zeros() only needs to be declared
//   from: etcd raft/raftpb/raft.proto, api/etcdserverpb/rpc.proto; 3.4 etcdserver/etcdserverpb/etcdserver.proto
#pragma once

#include <array>

#include "base/overloaded.h"
#include "proto/codecs/field_codec.h"
#include "proto/raftpb.h"
#include "proto/rpc/rpc.h"
#include "proto/v2_request.h"
#include "proto/walpb.h"

// etcd's packages in proto2.
namespace orrery::raftpb {
void writes_zeros(const void*);

// Part of a Snapshot.
struct SnapshotMetadata {
  ConfState conf_state;
  Index index;
  Term term;

  ORRERY_FIELDS(conf_state, index, term);
};
}  // namespace orrery::raftpb
namespace orrery::walpb {
void writes_zeros(const void*);
}
namespace orrery::snappb {
void writes_zeros(const void*);
}
namespace orrery::rpc {
void writes_zeros(const V2Request*);
}

namespace orrery::wire {

template <>
struct WireAdapter<raftpb::Snapshot> {
  Blob data;
  raftpb::SnapshotMetadata metadata;

  explicit WireAdapter(const raftpb::Snapshot& from)
      : data(from.data), metadata{from.conf_state, from.index, from.term} {}

  raftpb::Snapshot value(FirstFault&) const {
    return {data, metadata.conf_state, metadata.index, metadata.term};
  }

  // Only a MsgSnap encodes its snapshot field.
  static bool is_left_out(const raftpb::Snapshot& snapshot) {
    return snapshot == raftpb::Snapshot{};
  }

  ORRERY_FIELDS(data, metadata);
};

// No record type is 0, so a missing type is detected.
template <>
struct WireAdapter<walpb::Record> {
  std::int64_t type = 0;
  std::uint32_t crc = 0;
  Blob data;

  WireAdapter() = default;
  explicit WireAdapter(const walpb::Record& from)
      : type(static_cast<std::int64_t>(from.type)), crc(from.crc), data(from.data) {}

  walpb::Record value(FirstFault& faults) const {
    const bool known = type >= 1 && type <= static_cast<std::int64_t>(walpb::RecordType::Snapshot);
    if (!known) faults.add(Errc::Corrupt, text("record type {} is unknown", type));
    return {known ? static_cast<walpb::RecordType>(type) : walpb::RecordType::Metadata, crc, data};
  }

  ORRERY_FIELDS(type, crc, data);
};

// A comparison's target is a oneof: exactly one of its fields is encoded, even if it is zero.
template <>
struct WireAdapter<rpc::Compare> {
  using Version = Strong<struct VersionTag, std::int64_t>;
  using Create = Strong<struct CreateTag, std::int64_t>;
  using Mod = Strong<struct ModTag, std::int64_t>;

  rpc::CompareResult result;
  rpc::CompareTarget target;
  Blob key;
  OneOf<std::monostate, Version, Create, Mod, Blob, LeaseId> against;
  Blob range_end;

  explicit WireAdapter(const rpc::Compare& from)
      : result(from.result), target(from.target), key(from.key), range_end(from.range_end) {
    switch (target) {
      case rpc::CompareTarget::Version: against = Version(from.number); break;
      case rpc::CompareTarget::Create: against = Create(from.number); break;
      case rpc::CompareTarget::Mod: against = Mod(from.number); break;
      case rpc::CompareTarget::Value: against = from.value; break;
      case rpc::CompareTarget::Lease: against = LeaseId(from.number); break;
    }
  }

  rpc::Compare value(FirstFault&) const {
    rpc::Compare out{result, target, key, 0, {}, range_end};
    // the value is for another target
    if (against.index() != static_cast<std::size_t>(target) + 1) return out;
    visit(Overloaded{[](std::monostate) {}, [&](const Blob& bytes) { out.value = bytes; },
                     [&](const auto& number) { out.number = number.value(); }},
          against);
    return out;
  }

  static constexpr std::array<std::uint8_t, 5> kNumbers{1, 2, 3, 4, 64};
  ORRERY_FIELDS(result, target, key, against, range_end);
};

template <>
struct WireAdapter<rpc::WatchRequest> {
  OneOf<std::monostate, rpc::WatchCreateRequest, rpc::WatchCancelRequest, rpc::WatchProgressRequest>
      request;

  WireAdapter() = default;
  explicit WireAdapter(const rpc::WatchRequest& from) {
    visit([this](const auto& held) { request = held; }, from);
  }

  rpc::WatchRequest value(FirstFault& faults) const {
    rpc::WatchRequest out;
    visit(Overloaded{[&](std::monostate) { faults.add(Errc::Corrupt, "it asks for nothing"); },
                     [&](const auto& held) { out = held; }},
          request);
    return out;
  }

  ORRERY_FIELDS(request);
};

// InternalRaftRequest has its own field numbers, which are in payload_codec.cc.
template <>
std::size_t Codec<rpc::InternalRequest>::size(const rpc::InternalRequest& request);
template <>
void Codec<rpc::InternalRequest>::append(Bytes& out, const rpc::InternalRequest& request);
template <>
Result<rpc::InternalRequest> Codec<rpc::InternalRequest>::decode(BytesView bytes);

}  // namespace orrery::wire
