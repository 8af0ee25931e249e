// Defines the requests and responses of etcd's Lease service, the stored lease record, and the lease requests that
// appear only in the log. fields() uses etcd's JSON names, in field-number order from 1.
//   from: etcd api/etcdserverpb/rpc.proto (service Lease), server/lease/leasepb/lease.proto
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/blob.h"
#include "base/containers/tagged_union.h"
#include "base/field_reflection.h"
#include "base/strong_types.h"
#include "proto/rpc/response_header.h"

namespace orrery::rpc {

struct LeaseGrantRequest {
  std::int64_t ttl = 0;  // units: seconds
  LeaseId id;            // 0 = the server chooses

  template <class F>
  void fields(F&& f) const {
    f("TTL", ttl), f("ID", id);
  }
  friend bool operator==(const LeaseGrantRequest&, const LeaseGrantRequest&) = default;
};

struct LeaseGrantResponse {
  ResponseHeader header;
  LeaseId id;
  std::int64_t ttl = 0;
  std::string error;

  template <class F>
  void fields(F&& f) const {
    f("header", header), f("ID", id), f("TTL", ttl), f("error", error);
  }
  friend bool operator==(const LeaseGrantResponse&, const LeaseGrantResponse&) = default;
};

template <class Tag>
struct LeaseOnly {
  LeaseId id;

  template <class F>
  void fields(F&& f) const {
    f("ID", id);
  }
  friend bool operator==(const LeaseOnly&, const LeaseOnly&) = default;
};

using LeaseRevokeRequest = LeaseOnly<struct LeaseRevokeTag>;
using LeaseKeepAliveRequest = LeaseOnly<struct LeaseKeepAliveTag>;
using LeaseStatus = LeaseOnly<struct LeaseStatusTag>;

using LeaseRevokeResponse = HeaderOnly<struct LeaseRevokeTag>;

struct LeaseKeepAliveResponse {
  ResponseHeader header;
  LeaseId id;
  std::int64_t ttl = 0;  // 0 = there is no such lease (any more)

  template <class F>
  void fields(F&& f) const {
    f("header", header), f("ID", id), f("TTL", ttl);
  }
  friend bool operator==(const LeaseKeepAliveResponse&, const LeaseKeepAliveResponse&) = default;
};

struct LeaseTimeToLiveRequest {
  LeaseId id;
  bool keys = false;  // list the attached keys too

  template <class F>
  void fields(F&& f) const {
    f("ID", id), f("keys", keys);
  }
  friend bool operator==(const LeaseTimeToLiveRequest&, const LeaseTimeToLiveRequest&) = default;
};

struct LeaseTimeToLiveResponse {
  ResponseHeader header;
  LeaseId id;
  std::int64_t ttl = 0;  // -1 = there is no such lease
  std::int64_t granted_ttl = 0;
  std::vector<Blob> keys;

  template <class F>
  void fields(F&& f) const {
    f("header", header), f("ID", id), f("TTL", ttl), f("grantedTTL", granted_ttl), f("keys", keys);
  }
  friend bool operator==(const LeaseTimeToLiveResponse&, const LeaseTimeToLiveResponse&) = default;
};

using LeaseLeasesRequest = NoFields<struct LeaseLeasesTag>;

struct LeaseLeasesResponse {
  ResponseHeader header;
  std::vector<LeaseStatus> leases;

  ORRERY_FIELDS(header, leases);
  friend bool operator==(const LeaseLeasesResponse&, const LeaseLeasesResponse&) = default;
};

// Records a lease's remaining TTL. It appears only in the log.
struct LeaseCheckpoint {
  LeaseId id;
  std::int64_t remaining_ttl = 0;

  template <class F>
  void fields(F&& f) const {
    f("ID", id), f("remaining_TTL", remaining_ttl);
  }
  friend bool operator==(const LeaseCheckpoint&, const LeaseCheckpoint&) = default;
};

struct LeaseCheckpointRequest {
  std::vector<LeaseCheckpoint> checkpoints;

  ORRERY_FIELDS(checkpoints);
  friend bool operator==(const LeaseCheckpointRequest&, const LeaseCheckpointRequest&) = default;
};

using LeaseCheckpointResponse = HeaderOnly<struct LeaseCheckpointTag>;

// A record of the bucket `lease`.
struct LeaseRow {
  LeaseId id;
  std::int64_t ttl = 0;
  std::int64_t remaining_ttl = 0;

  template <class F>
  void fields(F&& f) const {
    f("ID", id), f("TTL", ttl), f("RemainingTTL", remaining_ttl);
  }
  friend bool operator==(const LeaseRow&, const LeaseRow&) = default;
};

using LeaseRequest = OneOf<LeaseGrantRequest, LeaseRevokeRequest, LeaseKeepAliveRequest,
                           LeaseTimeToLiveRequest, LeaseLeasesRequest, LeaseCheckpointRequest>;
using LeaseResponse = OneOf<LeaseGrantResponse, LeaseRevokeResponse, LeaseKeepAliveResponse,
                            LeaseTimeToLiveResponse, LeaseLeasesResponse, LeaseCheckpointResponse>;

}  // namespace orrery::rpc
