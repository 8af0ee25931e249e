// Defines the requests and responses of etcd's Maintenance service. fields() uses etcd's JSON names, in field-number
// order from 1.
//   from: etcd api/etcdserverpb/rpc.proto (service Maintenance)
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/blob.h"
#include "base/containers/tagged_union.h"
#include "base/field_reflection.h"
#include "base/strong_types.h"
#include "proto/rpc/response_header.h"

namespace orrery::rpc {

enum class AlarmType : std::uint8_t { None = 0, NoSpace = 1, Corrupt = 2 };

enum class AlarmAction : std::uint8_t { Get = 0, Activate = 1, Deactivate = 2 };

enum class DowngradeAction : std::uint8_t { Validate = 0, Enable = 1, Cancel = 2 };

// One active alarm. Its encoding is also the key of its record in the bucket `alarm`.
struct AlarmMember {
  NodeId member_id;
  AlarmType alarm = AlarmType::None;

  template <class F>
  void fields(F&& f) const {
    f("memberID", member_id), f("alarm", alarm);
  }
  friend bool operator==(const AlarmMember&, const AlarmMember&) = default;
};

struct AlarmRequest {
  AlarmAction action = AlarmAction::Get;
  NodeId member_id;
  AlarmType alarm = AlarmType::None;

  template <class F>
  void fields(F&& f) const {
    f("action", action), f("memberID", member_id), f("alarm", alarm);
  }
  friend bool operator==(const AlarmRequest&, const AlarmRequest&) = default;
};

struct AlarmResponse {
  std::optional<ResponseHeader> header;  // absent in 3.4
  std::vector<AlarmMember> alarms;

  ORRERY_FIELDS(header, alarms);
  friend bool operator==(const AlarmResponse&, const AlarmResponse&) = default;
};

using StatusRequest = NoFields<struct StatusTag>;

struct DowngradeInfo {
  bool enabled = false;
  std::string target_version;

  template <class F>
  void fields(F&& f) const {
    f("enabled", enabled), f("targetVersion", target_version);
  }
  friend bool operator==(const DowngradeInfo&, const DowngradeInfo&) = default;
};

struct StatusResponse {
  ResponseHeader header;
  std::string version;
  std::int64_t db_size = 0;
  NodeId leader;
  std::uint64_t raft_index = 0;
  std::uint64_t raft_term = 0;
  std::uint64_t raft_applied_index = 0;
  std::vector<std::string> errors;
  std::int64_t db_size_in_use = 0;
  bool is_learner = false;
  std::string storage_version;  // this and the next two fields exist from 3.6 on
  std::int64_t db_size_quota = 0;
  std::optional<DowngradeInfo> downgrade_info;

  template <class F>
  void fields(F&& f) const {
    f("header", header), f("version", version), f("dbSize", db_size), f("leader", leader),
        f("raftIndex", raft_index), f("raftTerm", raft_term),
        f("raftAppliedIndex", raft_applied_index), f("errors", errors),
        f("dbSizeInUse", db_size_in_use), f("isLearner", is_learner),
        f("storageVersion", storage_version), f("dbSizeQuota", db_size_quota),
        f("downgradeInfo", downgrade_info);
  }
  friend bool operator==(const StatusResponse&, const StatusResponse&) = default;
};

using DefragmentRequest = NoFields<struct DefragmentTag>;

template <class Tag>
struct HeaderIfAny {
  std::optional<ResponseHeader> header;

  ORRERY_FIELDS(header);
  friend bool operator==(const HeaderIfAny&, const HeaderIfAny&) = default;
};

using DefragmentResponse = HeaderIfAny<struct DefragmentTag>;
using MoveLeaderResponse = HeaderIfAny<struct MoveLeaderTag>;

using HashRequest = NoFields<struct HashTag>;

struct HashResponse {
  ResponseHeader header;
  std::uint32_t hash = 0;

  ORRERY_FIELDS(header, hash);
  friend bool operator==(const HashResponse&, const HashResponse&) = default;
};

struct HashKVRequest {
  std::int64_t revision = 0;  // 0 = now

  ORRERY_FIELDS(revision);
  friend bool operator==(const HashKVRequest&, const HashKVRequest&) = default;
};

struct HashKVResponse {
  ResponseHeader header;
  std::uint32_t hash = 0;
  std::int64_t compact_revision = 0;
  std::int64_t hash_revision = 0;  // from 3.6

  ORRERY_FIELDS(header, hash, compact_revision, hash_revision);
  friend bool operator==(const HashKVResponse&, const HashKVResponse&) = default;
};

using SnapshotRequest = NoFields<struct SnapshotTag>;

struct SnapshotResponse {
  std::optional<ResponseHeader> header;
  std::uint64_t remaining_bytes = 0;
  Blob blob;
  std::string version;

  ORRERY_FIELDS(header, remaining_bytes, blob, version);
  friend bool operator==(const SnapshotResponse&, const SnapshotResponse&) = default;
};

struct MoveLeaderRequest {
  NodeId target_id;

  template <class F>
  void fields(F&& f) const {
    f("targetID", target_id);
  }
  friend bool operator==(const MoveLeaderRequest&, const MoveLeaderRequest&) = default;
};

struct DowngradeRequest {
  DowngradeAction action = DowngradeAction::Validate;
  std::string version;

  ORRERY_FIELDS(action, version);
  friend bool operator==(const DowngradeRequest&, const DowngradeRequest&) = default;
};

struct DowngradeResponse {
  ResponseHeader header;
  std::string version;

  ORRERY_FIELDS(header, version);
  friend bool operator==(const DowngradeResponse&, const DowngradeResponse&) = default;
};

using MaintenanceRequest =
    OneOf<AlarmRequest, StatusRequest, DefragmentRequest, HashRequest, HashKVRequest,
          SnapshotRequest, MoveLeaderRequest, DowngradeRequest>;
using MaintenanceResponse =
    OneOf<AlarmResponse, StatusResponse, DefragmentResponse, HashResponse, HashKVResponse,
          SnapshotResponse, MoveLeaderResponse, DowngradeResponse>;

}  // namespace orrery::rpc
