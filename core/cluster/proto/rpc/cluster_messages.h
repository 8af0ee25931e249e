// Defines the requests and responses of etcd's Cluster service, and the membership requests replicated through the
// log. fields() uses etcd's JSON names, in field-number order from 1.
//   from: etcd api/etcdserverpb/rpc.proto (service Cluster), raft_internal.proto; api/membershippb/membership.proto
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/containers/tagged_union.h"
#include "base/field_reflection.h"
#include "base/strong_types.h"
#include "proto/rpc/response_header.h"

namespace orrery::rpc {

struct Member {
  NodeId id;
  std::string name;  // empty = not started yet
  std::vector<std::string> peer_urls;
  std::vector<std::string> client_urls;
  bool is_learner = false;

  template <class F>
  void fields(F&& f) const {
    f("ID", id), f("name", name), f("peerURLs", peer_urls), f("clientURLs", client_urls),
        f("isLearner", is_learner);
  }
  friend bool operator==(const Member&, const Member&) = default;
};

struct MemberAddRequest {
  std::vector<std::string> peer_urls;
  bool is_learner = false;

  template <class F>
  void fields(F&& f) const {
    f("peerURLs", peer_urls), f("isLearner", is_learner);
  }
  friend bool operator==(const MemberAddRequest&, const MemberAddRequest&) = default;
};

struct MemberAddResponse {
  ResponseHeader header;
  Member member;
  std::vector<Member> members;

  ORRERY_FIELDS(header, member, members);
  friend bool operator==(const MemberAddResponse&, const MemberAddResponse&) = default;
};

template <class Tag>
struct MemberOnly {
  NodeId id;

  template <class F>
  void fields(F&& f) const {
    f("ID", id);
  }
  friend bool operator==(const MemberOnly&, const MemberOnly&) = default;
};

using MemberRemoveRequest = MemberOnly<struct MemberRemoveTag>;
using MemberPromoteRequest = MemberOnly<struct MemberPromoteTag>;

template <class Tag>
struct WithMembers {
  ResponseHeader header;
  std::vector<Member> members;

  ORRERY_FIELDS(header, members);
  friend bool operator==(const WithMembers&, const WithMembers&) = default;
};

using MemberRemoveResponse = WithMembers<struct MemberRemoveTag>;
using MemberUpdateResponse = WithMembers<struct MemberUpdateTag>;
using MemberPromoteResponse = WithMembers<struct MemberPromoteTag>;
using MemberListResponse = WithMembers<struct MemberListTag>;

struct MemberUpdateRequest {
  NodeId id;
  std::vector<std::string> peer_urls;

  template <class F>
  void fields(F&& f) const {
    f("ID", id), f("peerURLs", peer_urls);
  }
  friend bool operator==(const MemberUpdateRequest&, const MemberUpdateRequest&) = default;
};

struct MemberListRequest {
  bool linearizable = false;  // from 3.5

  ORRERY_FIELDS(linearizable);
  friend bool operator==(const MemberListRequest&, const MemberListRequest&) = default;
};

// Sets the cluster version, which the leader chooses. Like the two requests below, it appears only in the log.
struct ClusterVersionSetRequest {
  std::string version;

  template <class F>
  void fields(F&& f) const {
    f("ver", version);
  }
  friend bool operator==(const ClusterVersionSetRequest&,
                         const ClusterVersionSetRequest&) = default;
};

struct MemberAttributes {
  std::string name;
  std::vector<std::string> client_urls;

  template <class F>
  void fields(F&& f) const {
    f("name", name), f("clientURLs", client_urls);
  }
  friend bool operator==(const MemberAttributes&, const MemberAttributes&) = default;
};

// What a member publishes about itself once it has started.
struct ClusterMemberAttrSetRequest {
  NodeId member_id;
  MemberAttributes attributes;

  template <class F>
  void fields(F&& f) const {
    f("member_ID", member_id), f("member_attributes", attributes);
  }
  friend bool operator==(const ClusterMemberAttrSetRequest&,
                         const ClusterMemberAttrSetRequest&) = default;
};

struct DowngradeInfoSetRequest {
  bool enabled = false;
  std::string version;

  template <class F>
  void fields(F&& f) const {
    f("enabled", enabled), f("ver", version);
  }
  friend bool operator==(const DowngradeInfoSetRequest&, const DowngradeInfoSetRequest&) = default;
};

using ClusterChangeResponse = HeaderOnly<struct ClusterChangeTag>;

using ClusterRequest = OneOf<MemberAddRequest, MemberRemoveRequest, MemberUpdateRequest,
                             MemberPromoteRequest, MemberListRequest, ClusterVersionSetRequest,
                             ClusterMemberAttrSetRequest, DowngradeInfoSetRequest>;
using ClusterResponse = OneOf<MemberAddResponse, MemberRemoveResponse, MemberUpdateResponse,
                              MemberPromoteResponse, MemberListResponse, ClusterChangeResponse>;

}  // namespace orrery::rpc
