// Lists every message that Orrery encodes or decodes, with its name in the .proto files.
#pragma once

#include "proto/mvccpb.h"
#include "proto/raftpb.h"
#include "proto/rpc/rpc.h"
#include "proto/walpb.h"

namespace orrery {

template <class M>
struct Named {
  using Message = M;
  const char* name;
};

template <class Visit>
void for_each_message(Visit visit) {
  const auto all = [&](auto... messages) { (visit(messages), ...); };
  all(Named<raftpb::Entry>{"raftpb.Entry"}, Named<raftpb::HardState>{"raftpb.HardState"},
      Named<raftpb::ConfState>{"raftpb.ConfState"}, Named<raftpb::Snapshot>{"raftpb.Snapshot"},
      Named<raftpb::ConfChange>{"raftpb.ConfChange"},
      Named<raftpb::ConfChangeV2>{"raftpb.ConfChangeV2"}, Named<raftpb::Message>{"raftpb.Message"},
      Named<walpb::Record>{"walpb.Record"}, Named<walpb::Snapshot>{"walpb.Snapshot"},
      Named<walpb::Metadata>{"walpb.Metadata"}, Named<snappb::Snapshot>{"snappb.Snapshot"},
      Named<mvccpb::KeyValue>{"mvccpb.KeyValue"}, Named<mvccpb::Event>{"mvccpb.Event"});
  const auto rpcs = [&](auto... messages) { (visit(messages), ...); };
#define ORRERY_RPC(message) Named<rpc::message>{"etcdserverpb." #message}
  rpcs(ORRERY_RPC(ResponseHeader), ORRERY_RPC(RangeRequest), ORRERY_RPC(RangeResponse),
       ORRERY_RPC(PutRequest), ORRERY_RPC(PutResponse), ORRERY_RPC(DeleteRangeRequest),
       ORRERY_RPC(DeleteRangeResponse), ORRERY_RPC(TxnRequest), ORRERY_RPC(TxnResponse),
       ORRERY_RPC(CompactionRequest), ORRERY_RPC(CompactionResponse), ORRERY_RPC(WatchRequest),
       ORRERY_RPC(WatchResponse));
  rpcs(ORRERY_RPC(LeaseGrantRequest), ORRERY_RPC(LeaseGrantResponse),
       ORRERY_RPC(LeaseRevokeRequest), ORRERY_RPC(LeaseRevokeResponse),
       ORRERY_RPC(LeaseKeepAliveRequest), ORRERY_RPC(LeaseKeepAliveResponse),
       ORRERY_RPC(LeaseTimeToLiveRequest), ORRERY_RPC(LeaseTimeToLiveResponse),
       ORRERY_RPC(LeaseLeasesRequest), ORRERY_RPC(LeaseLeasesResponse),
       ORRERY_RPC(LeaseCheckpointRequest), ORRERY_RPC(LeaseCheckpointResponse));
  rpcs(ORRERY_RPC(AuthEnableRequest), ORRERY_RPC(AuthEnableResponse),
       ORRERY_RPC(AuthDisableRequest), ORRERY_RPC(AuthDisableResponse),
       ORRERY_RPC(AuthStatusRequest), ORRERY_RPC(AuthStatusResponse),
       ORRERY_RPC(AuthenticateRequest), ORRERY_RPC(AuthenticateResponse),
       ORRERY_RPC(AuthUserAddRequest), ORRERY_RPC(AuthUserAddResponse),
       ORRERY_RPC(AuthUserGetRequest), ORRERY_RPC(AuthUserGetResponse),
       ORRERY_RPC(AuthUserListRequest), ORRERY_RPC(AuthUserListResponse),
       ORRERY_RPC(AuthUserDeleteRequest), ORRERY_RPC(AuthUserDeleteResponse),
       ORRERY_RPC(AuthUserChangePasswordRequest), ORRERY_RPC(AuthUserChangePasswordResponse),
       ORRERY_RPC(AuthUserGrantRoleRequest), ORRERY_RPC(AuthUserGrantRoleResponse),
       ORRERY_RPC(AuthUserRevokeRoleRequest), ORRERY_RPC(AuthUserRevokeRoleResponse));
  rpcs(ORRERY_RPC(AuthRoleAddRequest), ORRERY_RPC(AuthRoleAddResponse),
       ORRERY_RPC(AuthRoleGetRequest), ORRERY_RPC(AuthRoleGetResponse),
       ORRERY_RPC(AuthRoleListRequest), ORRERY_RPC(AuthRoleListResponse),
       ORRERY_RPC(AuthRoleDeleteRequest), ORRERY_RPC(AuthRoleDeleteResponse),
       ORRERY_RPC(AuthRoleGrantPermissionRequest), ORRERY_RPC(AuthRoleGrantPermissionResponse),
       ORRERY_RPC(AuthRoleRevokePermissionRequest), ORRERY_RPC(AuthRoleRevokePermissionResponse),
       ORRERY_RPC(InternalAuthenticateRequest));
  rpcs(ORRERY_RPC(MemberAddRequest), ORRERY_RPC(MemberAddResponse), ORRERY_RPC(MemberRemoveRequest),
       ORRERY_RPC(MemberRemoveResponse), ORRERY_RPC(MemberUpdateRequest),
       ORRERY_RPC(MemberUpdateResponse), ORRERY_RPC(MemberPromoteRequest),
       ORRERY_RPC(MemberPromoteResponse), ORRERY_RPC(MemberListRequest),
       ORRERY_RPC(MemberListResponse));
  rpcs(ORRERY_RPC(AlarmRequest), ORRERY_RPC(AlarmResponse), ORRERY_RPC(AlarmMember),
       ORRERY_RPC(StatusRequest), ORRERY_RPC(StatusResponse), ORRERY_RPC(DefragmentRequest),
       ORRERY_RPC(DefragmentResponse), ORRERY_RPC(HashRequest), ORRERY_RPC(HashResponse),
       ORRERY_RPC(HashKVRequest), ORRERY_RPC(HashKVResponse), ORRERY_RPC(SnapshotRequest),
       ORRERY_RPC(SnapshotResponse), ORRERY_RPC(MoveLeaderRequest), ORRERY_RPC(MoveLeaderResponse),
       ORRERY_RPC(DowngradeRequest), ORRERY_RPC(DowngradeResponse));
#undef ORRERY_RPC
  all(Named<rpc::LeaseRow>{"leasepb.Lease"}, Named<rpc::UserRow>{"authpb.User"},
      Named<rpc::RoleRow>{"authpb.Role"}, Named<rpc::Permission>{"authpb.Permission"},
      Named<rpc::ClusterVersionSetRequest>{"membershippb.ClusterVersionSetRequest"},
      Named<rpc::ClusterMemberAttrSetRequest>{"membershippb.ClusterMemberAttrSetRequest"},
      Named<rpc::DowngradeInfoSetRequest>{"membershippb.DowngradeInfoSetRequest"});
}

// Ms: requests that a Request holds in a Group.
template <class Group, class... Ms, class Random, class Visit>
void payloads_of(Random& random, Visit& visit) {
  const auto one = [&](rpc::Request request) {
    auto payload = random.template some<rpc::InternalRequest>();
    payload.request = std::move(request);
    visit(payload);
  };
  (one(Group(random.template some<Ms>())), ...);
}

// Visits one request of each kind that can appear in the log.
template <class Random, class Visit>
void for_each_payload(Random& random, Visit visit) {
  payloads_of<rpc::Request, rpc::RangeRequest, rpc::PutRequest, rpc::DeleteRangeRequest,
              rpc::TxnRequest, rpc::CompactionRequest>(random, visit);
  payloads_of<rpc::LeaseRequest, rpc::LeaseGrantRequest, rpc::LeaseRevokeRequest,
              rpc::LeaseCheckpointRequest>(random, visit);
  payloads_of<rpc::MaintenanceRequest, rpc::AlarmRequest>(random, visit);
  payloads_of<rpc::AuthRequest, rpc::AuthEnableRequest, rpc::AuthDisableRequest,
              rpc::AuthStatusRequest, rpc::InternalAuthenticateRequest, rpc::AuthUserAddRequest,
              rpc::AuthUserDeleteRequest, rpc::AuthUserGetRequest, rpc::AuthUserListRequest,
              rpc::AuthUserChangePasswordRequest, rpc::AuthUserGrantRoleRequest,
              rpc::AuthUserRevokeRoleRequest>(random, visit);
  payloads_of<rpc::AuthRequest, rpc::AuthRoleAddRequest, rpc::AuthRoleDeleteRequest,
              rpc::AuthRoleGetRequest, rpc::AuthRoleListRequest,
              rpc::AuthRoleGrantPermissionRequest, rpc::AuthRoleRevokePermissionRequest>(random,
                                                                                         visit);
  payloads_of<rpc::ClusterRequest, rpc::ClusterVersionSetRequest, rpc::ClusterMemberAttrSetRequest,
              rpc::DowngradeInfoSetRequest>(random, visit);
}

}  // namespace orrery
