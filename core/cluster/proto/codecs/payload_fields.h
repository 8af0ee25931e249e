// Maps each request type to its field number in InternalRaftRequest, the payload of a Raft entry.
//   from: etcd api/etcdserverpb/raft_internal.proto (InternalRaftRequest)
#pragma once

#include <cstdint>
#include <string_view>

#include "base/blob.h"
#include "base/field_reflection.h"
#include "proto/rpc/rpc.h"

namespace orrery::wire {

struct RequestHeader {
  std::uint64_t id = 0;
  BytesView username;
  std::uint64_t auth_revision = 0;

  ORRERY_FIELDS(id, username, auth_revision);
};

template <class M>
struct PayloadField {
  unsigned number;
  std::string_view name;
};

// Inherits from each of them, so that a message's entry can be found by its type.
template <class... Ms>
struct PayloadFields : PayloadField<Ms>... {};

template <class... Ms>
PayloadFields(PayloadField<Ms>...) -> PayloadFields<Ms...>;

inline constexpr PayloadFields kPayloadFields{
    PayloadField<RequestHeader>{100, "header"},
    PayloadField<rpc::RangeRequest>{3, "range"},
    PayloadField<rpc::PutRequest>{4, "put"},
    PayloadField<rpc::DeleteRangeRequest>{5, "delete_range"},
    PayloadField<rpc::TxnRequest>{6, "txn"},
    PayloadField<rpc::CompactionRequest>{7, "compaction"},
    PayloadField<rpc::LeaseGrantRequest>{8, "lease_grant"},
    PayloadField<rpc::LeaseRevokeRequest>{9, "lease_revoke"},
    PayloadField<rpc::AlarmRequest>{10, "alarm"},
    PayloadField<rpc::LeaseCheckpointRequest>{11, "lease_checkpoint"},
    PayloadField<rpc::AuthEnableRequest>{1000, "auth_enable"},
    PayloadField<rpc::AuthDisableRequest>{1011, "auth_disable"},
    PayloadField<rpc::InternalAuthenticateRequest>{1012, "authenticate"},
    PayloadField<rpc::AuthStatusRequest>{1013, "auth_status"},
    PayloadField<rpc::AuthUserAddRequest>{1100, "auth_user_add"},
    PayloadField<rpc::AuthUserDeleteRequest>{1101, "auth_user_delete"},
    PayloadField<rpc::AuthUserGetRequest>{1102, "auth_user_get"},
    PayloadField<rpc::AuthUserChangePasswordRequest>{1103, "auth_user_change_password"},
    PayloadField<rpc::AuthUserGrantRoleRequest>{1104, "auth_user_grant_role"},
    PayloadField<rpc::AuthUserRevokeRoleRequest>{1105, "auth_user_revoke_role"},
    PayloadField<rpc::AuthUserListRequest>{1106, "auth_user_list"},
    PayloadField<rpc::AuthRoleListRequest>{1107, "auth_role_list"},
    PayloadField<rpc::AuthRoleAddRequest>{1200, "auth_role_add"},
    PayloadField<rpc::AuthRoleDeleteRequest>{1201, "auth_role_delete"},
    PayloadField<rpc::AuthRoleGetRequest>{1202, "auth_role_get"},
    PayloadField<rpc::AuthRoleGrantPermissionRequest>{1203, "auth_role_grant_permission"},
    PayloadField<rpc::AuthRoleRevokePermissionRequest>{1204, "auth_role_revoke_permission"},
    PayloadField<rpc::ClusterVersionSetRequest>{1300, "cluster_version_set"},
    PayloadField<rpc::ClusterMemberAttrSetRequest>{1301, "cluster_member_attr_set"},
    PayloadField<rpc::DowngradeInfoSetRequest>{1302, "downgrade_info_set"}};

}  // namespace orrery::wire
