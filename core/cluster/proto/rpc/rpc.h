// Defines the requests and responses of etcd's KV and Watch services as plain structs, with etcd's field names. An
// absent sub-message is an empty optional. codec.h serializes them.
//   from: etcd api/etcdserverpb/rpc.proto
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/blob.h"
#include "base/containers/tagged_union.h"
#include "base/field_reflection.h"
#include "proto/mvccpb.h"
#include "proto/rpc/auth_messages.h"
#include "proto/rpc/cluster_messages.h"
#include "proto/rpc/lease_messages.h"
#include "proto/rpc/maintenance_messages.h"
#include "proto/rpc/response_header.h"

namespace orrery::rpc {

using mvccpb::Event;
using mvccpb::KeyValue;

enum class SortOrder : std::uint8_t { None = 0, Ascend = 1, Descend = 2 };
enum class SortTarget : std::uint8_t { Key = 0, Version = 1, Create = 2, Mod = 3, Value = 4 };

// The interval of a range, delete or watch: range_end empty = the single key; "\0" = every key >= key.
struct RangeRequest {
  Blob key;
  Blob range_end;
  std::int64_t limit = 0;     // 0 = none
  std::int64_t revision = 0;  // <= 0 = current
  SortOrder sort_order = SortOrder::None;
  SortTarget sort_target = SortTarget::Key;
  bool serializable = false;
  bool keys_only = false;
  bool count_only = false;
  std::int64_t min_mod_revision = 0;  // this and the next three filters are off if 0
  std::int64_t max_mod_revision = 0;
  std::int64_t min_create_revision = 0;
  std::int64_t max_create_revision = 0;

  ORRERY_FIELDS(key, range_end, limit, revision, sort_order, sort_target, serializable, keys_only,
                count_only, min_mod_revision, max_mod_revision, min_create_revision,
                max_create_revision);
  friend bool operator==(const RangeRequest&, const RangeRequest&) = default;
};

struct RangeResponse {
  ResponseHeader header;
  std::vector<KeyValue> kvs;
  bool more = false;       // the limit cut the answer
  std::int64_t count = 0;  // all matches, whatever the limit and the revision filters

  ORRERY_FIELDS(header, kvs, more, count);
  friend bool operator==(const RangeResponse&, const RangeResponse&) = default;
};

struct PutRequest {
  Blob key;
  Blob value;
  LeaseId lease;
  bool prev_kv = false;
  bool ignore_value = false;
  bool ignore_lease = false;

  ORRERY_FIELDS(key, value, lease, prev_kv, ignore_value, ignore_lease);
  friend bool operator==(const PutRequest&, const PutRequest&) = default;
};

struct PutResponse {
  ResponseHeader header;
  std::optional<KeyValue> prev_kv;

  ORRERY_FIELDS(header, prev_kv);
  friend bool operator==(const PutResponse&, const PutResponse&) = default;
};

struct DeleteRangeRequest {
  Blob key;
  Blob range_end;
  bool prev_kv = false;

  ORRERY_FIELDS(key, range_end, prev_kv);
  friend bool operator==(const DeleteRangeRequest&, const DeleteRangeRequest&) = default;
};

struct DeleteRangeResponse {
  ResponseHeader header;
  std::int64_t deleted = 0;
  std::vector<KeyValue> prev_kvs;

  ORRERY_FIELDS(header, deleted, prev_kvs);
  friend bool operator==(const DeleteRangeResponse&, const DeleteRangeResponse&) = default;
};

enum class CompareResult : std::uint8_t { Equal = 0, Greater = 1, Less = 2, NotEqual = 3 };
enum class CompareTarget : std::uint8_t { Version = 0, Create = 1, Mod = 2, Value = 3, Lease = 4 };

struct Compare {
  CompareResult result = CompareResult::Equal;
  CompareTarget target = CompareTarget::Version;
  Blob key;
  // The version, create revision, mod revision or lease ID to compare with, depending on the target.
  std::int64_t number = 0;
  Blob value;      // target Value only
  Blob range_end;  // non-empty: every key of the interval must satisfy it

  ORRERY_FIELDS(result, target, key, number, value, range_end);
  friend bool operator==(const Compare&, const Compare&) = default;
};

struct RequestOp;

struct TxnRequest {
  std::vector<Compare> compare;  // all must hold; none = true
  std::vector<RequestOp> success;
  std::vector<RequestOp> failure;

