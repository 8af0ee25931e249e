// Defines V2Request, the v2 store request that etcd 3.4 and earlier propose alongside v3 requests (Request in
// raft_internal.proto).
//   note: etcd serializes every field, including those that a member's PUT does not need.
//   from: etcd 3.4 etcdserver/etcdserverpb/etcdserver.proto
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "base/field_reflection.h"

namespace orrery::rpc {

struct V2Request {
  std::uint64_t id = 0;
  std::string method = {};  // "PUT"
  std::string path = {};    // "/0/version"
  std::string val = {};
  bool dir = false;
  std::string prev_value = {};
  std::uint64_t prev_index = 0;
  std::optional<bool> prev_exist = {};
  std::int64_t expiration = 0;
  bool wait = false;
  std::uint64_t since = 0;
  bool recursive = false;
  bool sorted = false;
  bool quorum = false;
  std::int64_t time = 0;
  bool stream = false;
  std::optional<bool> refresh = {};

  ORRERY_FIELDS(id, method, path, val, dir, prev_value, prev_index, prev_exist, expiration, wait,
                since, recursive, sorted, quorum, time, stream, refresh);
  friend bool operator==(const V2Request&, const V2Request&) = default;
};

}  // namespace orrery::rpc
