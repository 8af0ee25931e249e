// Defines the method paths of the gRPC services outside etcdserverpb (Lock, Election, Health and reflection) and the
// messages of the first three. These messages have only a few fields, so they are encoded and decoded by hand.
//   from: etcd server/etcdserver/api/v3lock/v3lockpb, v3election/v3electionpb; grpc.health.v1
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "base/blob.h"
#include "base/result.h"
#include "proto/rpc/rpc.h"

namespace orrery::net {

// What a caller of Lock or Election may say: each method uses some of the fields.
//   Lock      name lease        Campaign  name lease value     Leader, Observe  name
//   Unlock    name (the key)    Proclaim  leader value         Resign           leader
struct ExtraRequest {
  struct LeaderKey {
    Blob name;
    Blob key;
    std::int64_t revision = 0;
    LeaseId lease;
  };
  Blob name;
  Blob value;
  LeaseId lease;
  std::optional<LeaderKey> leader;
};

enum class ExtraMethod : std::uint8_t {
  Lock,
  Unlock,
  Campaign,
  Proclaim,
  Leader,
  Observe,
  Resign,
  HealthCheck,
  HealthWatch,
  Reflect  // v1 or v1alpha; handled by reflection.h
};

// Returns nothing if the path names no method of these services.
std::optional<ExtraMethod> find_extra_method(std::string_view path);
// Reports whether a name such as "v3lockpb.Lock" is one of these services.
bool is_extra_service(std::string_view service);
// Errors: Corrupt.
Result<ExtraRequest> decode_extra_request(ExtraMethod method, BytesView bytes);

// These encode a response with a header and, in order: nothing else, a key, a key-value pair, or a leader key.
Bytes encode_header_only(const rpc::ResponseHeader& header);
Bytes encode_lock_response(const rpc::ResponseHeader& header, const Blob& key);
Bytes encode_leader_response(const rpc::ResponseHeader& header, const rpc::KeyValue& kv);
Bytes encode_campaign_response(const rpc::ResponseHeader& header,
                               const ExtraRequest::LeaderKey& leader);

enum class ServingStatus : std::uint8_t {
  Unknown = 0,
  Serving = 1,
  NotServing = 2,
  ServiceUnknown = 3
};
Bytes encode_health(ServingStatus status);

}  // namespace orrery::net