  ORRERY_FIELDS(compare, success, failure);
  friend bool operator==(const TxnRequest&, const TxnRequest&) = default;
};

struct RequestOp {
  // It holds monostate if the protobuf oneof was not set.
  OneOf<std::monostate, RangeRequest, PutRequest, DeleteRangeRequest, TxnRequest> request;

  ORRERY_FIELDS(request);
  friend bool operator==(const RequestOp&, const RequestOp&) = default;
};

struct ResponseOp;

struct TxnResponse {
  ResponseHeader header;
  bool succeeded = false;
  std::vector<ResponseOp> responses;

  ORRERY_FIELDS(header, succeeded, responses);
  friend bool operator==(const TxnResponse&, const TxnResponse&) = default;
};

struct ResponseOp {
  OneOf<std::monostate, RangeResponse, PutResponse, DeleteRangeResponse, TxnResponse> response;

  ORRERY_FIELDS(response);
  friend bool operator==(const ResponseOp&, const ResponseOp&) = default;
};

struct CompactionRequest {
  std::int64_t revision = 0;
  bool physical = false;  // respond only after the records are deleted

  ORRERY_FIELDS(revision, physical);
  friend bool operator==(const CompactionRequest&, const CompactionRequest&) = default;
};

using CompactionResponse = HeaderOnly<struct CompactionTag>;

enum class WatchFilter : std::uint8_t { NoPut = 0, NoDelete = 1 };

struct WatchCreateRequest {
  Blob key;
  Blob range_end;
  std::int64_t start_revision = 0;  // 0 = from now on
  bool progress_notify = false;
  std::vector<WatchFilter> filters;
  bool prev_kv = false;
  std::int64_t watch_id = 0;  // 0 = the server chooses
  bool fragment = false;

  ORRERY_FIELDS(key, range_end, start_revision, progress_notify, filters, prev_kv, watch_id,
                fragment);
  friend bool operator==(const WatchCreateRequest&, const WatchCreateRequest&) = default;
};

struct WatchCancelRequest {
  std::int64_t watch_id = 0;

  ORRERY_FIELDS(watch_id);
  friend bool operator==(const WatchCancelRequest&, const WatchCancelRequest&) = default;
};

using WatchProgressRequest = NoFields<struct WatchProgressTag>;

using WatchRequest = OneOf<WatchCreateRequest, WatchCancelRequest, WatchProgressRequest>;

struct WatchResponse {
  ResponseHeader header;
  std::int64_t watch_id = 0;  // -1 for a refused creation or for requested progress
  bool created = false;
  bool canceled = false;
  std::int64_t compact_revision = 0;
  std::string cancel_reason;
  bool fragment = false;
  std::vector<Event> events;

  static constexpr std::array<std::uint8_t, 8> kNumbers{1, 2, 3, 4, 5, 6, 7, 11};
  ORRERY_FIELDS(header, watch_id, created, canceled, compact_revision, cancel_reason, fragment,
                events);
  friend bool operator==(const WatchResponse&, const WatchResponse&) = default;
};

// The requests and responses of unary calls: each message of the KV service, and one union for each other service.
using RequestKinds =
    Kinds<RangeRequest, PutRequest, DeleteRangeRequest, TxnRequest, CompactionRequest, LeaseRequest,
          AuthRequest, ClusterRequest, MaintenanceRequest>;
using ResponseKinds =
    Kinds<RangeResponse, PutResponse, DeleteRangeResponse, TxnResponse, CompactionResponse,
          LeaseResponse, AuthResponse, ClusterResponse, MaintenanceResponse>;
using Request = Choice<RequestKinds>;
using Response = Choice<ResponseKinds>;

// Returns the range end for a prefix: the first key after all keys with that prefix, or "\0" if there is none.
Bytes prefix_end(BytesView prefix);

// Returns the header of any kind of response, or null if etcd sends none.
const ResponseHeader* header_of(const Response& response);
ResponseHeader* edit_header(Response& response);

// The payload of a Raft entry: etcdserverpb.InternalRaftRequest.
struct InternalRequest {
  std::uint64_t id = 0;  // header.ID, unique in the cluster; finds the waiting handler
  std::string username;
  std::uint64_t auth_revision = 0;
  Request request;

  ORRERY_FIELDS(id, username, auth_revision, request);
  friend bool operator==(const InternalRequest&, const InternalRequest&) = default;
};

}  // namespace orrery::rpc

extern template class orrery::Choice<orrery::rpc::RequestKinds>;
extern template class orrery::Choice<orrery::rpc::ResponseKinds>;
